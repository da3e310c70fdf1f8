/** Runs a command for each argument, in the notation of GNU parallel, as one mapping on a grid. */
@NullMarked
package org.gridspace.console.each;

import org.jspecify.annotations.NullMarked;
