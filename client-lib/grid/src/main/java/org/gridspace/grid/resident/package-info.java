/** Decides which steps a resident runs, when it is saved, and how it recovers. Uses no threads, clocks or I/O. */
@Internal
@NullMarked
package org.gridspace.grid.resident;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
