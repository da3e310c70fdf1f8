/**
 * What a task's code sees of the grid, on the master and inside the sandbox. Runs on the job's own threads. Imports nothing but the
 * JDK and {@code net.jini.core.entry}.
 */
@NullMarked
package org.gridspace.task;

import org.jspecify.annotations.NullMarked;
