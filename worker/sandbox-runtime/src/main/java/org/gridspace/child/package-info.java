/**
 * What runs inside a sandboxed child process: takes frames from its worker on standard input, loads one job's jar and
 * runs its tasks under the job's own permissions. Imports {@code org.gridspace.task}, what tasks travel by
 * ({@code org.gridspace.graph}, {@code org.gridspace.travel}), what weaves shared objects, {@code org.gridspace.child.protocol} and
 * {@code org.gridspace.child.grid}, nothing else.
 */
@NullMarked
package org.gridspace.child;

import org.jspecify.annotations.NullMarked;
