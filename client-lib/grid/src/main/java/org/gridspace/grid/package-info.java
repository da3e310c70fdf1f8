/**
 * Provides the API through which programs use a grid: {@link org.gridspace.grid.Grid} and its {@code ExecutorService}.
 *
 * <p>Calls run on the caller's thread. Each job has one thread, {@code gridspace-results-…}, that reads results and
 * completes futures. Each grid has one thread, {@code gridspace-leases}, that renews leases.
 *
 * <p>This package may import every other package of the client library; none of them imports this package. Its
 * subpackages are the stages of a task's path; see {@code docs/internals/walkthroughs/task.md}.
 */
@NullMarked
package org.gridspace.grid;

import org.jspecify.annotations.NullMarked;
