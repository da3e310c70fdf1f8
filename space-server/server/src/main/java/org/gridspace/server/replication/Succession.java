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
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Finds out at once when the process of a leader has ended, and sees to it that a follower stands for election without waiting for the
 * time of an election.
 *
 * <p>A process that ends, however it does, closes its connections, and its port refuses new ones from then on. One that is stopped, slow
 * or cut off does neither: there, the election's time decides. A false alarm costs an election and nothing else. Thread-safe.
 */
final class Succession extends ServerTransportFilter implements GrpcServices.Customizer {
    private static final Logger LOG = System.getLogger(Succession.class.getName());
    private static final int CONNECT_MILLIS = 200;
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long LAST_PAUSE_MILLIS = 640;

    private final RaftHost host;

    Succession(RaftHost host) {
        this.host = host;
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder server, EnumSet<GrpcServices.Type> types) {
        return server.addTransportFilter(this);
    }

    /**
     * Another host has hung up: perhaps one that leads spaces kept here.
     *
     * @param connection null if nothing was ever said on it, as when {@link #refuses} makes one
     */
    @Override
    public void transportTerminated(@Nullable Attributes connection) {
        if (connection != null) {
            for (HostedGroup group : host.seatedGroups()) {
                HostedGroup.Leading leading = group.followed();
                if (leading != null) {
                    host.inBackground(() -> look(group, leading, FIRST_PAUSE_MILLIS));
                }
            }
        }
    }

    /** A process that ends in good order may accept connections for a while after it has ended the old ones. */
    private void look(HostedGroup group, HostedGroup.Leading leading, long pauseMillis) {
        if (!leading.equals(group.followed())) {
            return;
        }
        if (refuses(leading.leader())) {
            LOG.log(Level.INFO, "space " + group.space() + ": the process of its leader has ended");
            group.isGone(leading);
            new Candidacy(host, group, leading.leader()).consider();
        } else if (pauseMillis <= LAST_PAUSE_MILLIS) {
            host.after(pauseMillis, () -> host.inBackground(() -> look(group, leading, 2 * pauseMillis)));
        }
    }

    private boolean refuses(RaftPeer leader) {
        HostPort place =
                HostPort.parse(host.neighbours().now(HostPeer.of(leader)).address());
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(place.host(), place.port()), CONNECT_MILLIS);
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            return false; // no way there, or no answer: it may live
        }
    }
}
