/**
 * What a host's directory holds, and whether that is whole: the log's entries and segments, snapshots, members, the host's own files. Runs on its
 * caller's thread. May import {@code peers}.
 */
@NullMarked
package org.gridspace.server.replication.disk;

import org.jspecify.annotations.NullMarked;
