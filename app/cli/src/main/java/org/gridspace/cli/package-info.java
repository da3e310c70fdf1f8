/**
 * Contains the entry point of the {@code gridspace} command line: the command model, and the translation of failures
 * into an error message and an exit code. Runs on the main thread; may import everything below
 * {@code org.gridspace.cli}.
 */
@NullMarked
package org.gridspace.cli;

import org.jspecify.annotations.NullMarked;
