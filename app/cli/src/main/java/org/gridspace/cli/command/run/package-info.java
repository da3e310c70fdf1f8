/** The commands that create and run programs, examples and shell commands, and that launch workers for them. */
@NullMarked
package org.gridspace.cli.command.run;

import org.jspecify.annotations.NullMarked;
