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
import org.gridspace.keys.Keyless;
import org.gridspace.keys.Keys;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.Membership;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * The client's half of Jini's unicast discovery, in both versions. River's own has no bounds: neither for a host that swallows packets, nor for what one
 * says, nor for the objects that are made of it. Stateless.
 */
final class UnicastDiscovery {
    /** What all lookup services speak that aren't of the last century. */
    static final int VERSION_2 = 2;

    /** What a lookup service may have been told to speak alone. */
    static final int VERSION_1 = 1;

    /** How long a tracker may keep one waiting for its next bytes, and half as long as for all of them. */
    static final int READ_MILLIS = 3_000;

    /** Version 2's plain format: the first bytes of the SHA-1 of {@code net.jini.discovery.plaintext}. */
    private static final long PLAIN = 0x760F15CB7490CE36L;

    private static final int CONNECT_MILLIS = 2_000;
    private static final int MOST_GROUPS = 1_000;
    private static final int MOST_BYTES = 1 << 20;

    private UnicastDiscovery() {}

    /**
     * What a tracker answers.
     *
     * @param proxy its proxy as bytes, equal for two answers as long as the tracker is the same process
     */
    record Answer(TrackerAddress tracker, String[] groups, ByteBuffer proxy) {
        /** With the proxy, which is made anew if it's another one than before. */
        Found found(@Nullable Found before) throws IOException {
            if (before != null && before.answer.proxy.equals(proxy)) {
                return new Found(this, before.registrar);
            }
            try {
                return new Found(this, MarshalledInput.registrar(proxy.array()));
            } catch (ClassNotFoundException | RuntimeException | LinkageError e) {
                throw new IOException("No usable lookup service there: " + e, e);
            }
        }
    }

    /** A tracker that can be called. */
    record Found(Answer answer, ServiceRegistrar registrar) {
        String[] groups() {
            return answer.groups;
        }

        /** Whether it is still the same process. */
        boolean isSame(Found other) {
            return answer.proxy.equals(other.answer.proxy);
        }
    }

    /** There's no connection to that address. */
    static final class NotConnected extends IOException {
        private static final long serialVersionUID = 1L;

        /** Whether that was said, by the host or a router; nothing was heard otherwise. */
        final boolean refused;

        NotConnected(IOException cause) {
            super(cause.getMessage(), cause);
            refused = !(cause instanceof SocketTimeoutException);
        }
    }

    /**
     * Connects to a tracker; blocks for about 2 s at most.
     *
     * @throws NotConnected if nothing listens there, or nothing can be reached
     */
    static Socket connect(TrackerAddress tracker) throws NotConnected {
        Membership keys = Keys.ofProcess();
        if (keys != null) {
            keys.renewal().ifDue(new HostPort(tracker.host(), tracker.port()));
        }
        Socket socket = keys == null ? new Socket() : new MemberSocket();
        try {
            socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), CONNECT_MILLIS);
            return socket;
        } catch (IOException e) {
            try {
                socket.close();
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw new NotConnected(e);
        }
    }

    /**
     * Asks who is there, on a connection that either side has opened. Nothing of the answer becomes an object.
     *
     * @param version the protocol's; a lookup service that doesn't know it closes the connection
     * @throws SocketTimeoutException if nothing comes for {@code readMillis}, or not all in twice that time
     */
    static Answer ask(Socket socket, int version, int readMillis) throws IOException {
        socket.setSoTimeout(readMillis);
        socket.setTcpNoDelay(true);
        if (socket instanceof MemberSocket member) {
            member.enter(Objects.requireNonNull(Keys.ofProcess()), readMillis);
        }
        var in = new DataInputStream(new BufferedInputStream(new Bounded(socket.getInputStream(), 2L * readMillis)));
        try {
            return version == VERSION_1 ? askVersion1(socket, in) : askVersion2(socket, in);
        } catch (ClassNotFoundException | RuntimeException e) {
            throw new IOException("No lookup service there: " + e, e);
        }
    }

    private static Answer askVersion1(Socket socket, DataInputStream in) throws IOException, ClassNotFoundException {
        send(socket, ByteBuffer.allocate(Integer.BYTES).putInt(VERSION_1));
        var objects = new MarshalledInput(in);
        byte[] proxy = objects.readMarshalled();
        var tracker = new TrackerAddress(socket.getInetAddress().getHostAddress(), socket.getPort());
        return new Answer(tracker, groups(objects), ByteBuffer.wrap(proxy));
    }

    private static Answer askVersion2(Socket socket, DataInputStream in) throws IOException, ClassNotFoundException {
        send(
                socket,
                ByteBuffer.allocate(Integer.BYTES + Short.BYTES + Long.BYTES)
                        .putInt(VERSION_2)
                        .putShort((short) 1)
                        .putLong(PLAIN));
        int version = in.readInt();
        if (version == Keyless.FIRST_BYTES) {
            throw new NotAdmitted(Keyless.REASON);
        } else if (version != VERSION_2 || in.readLong() != PLAIN) {
            throw new IOException("No lookup service there that speaks plainly");
        }
        var tracker = new TrackerAddress(in.readUTF(), in.readUnsignedShort());
        String[] groups = groups(in);
        return new Answer(tracker, groups, ByteBuffer.wrap(new MarshalledInput(in).readMarshalled()));
    }

    private static void send(Socket socket, ByteBuffer question) throws IOException {
        socket.getOutputStream().write(question.array());
    }

    private static String[] groups(DataInput in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > MOST_GROUPS) {
            throw new IOException("A lookup service of " + count + " groups");
        }
        String[] groups = new String[count];
        for (int i = 0; i < count; i++) {
            groups[i] = in.readUTF();
        }
        return groups;
    }

    /** Ends after so many bytes, and after a while: one who sends a byte now and then would hold a thread for ever. */
    private static final class Bounded extends InputStream {
        private final InputStream in;
        private final long endNanos;
        private int left = MOST_BYTES;

        Bounded(InputStream in, long millis) {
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
                throw new IOException("A lookup service says more than " + MOST_BYTES + " bytes");
            }
            int read = in.read(bytes, from, Math.min(count, left));
            if (System.nanoTime() - endNanos > 0) {
                throw new SocketTimeoutException("A lookup service takes too long to say who it is");
            }
            left -= Math.max(read, 0);
            return read;
        }
    }
}
