/** Reads the elements of a mapping, groups them into batches, and puts their results in order. */
@Internal
@NullMarked
package org.gridspace.grid.map;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
