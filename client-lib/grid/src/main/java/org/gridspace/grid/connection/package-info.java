/** Holds the parts of a job's master that belong to one space, and are replaced when that space restarts. */
@Internal
@NullMarked
package org.gridspace.grid.connection;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
