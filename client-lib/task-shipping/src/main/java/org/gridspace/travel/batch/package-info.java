/**
 * Contains the task that applies the function of {@code GridExecutor.map} to a batch of elements. Masters create it,
 * and it runs on the task thread of a sandbox process. docs/internals/map.md describes the design.
 *
 * <p>The task is on the stack below the program's function. It therefore belongs to the sandbox runtime and not to the
 * task API, whose classes lack the job's permissions. It must not contain a privileged block.
 */
@Internal
@NullMarked
package org.gridspace.travel.batch;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
