package org.gridspace.client;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.rmi.MarshalException;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import net.jini.core.transaction.server.TransactionManager;
import net.jini.core.transaction.server.TransactionParticipant;
import net.jini.id.ReferentUuid;
import org.gridspace.vocabulary.PieceName;

/**
 * Other managers and participants as spaces can read them. Proxies of classes that a space doesn't know stay here, and the space gets a relay: nobody
 * but the space decides which classes its process loads. Relays are process-wide because managers are: a space may ask for as long as a transaction
 * lasts, whatever the program still refers to. Thread-safe.
 */
final class Relays {
    /** Beyond that the one that was used least lately goes. */
    private static final int MOST = 1024;

    private static final Set<String> MANAGER = Set.of("join", "getState");
    private static final Set<String> PARTICIPANT = Set.of("prepare", "commit", "abort", "prepareAndCommit");

    private static final Map<Key, Relay<?>> OPEN = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Relay<?>> eldest) {
            boolean full = size() > MOST;
            if (full) {
                eldest.getValue().close();
            }
            return full;
        }
    };

    private Relays() {}

    /** Who is asked, as what, and the address of this machine at which spaces ask. */
    private record Key(Class<?> type, String identity, String host) {}

    /**
     * A manager as it is sent to a space.
     *
     * @throws MarshalException if it can't be serialized
     * @throws RemoteException if the space needs a relay, and there can't be one
     */
    static byte[] forSpace(TransactionManager manager, SpaceAddress space) throws RemoteException {
        Marshalled plain = Marshalled.of(manager);
        if (plain.isReadable()) {
            return plain.bytes();
        }
        String identity = identity(manager, plain);
        TransactionManager stub = stub(TransactionManager.class, MANAGER, identity, manager, space);
        return Marshalled.of(new RelayedManager(identity, stub)).bytes();
    }

    /** A participant, in the same way. */
    static byte[] forSpace(TransactionParticipant participant, SpaceAddress space) throws RemoteException {
        Marshalled plain = Marshalled.of(participant);
        if (plain.isReadable()) {
            return plain.bytes();
        }
        String identity = identity(participant, plain);
        return Marshalled.of(stub(TransactionParticipant.class, PARTICIPANT, identity, participant, space))
                .bytes();
    }

    @SuppressWarnings("unchecked") // the key has the type
    private static <T extends Remote> T stub(
            Class<T> type, Set<String> methods, String identity, T target, SpaceAddress space) throws RemoteException {
        try {
            var key = new Key(type, identity, ownAddress(space));
            synchronized (OPEN) {
                var relay = (Relay<T>) OPEN.get(key);
                if (relay == null) {
                    relay = new Relay<>(type, methods, key.host, target);
                    OPEN.put(key, relay);
                }
                relay.ask(target);
                return relay.stub();
            }
        } catch (IOException | SecurityException e) {
            throw new RemoteException(
                    "the space can't read this " + type.getSimpleName() + ", nor ask it through this process", e);
        }
    }

    /** The same in each process that has this proxy: by what it says who it is, or else by all that it consists of. */
    private static String identity(Object proxy, Marshalled plain) {
        byte[] what = proxy instanceof ReferentUuid known
                ? known.getReferentUuid().toString().getBytes(StandardCharsets.UTF_8)
                : plain.bytes();
        return PieceName.of(what).toString();
    }

    /** Where the space's host finds this process: the address from which packets would go there. Nothing is sent. */
    private static String ownAddress(SpaceAddress space) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(space.host(), space.port()));
            return socket.getLocalAddress().getHostAddress().replaceFirst("%.*", "");
        }
    }
}
