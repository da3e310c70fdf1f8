/** Passes tasks to the dispatcher, records their accepted outcomes, and completes their futures. */
@Internal
@NullMarked
package org.gridspace.grid.outcome;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
