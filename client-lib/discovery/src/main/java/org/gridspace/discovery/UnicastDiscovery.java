package org.gridspace.discovery;

import java.io.BufferedInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import net.jini.core.lookup.ServiceRegistrar;
import org.gridspace.jeri.SilenceLimit;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.PlaintextRejection;
import org.gridspace.keys.WatchedSocket;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Implements the client side of Jini unicast discovery, in protocol versions 1 and 2. Unlike River's implementation, it
 * limits the time spent on an unresponsive host, the size of the response, and the classes that are deserialized.
 * Stateless.
 */
final class UnicastDiscovery {
    /** The protocol version that all current lookup services support. */
    static final int VERSION_2 = 2;

    /** The old protocol version, to which a lookup service may be restricted by its configuration. */
    static final int VERSION_1 = 1;

    /** The timeout for one read. The whole response may take twice as long. */
    static final int READ_MILLIS = 3_000;

    private static final int CONNECT_MILLIS = 2_000;
    private static final int MAX_GROUPS = 1_000;
    private static final int MAX_BYTES = 1 << 20;

    private UnicastDiscovery() {}

    /**
     * The response of a tracker to unicast discovery.
     *
     * @param proxy the serialized proxy, which stays the same as long as the same tracker process is running
     * @param session the session that the request has opened, which has not been started; null if there is none
     */
    record Response(
            TrackerAddress tracker,
            String[] groups,
            ByteBuffer proxy,
            @Nullable TrackerSession session) {
        /** Returns whether the proxy of one response can stand for that of the other. */
        boolean isSame(Response other) {
            return proxy.equals(other.proxy) && Objects.equals(session, other.session);
        }

        /** Returns the tracker with its proxy. The proxy is deserialized only if it differs from the previous one. */
        DiscoveredTracker found(@Nullable DiscoveredTracker before, Identity identity) throws IOException {
            if (before != null && isSame(before.answer)) {
                return new DiscoveredTracker(this, before.registrar);
            }
            try {
                return new DiscoveredTracker(this, MarshalledInput.registrar(proxy.array(), identity, session));
            } catch (ClassNotFoundException | RuntimeException | LinkageError e) {
                throw new IOException("Cannot deserialize the proxy of the lookup service: " + e, e);
            }
        }
    }

    /** A discovered tracker, with a proxy through which it can be called. */
    record DiscoveredTracker(Response answer, ServiceRegistrar registrar) {
        String[] groups() {
            return answer.groups;
        }

        @Nullable
        TrackerSession session() {
            return answer.session;
        }

        /** Returns whether both responses came from the same tracker process, and belong to the same session. */
        boolean isSame(DiscoveredTracker other) {
            return answer.isSame(other.answer);
        }
    }

    /** Thrown when no connection to a tracker's address can be established. */
    static final class ConnectFailedException extends IOException {
        private static final long serialVersionUID = 1L;

        /** Whether the host or a router rejected the connection. If false, the attempt timed out. */
        final boolean refused;

        ConnectFailedException(IOException cause) {
            super(cause.getMessage(), cause);
            refused = !(cause instanceof SocketTimeoutException);
        }
    }

