package org.gridspace.server.replication.ratis;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.PeerProxyMap;

/**
 * The connections of a Raft server to others. Ratis 3.3.0 keeps the first address that it hears of a member, whatever its configuration says
 * later, and has no way to change it: so the entry is replaced where Ratis keeps it. Thread-safe.
 */
public final class PeerProxies {
    private static final Logger LOG = System.getLogger(PeerProxies.class.getName());

    private final PeerProxyMap<? extends Closeable> proxies;
    private final Map<?, ?> peers;
    private final Object lock;

    public PeerProxies(RaftServer server) {
        this.proxies = ((GrpcServicesImpl) server.getServerRpc()).getProxies();
        this.peers = (Map<?, ?>) field("peers");
        this.lock = field("resetLock");
    }

    private Object field(String name) {
        try {
            return HiddenField.of(PeerProxyMap.class, proxies, name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This isn't the version of Ratis that Gridspace was built with", e);
        }
    }

    /** From here on a member is reached at this address, by what is on its way to it, too. */
    public void replace(RaftPeer peer) {
        try {
            proxies.addRaftPeers(List.of(peer));
            Closeable old = proxies.getProxy(peer.getId());
            synchronized (lock) {
                peers.remove(peer.getId());
                proxies.addRaftPeers(List.of(peer));
            }
            old.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the host is closing", e);
        }
    }
}
