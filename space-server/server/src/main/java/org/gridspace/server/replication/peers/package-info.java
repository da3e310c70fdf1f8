/**
 * Other hosts: who they are, what they have of a space, and the line on which hosts tell each other so. Values are immutable; the line is served by
 * gRPC's threads. Imports none of the other rooms of {@code replication}.
 */
@NullMarked
package org.gridspace.server.replication.peers;

import org.jspecify.annotations.NullMarked;
