/** Computes the keys of tasks, and reuses the results of earlier runs. */
@Internal
@NullMarked
package org.gridspace.grid.cache;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
