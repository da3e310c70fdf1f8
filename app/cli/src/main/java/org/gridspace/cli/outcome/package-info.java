/**
 * Defines how a command finishes: exit codes, the exception that carries one, and the error message for a failure.
 * Contains immutable values and static functions; may import the exceptions of the product's other modules, but no
 * other console package.
 */
@NullMarked
package org.gridspace.cli.outcome;

import org.jspecify.annotations.NullMarked;
