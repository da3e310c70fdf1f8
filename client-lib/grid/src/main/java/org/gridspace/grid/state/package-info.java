/** Holds the state of a job and of its tasks, which all stages of the master share. */
@Internal
@NullMarked
package org.gridspace.grid.state;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
