/**
 * The embedded grid: a space that runs in this process, and a worker that runs as a separate process with the same
 * sandbox as any other worker. One daemon thread per grid supervises the worker process, and another reads its output.
 *
 * <p>This package may import every role. No other Gridspace package imports it; {@code Grid.local} finds it through
 * {@link java.util.ServiceLoader}.
 */
@NullMarked
package org.gridspace.local;

import org.jspecify.annotations.NullMarked;
