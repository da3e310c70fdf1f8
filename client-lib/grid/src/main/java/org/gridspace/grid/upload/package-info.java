/** Examines a program's class path, input files and large values, and uploads them to the hosts of a space. */
@Internal
@NullMarked
package org.gridspace.grid.upload;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
