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
 * Updates the address at which a Raft server connects to a peer. Ratis 3.3.0 keeps the first address that it learns for
 * a member, ignores later configurations, and has no API to change it. This class therefore replaces the entry in the
 * internal map of Ratis. Thread-safe.
 */
public final class PeerAddressUpdater {
    private static final Logger LOG = System.getLogger(PeerAddressUpdater.class.getName());

    private final PeerProxyMap<? extends Closeable> proxies;
    private final Map<?, ?> peers;
    private final Object lock;

    public PeerAddressUpdater(RaftServer server) {
        this.proxies = ((GrpcServicesImpl) server.getServerRpc()).getProxies();
        this.peers = (Map<?, ?>) field("peers");
        this.lock = field("resetLock");
    }

    private Object field(String name) {
        try {
            return PrivateFieldAccessor.of(PeerProxyMap.class, proxies, name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "The Raft library (Ratis) on the class path is not the version that Gridspace was built with; use the jars of the Gridspace release",
                    e);
        }
    }

    /** Uses the peer's new address from now on, also for requests that are in flight. */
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
            LOG.log(Level.DEBUG, "cannot update the address of a peer because the host is shutting down", e);
        }
    }
}
