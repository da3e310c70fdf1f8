/** Runs a saved failure again, in a process of its own and without a grid. */
@NullMarked
package org.gridspace.cli.replay;

import org.jspecify.annotations.NullMarked;
