/** Runs a saved failure again, in a process of its own and without a grid. */
@NullMarked
package org.gridspace.console.replay;

import org.jspecify.annotations.NullMarked;