    /**
     * Connects to a tracker. Blocks for at most about 2 s.
     *
     * @throws ConnectFailedException if nothing listens at the address or it is unreachable
     */
    static WatchedSocket connect(TrackerAddress tracker, Identity identity) throws ConnectFailedException {
        MemberCredentials keys = identity.credentials();
        if (keys != null) {
            keys.renewal().renewIfDue(new HostPort(tracker.host(), tracker.port()));
        }
        var socket = new WatchedSocket(SilenceLimit.ofTrackers().millis());
        try {
            socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), CONNECT_MILLIS);
            return socket;
        } catch (IOException e) {
            try {
                socket.close();
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw new ConnectFailedException(e);
        }
    }

    /**
     * Performs unicast discovery on a connection that either side may have opened. The proxy in the response is not
     * deserialized.
     *
     * @param version the protocol version; a lookup service that does not support it closes the connection
     * @throws SocketTimeoutException if no data arrives for {@code readMillis}, or the response is incomplete after
     *     twice that time
     */
    static Response ask(Socket socket, Identity identity, int version, int readMillis) throws IOException {
        return ask(socket, identity, version, readMillis, null);
    }

    /** Like {@link #ask}, but also proposes a session, which only Gridspace trackers accept. */
    static Response askForSession(WatchedSocket socket, Identity identity, int version, int readMillis)
            throws IOException {
        return ask(socket, identity, version, readMillis, socket);
    }

    private static Response ask(
            Socket socket, Identity identity, int version, int readMillis, @Nullable WatchedSocket forSession)
            throws IOException {
        socket.setSoTimeout(readMillis);
        socket.setTcpNoDelay(true);
        MemberCredentials keys = identity.credentials();
        if (keys != null && socket instanceof MemberSocket member) {
            member.enter(keys, readMillis);
        }
        var in = new DataInputStream(
                new BufferedInputStream(new BoundedInput(socket.getInputStream(), 2L * readMillis)));
        try {
            return version == VERSION_1 ? askVersion1(socket, in) : askVersion2(socket, in, keys, forSession);
        } catch (ClassNotFoundException | RuntimeException e) {
            throw new IOException("The peer did not send a valid discovery response: " + e, e);
        }
    }

    private static Response askVersion1(Socket socket, DataInputStream in) throws IOException, ClassNotFoundException {
        send(socket, ByteBuffer.allocate(Integer.BYTES).putInt(VERSION_1));
        var objects = new MarshalledInput(in);
        byte[] proxy = objects.readMarshalled();
        var tracker = new TrackerAddress(socket.getInetAddress().getHostAddress(), socket.getPort());
        return new Response(tracker, groups(objects), ByteBuffer.wrap(proxy), null);
    }

    private static Response askVersion2(
            Socket socket, DataInputStream in, @Nullable MemberCredentials keys, @Nullable WatchedSocket forSession)
            throws IOException, ClassNotFoundException {
        int formats = forSession == null ? 1 : 2;
        ByteBuffer request = ByteBuffer.allocate(Integer.BYTES + Short.BYTES + formats * Long.BYTES)
                .putInt(VERSION_2)
                .putShort((short) formats);
        if (forSession != null) {
            request.putLong(TrackerFrame.SESSION_FORMAT);
        }
        send(socket, request.putLong(TrackerFrame.PLAIN_FORMAT));
        int version = in.readInt();
        if (version == PlaintextRejection.FIRST_BYTES) {
            throw new NotAdmitted(PlaintextRejection.REASON);
        }
        long format = version == VERSION_2 ? in.readLong() : 0;
        if (format == TrackerFrame.PLAIN_FORMAT) {
            return readPlain(in);
        } else if (format != TrackerFrame.SESSION_FORMAT || forSession == null) {
            throw new IOException("The peer is not a lookup service that supports plaintext discovery");
        }
        String refusal = in.readUTF();
        if (!refusal.isEmpty()) {
            throw new NotAdmitted(refusal.replaceAll("\\p{Cntrl}", " "));
        }
        int connections = in.readInt();
        Response plain = readPlain(in);
        return new Response(
                plain.tracker, plain.groups, plain.proxy, new TrackerSession(forSession, keys, connections));
    }

    private static Response readPlain(DataInputStream in) throws IOException, ClassNotFoundException {
        var tracker = new TrackerAddress(in.readUTF(), in.readUnsignedShort());
        String[] groups = groups(in);
        return new Response(tracker, groups, ByteBuffer.wrap(new MarshalledInput(in).readMarshalled()), null);
    }

    private static void send(Socket socket, ByteBuffer question) throws IOException {
        socket.getOutputStream().write(question.array());
    }

    private static String[] groups(DataInput in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > MAX_GROUPS) {
            throw new IOException("Invalid discovery response: the lookup service reports " + count + " groups");
        }
        String[] groups = new String[count];
        for (int i = 0; i < count; i++) {
            groups[i] = in.readUTF();
        }
        return groups;
    }

    /**
     * An input stream with limits on total size and total time. Without the time limit, a peer that sends an occasional
     * byte could block a thread forever.
     */
    private static final class BoundedInput extends InputStream {
        private final InputStream in;
        private final long endNanos;
        private int left = MAX_BYTES;

        BoundedInput(InputStream in, long millis) {
            this.in = in;
            this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int count) throws IOException {
            if (left <= 0) {
                throw new IOException("The discovery response is larger than " + MAX_BYTES + " bytes");
            }
            int read = in.read(bytes, from, Math.min(count, left));
            if (System.nanoTime() - endNanos > 0) {
                throw new SocketTimeoutException("Timed out while reading the discovery response");
            }
            left -= Math.max(read, 0);
            return read;
        }
    }
}
