/**
 * The log of one space: {@link org.gridspace.server.replication.log.RatisLog} behind the port {@link org.gridspace.server.log.CommandLog}. Ratis' threads
 * hand over committed batches; everything about a replica happens on its space's one thread. May import the other rooms of {@code replication}, but not the host.
 */
@NullMarked
package org.gridspace.server.replication.log;

import org.jspecify.annotations.NullMarked;
