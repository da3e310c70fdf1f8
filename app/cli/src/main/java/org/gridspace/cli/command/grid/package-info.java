/** The commands that list and administer the spaces and members of a grid. */
@NullMarked
package org.gridspace.cli.command.grid;

import org.jspecify.annotations.NullMarked;
