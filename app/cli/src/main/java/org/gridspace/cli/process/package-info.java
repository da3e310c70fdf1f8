/**
 * Terminates the process of a service after a fatal error. Thread-safe; may import
 * {@code org.gridspace.cli.outcome}.
 */
@NullMarked
package org.gridspace.cli.process;

import org.jspecify.annotations.NullMarked;
