/**
 * Downloads the chunks of a job's large data from other workers (peers), and uploads them to other workers. The entry
 * point is {@link org.gridspace.worker.peer.ChunkExchange}, and {@code docs/internals/peers.md} explains the design.
 *
 * <p>Each connection has its own thread. This package does not access the disk, and imports no other package of the
 * worker.
 */
@NullMarked
package org.gridspace.worker.peer;

import org.jspecify.annotations.NullMarked;
