/**
 * Contains the values that a process keeps from one task to the next, such as those of {@code GridExecutor.broadcast}
 * and {@code perProcess}. docs/internals/large-values.md describes the design.
 *
 * <p>Runs in sandbox processes and in-process grids.
 */
@Internal
@NullMarked
package org.gridspace.travel.value;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
