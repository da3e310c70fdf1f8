package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.EnumSet;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.gridspace.common.Backoff;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Detects immediately that a leader's process has exited, and makes a follower start an election without waiting for
 * the election timeout.
 *
 * <p>A process that exits for any reason closes its connections, and its port then refuses new ones. A paused, slow or
 * partitioned process shows neither sign, so followers detect it only through the election timeout. A false alarm only
 * costs an election. Thread-safe.
 */
final class FastFailover extends ServerTransportFilter implements GrpcServices.Customizer {
    private static final Logger LOG = System.getLogger(FastFailover.class.getName());
    private static final int CONNECT_MILLIS = 200;

    /** The pauses between probes. Probing stops when the pause reaches the upper bound. */
    private static final Backoff PAUSE_MILLIS = new Backoff(10, 1_280);

    private final RaftHost host;

    FastFailover(RaftHost host) {
        this.host = host;
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder server, EnumSet<GrpcServices.Type> types) {
        return server.addTransportFilter(this);
    }

    /**
     * Probes the leaders of the local replicas when another host closes a connection.
     *
     * @param connection null if the connection was never used, as with the probes of {@link #refusesConnections}
     */
    @Override
    public void transportTerminated(@Nullable Attributes connection) {
        if (connection != null) {
            for (HostedRaftGroup group : host.allGroups()) {
                HostedRaftGroup.LeaderTerm leading = group.followedLeader();
                if (leading != null) {
                    host.inBackground(() -> probeLeader(group, leading, PAUSE_MILLIS.first()));
                }
            }
        }
    }

    /**
     * Probes the leader with exponential backoff, because a process that shuts down gracefully may accept connections
     * for a while after closing its old ones.
     */
    private void probeLeader(HostedRaftGroup group, HostedRaftGroup.LeaderTerm leading, long pauseMillis) {
        if (!leading.equals(group.followedLeader())) {
            return;
        }
        if (refusesConnections(leading.leader())) {
            LOG.log(
                    Level.INFO,
                    "space " + group.space()
                            + ": the leader's process has exited; the remaining replicas will try to elect a new leader");
            group.markLeaderGone(leading);
            new ImmediateElection(host, group, leading.leader()).startIfMostUpToDate();
        } else if (pauseMillis < PAUSE_MILLIS.longest()) {
            long next = PAUSE_MILLIS.after(pauseMillis);
            host.after(pauseMillis, () -> host.inBackground(() -> probeLeader(group, leading, next)));
        }
    }

    private boolean refusesConnections(RaftPeer leader) {
        HostPort place = HostPort.parse(
                host.peerHosts().withCurrentAddress(HostPeer.of(leader)).address());
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(place.host(), place.port()), CONNECT_MILLIS);
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            return false; // no route or no response: the leader may still be running
        }
    }
}
