/** Serializes tasks, and writes a job's entry and code to the space. */
@Internal
@NullMarked
package org.gridspace.grid.submit;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
