/** The commands that read, write, explain and remove entries, and the parsing of their conditions and values. */
@NullMarked
package org.gridspace.cli.command.entry;

import org.jspecify.annotations.NullMarked;
