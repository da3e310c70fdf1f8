/**
 * Contains what all commands share: base classes, options and the search for the grid. The commands, one class each, are in the
 * subpackages. A command runs on the main thread, throws an
 * exception on failure and returns an exit code; a service command blocks until the process is asked to stop. May
 * import the {@code output} and {@code outcome} packages and the public packages of every role.
 */
@NullMarked
package org.gridspace.cli.command;

import org.jspecify.annotations.NullMarked;
