/**
 * The API for writing tasks and for accessing the grid from a running task. It is used both on the master and inside
 * the sandbox.
 *
 * <p>The code in this package runs on the job's own threads. It depends only on the JDK, {@code net.jini.core.entry}
 * and {@code org.gridspace.task.heap}.
 */
@NullMarked
package org.gridspace.task;

import org.jspecify.annotations.NullMarked;
