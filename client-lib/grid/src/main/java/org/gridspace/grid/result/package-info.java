/** Takes the results of tasks from the space, fetches their large values and files, and deserializes them. */
@Internal
@NullMarked
package org.gridspace.grid.result;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
