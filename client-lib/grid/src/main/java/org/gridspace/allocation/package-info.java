/**
 * Decides which workers are called to which spaces. A tracker runs a {@link org.gridspace.allocation.WorkerAllocator}
 * for all of its workers. A worker without such a tracker runs one for itself. See {@code docs/internals/scheduling.md}
 * for the rationale.
 *
 * <p>The package uses no threads, clocks or I/O. Times are milliseconds of any monotonic clock. It may import
 * {@code job}, {@code discovery} and lower layers.
 */
@Internal
@NullMarked
package org.gridspace.allocation;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
