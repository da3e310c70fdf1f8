/** Runs one task after another, answers the requests of a running task, and handles faults of the worker. */
@NullMarked
package org.gridspace.worker.slot;

import org.jspecify.annotations.NullMarked;
