package org.gridspace.server.stranger;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectInputValidation;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.TreeSet;
import net.jini.id.ReferentUuid;
import net.jini.jeri.BasicInvocationHandler;
import net.jini.jeri.BasicObjectEndpoint;
import net.jini.jeri.tcp.TcpEndpoint;
import org.gridspace.client.RelayedManager;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.jeri.ProxyFilter;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;

/**
 * Safely deserializes proxies for transaction managers, participants and listeners that clients have sent. No code is
 * downloaded, distributed garbage collection is not started, and the target address of a proxy is checked before it can
 * connect. May block on a host name lookup. Stateless.
 */
public final class UntrustedProxyReader {
    private final HostPolicy rule;
    private final Identity identity;

    /** Checks whether a host may be called. */
    private interface HostPolicy {
        void check(String host) throws IOException;
    }

    private UntrustedProxyReader(HostPolicy rule, Identity identity) {
        this.identity = identity;
        this.rule = rule;
    }

    /**
     * Returns a reader for a space that listens on the given address. A space on a loopback address accepts only
     * proxies for this machine.
     */
    public static UntrustedProxyReader forSpaceOn(String host, Identity identity) {
        return isLoopback(host)
                ? new UntrustedProxyReader(UntrustedProxyReader::requireThisMachine, identity)
                : new UntrustedProxyReader(any -> {}, identity);
    }

    /**
     * Returns a reader for proxies sent by the client at the given address. It accepts only proxies that point back to
     * that client's machine.
     */
    public static UntrustedProxyReader forClientAt(String peer, Identity identity) {
        return isLoopback(peer)
                ? new UntrustedProxyReader(UntrustedProxyReader::requireThisMachine, identity)
                : new UntrustedProxyReader(host -> requireSame(host, peer), identity);
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (IOException e) {
            return true; // fall back to the stricter rule
        }
    }

    private static void requireThisMachine(String host) throws IOException {
        InetAddress address = InetAddress.getByName(host);
        if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
            throw new InvalidObjectException(host + " is another machine; only services on this machine may be called");
        }
    }

    private static void requireSame(String host, String peer) throws IOException {
        if (!InetAddress.getByName(host).equals(InetAddress.getByName(peer))) {
            throw new InvalidObjectException(
                    host
                            + " is not the address of the client that sent the proxy; the space calls back only to that address");
        }
    }

    /**
     * Deserializes a proxy.
     *
     * @throws ProxyRejectedException if the proxy has the wrong type, contains a class that is not allowed, or points to a host
     *     that must not be called
     */
    public <T> UntrustedProxy<T> read(byte[] bytes, Class<T> type) throws ProxyRejectedException {
        var filter = new ProxyFilter();
        try (var in = new ValidatingInputStream(bytes, filter)) {
            Object proxy = in.readObject();
            if (!type.isInstance(proxy)) {
                String found = proxy == null ? "null" : proxy.getClass().getName();
                throw new ProxyRejectedException(found + " is not a " + type.getSimpleName());
            }
            return new UntrustedProxy<>(in.name(proxy), type.cast(proxy));
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            String rejected = filter.rejected();
            throw new ProxyRejectedException(
                    rejected == null
                            ? "cannot deserialize the " + type.getSimpleName() + ": " + e.getMessage()
                            : rejected + " is not allowed as part of a " + type.getSimpleName(),
                    e);
        }
    }

    /** An object stream that validates each object as it is read. */
    private final class ValidatingInputStream extends ObjectInputStream {
        private final TreeSet<String> endpoints = new TreeSet<>();

        ValidatingInputStream(byte[] bytes, ProxyFilter filter) throws IOException {
            super(new ByteArrayInputStream(bytes));
            setObjectInputFilter(filter);
            enableResolveObject(true);
        }

        /** Does nothing, because JERI uses this callback to start distributed garbage collection. */
        @Override
        public void registerValidation(ObjectInputValidation validation, int priority) {}

        @Override
        protected Object resolveObject(Object read) throws IOException {
            if (read instanceof TcpEndpoint endpoint) {
                rule.check(endpoint.getHost());
                if (identity.isMember() && endpoint.getSocketFactory() == null) {
                    requireThisMachine(endpoint.getHost()); // unencrypted calls must not leave this machine
                }
            } else if (read instanceof SpaceAddress space) {
                rule.check(space.host());
            } else if (read instanceof SpaceAddress.Replica replica) {
                rule.check(replica.host());
            } else if (read instanceof BasicObjectEndpoint object) {
                endpoints.add(object.getObjectIdentifier() + "@" + end(object));
            } else if (read instanceof BasicInvocationHandler handler) {
                return GuardedHandler.of(handler);
            } else if (read instanceof GridSockets sockets) {
                return sockets.as(identity);
            } else if (read instanceof SpaceTransactions manager) {
                return new SpaceTransactions(manager.address(), identity);
            }
            return read;
        }

        private String end(BasicObjectEndpoint object) throws IOException {
            if (object.getEndpoint() instanceof TcpEndpoint endpoint
                    && (endpoint.getSocketFactory() == null || endpoint.getSocketFactory() instanceof GridSockets)) {
                return endpoint.getHost() + ":" + endpoint.getPort();
            }
            throw new InvalidObjectException(
                    "the space cannot call this remote object: the proxy does not use a plain TCP endpoint");
        }

        private String name(Object proxy) {
            if (proxy instanceof RelayedManager relayed) { // the same manager may be relayed by several processes
                return "relayed " + relayed.identity();
            }
            String id = proxy instanceof ReferentUuid known ? known.getReferentUuid() + " " : "";
            return id + String.join(" ", endpoints);
        }
    }
}
