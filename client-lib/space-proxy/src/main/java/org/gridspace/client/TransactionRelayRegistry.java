package org.gridspace.client;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.rmi.MarshalException;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.util.Map;
import java.util.Set;
import net.jini.core.transaction.server.TransactionManager;
import net.jini.core.transaction.server.TransactionParticipant;
import net.jini.id.ReferentUuid;
import org.gridspace.client.relay.SerializedProxy;
import org.gridspace.client.relay.TransactionRelay;
import org.gridspace.common.LruMap;
import org.gridspace.keys.Identity;
import org.gridspace.vocabulary.ChunkHash;

/**
 * Serializes external transaction managers and participants in a form that a space accepts. If the space does not allow
 * the classes of a proxy, the proxy stays in this process, and the space receives a relay that forwards calls to it.
 * The space therefore keeps control of which classes it loads.
 *
 * <p>Relays are process-wide, like managers: a space may call one for as long as a transaction lasts, even if the
 * program no longer refers to the relay. Thread-safe.
 */
final class TransactionRelayRegistry {
    /** Maximum number of relays. Beyond this, the least recently used relay is closed. */
    private static final int MAX_RELAYS = 1024;

    private static final Set<String> MANAGER_METHODS = Set.of("join", "getState");
    private static final Set<String> PARTICIPANT_METHODS = Set.of("prepare", "commit", "abort", "prepareAndCommit");

    private static final Map<Key, TransactionRelay<?>> OPEN = new LruMap<>(MAX_RELAYS, TransactionRelay::close);

    private TransactionRelayRegistry() {}

    /** Identifies a relay by its interface, its target, and the address and member at which spaces call it. */
    private record Key(Class<?> type, String identity, String host, Identity member) {}

    /**
     * Serializes a manager, or a relay to it, for sending to a space.
     *
     * @throws MarshalException if the manager cannot be serialized
     * @throws RemoteException if a relay is needed and cannot be exported
     */
    static byte[] serializeForSpace(TransactionManager manager, SpaceClient client) throws RemoteException {
        SerializedProxy plain = SerializedProxy.of(manager);
        if (plain.isReadable()) {
            return plain.bytes();
        }
        String identity = identity(manager, plain);
        TransactionManager stub = stub(TransactionManager.class, MANAGER_METHODS, identity, manager, client);
        return SerializedProxy.of(new RelayedManager(identity, stub)).bytes();
    }

    /** Serializes a participant, or a relay to it, for sending to a space. */
    static byte[] serializeForSpace(TransactionParticipant participant, SpaceClient client) throws RemoteException {
        SerializedProxy plain = SerializedProxy.of(participant);
        if (plain.isReadable()) {
            return plain.bytes();
        }
        String identity = identity(participant, plain);
        return SerializedProxy.of(
                        stub(TransactionParticipant.class, PARTICIPANT_METHODS, identity, participant, client))
                .bytes();
    }

    @SuppressWarnings("unchecked") // the key includes the type
    private static <T extends Remote> T stub(
            Class<T> type, Set<String> methods, String identity, T target, SpaceClient client) throws RemoteException {
        try {
            var key = new Key(type, identity, ownAddress(client.address()), client.identity());
            synchronized (OPEN) {
                var relay = (TransactionRelay<T>) OPEN.get(key);
                if (relay == null) {
                    relay = new TransactionRelay<>(type, methods, key.host, key.member, target);
                    OPEN.put(key, relay);
                }
                relay.setTarget(target);
                return relay.stub();
            }
        } catch (IOException | SecurityException e) {
            throw new RemoteException(
                    "the space cannot deserialize this " + type.getSimpleName()
                            + ", and this process cannot open an endpoint to forward the space's calls to it",
                    e);
        }
    }

    /**
     * Returns an identity that is the same in every process: a hash of the proxy's UUID, or else of its serialized
     * form.
     */
    private static String identity(Object proxy, SerializedProxy plain) {
        byte[] what = proxy instanceof ReferentUuid known
                ? known.getReferentUuid().toString().getBytes(StandardCharsets.UTF_8)
                : plain.bytes();
        return ChunkHash.of(what).toString();
    }

    /** Returns the local address that is used for traffic to the space's host. No packets are sent. */
    private static String ownAddress(SpaceAddress space) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(space.host(), space.port()));
            return socket.getLocalAddress().getHostAddress().replaceFirst("%.*", "");
        }
    }
}
