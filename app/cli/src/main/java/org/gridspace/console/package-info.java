/** Holds the classes of the command line whose names must not change. The rest is in {@code org.gridspace.cli}. */
@NullMarked
package org.gridspace.console;

import org.jspecify.annotations.NullMarked;
