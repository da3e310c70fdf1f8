/**
 * Gets a job's tasks to workers. This code runs in the master, which uses it through
 * {@link org.gridspace.grid.dispatch.JobDispatcher}. See {@code docs/internals/scheduling.md} for the rationale.
 *
 * <p>There are three layers. {@code TaskSupervisor} decides on retries and deadlines. A {@code TaskDispatch} runs a task
 * once, either from a queue ({@code QueueDispatch}) or on selected workers ({@code AssignmentDispatch}, whose lock guards
 * the scheduler and its state). A {@code TaskChannel} keeps the attempts in the space.
 *
 * <p>This package may import {@code job}, {@code client} and lower layers, but not {@code grid}.
 */
@Internal
@NullMarked
package org.gridspace.grid.dispatch;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
