/** Finds the space and the workers of a grid, and tracks whether the space can be used. */
@Internal
@NullMarked
package org.gridspace.grid.space;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
