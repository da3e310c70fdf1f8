/** Draws lines that stay at the bottom of a terminal, below everything that the program prints. This package has no threads. */
@Internal
@NullMarked
package org.gridspace.grid.terminal;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
