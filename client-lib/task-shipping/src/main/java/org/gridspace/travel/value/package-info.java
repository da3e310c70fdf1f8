/**
 * Contains the values that a process keeps from one task to the next, such as those of {@code GridExecutor.broadcast}
 * and {@code perProcess}. docs/internals/large-values.md describes the design.
 *
 * <p>Runs in sandbox processes and in-process grids. These classes may be on the stack below the program's code, so
 * they belong to the sandbox runtime and must not contain a privileged block.
 */
@Internal
@NullMarked
package org.gridspace.travel.value;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
