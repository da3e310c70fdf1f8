/** The commands that follow, cancel and replay jobs, and those that show caches and shares. */
@NullMarked
package org.gridspace.cli.command.job;

import org.jspecify.annotations.NullMarked;
