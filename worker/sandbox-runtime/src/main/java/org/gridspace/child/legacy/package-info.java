/**
 * Runs the tasks that masters of the previous release send with Java serialization instead of in a
 * {@link org.gridspace.travel.TaskEnvelope}. Such a master does so for a modular program, and its jar for the task
 * contains every class that the task needs. The worker's sandbox probe uses the same format, and must switch to
 * envelopes when this package is deleted.
 *
 * <p>Runs on the task thread with the job's permissions. Imports only the JDK and {@code org.gridspace.travel}.
 */
@NullMarked
package org.gridspace.child.legacy;

import org.jspecify.annotations.NullMarked;
