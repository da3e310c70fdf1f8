/**
 * The replicas of a host process: {@link org.gridspace.server.replication.RaftHost}, its one Raft server with a group for each space, and what it does
 * about their members and leaders. Its rooms import one way only: {@code peers}, {@code disk}, {@code ratis}, {@code log}, and this package last. Apache
 * Ratis stays within them. May import {@code org.gridspace.server.log} and the commands of {@code org.gridspace.server.engine}.
 */
@NullMarked
package org.gridspace.server.replication;

import org.jspecify.annotations.NullMarked;
