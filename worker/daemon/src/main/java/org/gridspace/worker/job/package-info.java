/** Describes the jobs that a worker knows, decides whose tasks it accepts, and forwards their output. */
@NullMarked
package org.gridspace.worker.job;

import org.jspecify.annotations.NullMarked;
