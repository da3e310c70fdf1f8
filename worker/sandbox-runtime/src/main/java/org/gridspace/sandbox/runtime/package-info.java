/**
 * The runtime of a sandbox process. It reads frames from its worker on standard input, loads the jar of one job, and
 * runs that job's tasks. It may import only {@code org.gridspace.task}, the task
 * serialization packages ({@code org.gridspace.graph}, {@code org.gridspace.travel}), the weaver for shared objects,
 * {@code org.gridspace.sandbox.runtime.protocol} and {@code org.gridspace.sandbox.runtime.grid}.
 */
@NullMarked
package org.gridspace.sandbox.runtime;

import org.jspecify.annotations.NullMarked;
