/** Holds the tasks that a worker has taken: it queues them, renews their leases, and commits or releases them. */
@NullMarked
package org.gridspace.worker.lease;

import org.jspecify.annotations.NullMarked;
