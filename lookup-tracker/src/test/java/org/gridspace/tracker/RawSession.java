package org.gridspace.tracker;

import com.sun.jini.discovery.internal.Plaintext;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import org.gridspace.discovery.FrameBody;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.TrackerFrame;
import org.gridspace.discovery.TrackerFrame.Type;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberSocket;

/** A session with a tracker on which a test sends any bytes. */
final class RawSession implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 60_000;

    /** The reason why the tracker has refused the session; empty if it has not. */
    final String refusal;

    private final MemberSocket socket = new MemberSocket();
    private final DataInputStream in;

    RawSession(TrackerAddress tracker, Identity identity) throws IOException, ClassNotFoundException {
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress(tracker.host(), tracker.port()));
        socket.setSoTimeout(PATIENCE_MILLIS);
        if (identity.isMember()) {
            socket.enter(identity.credentials(), PATIENCE_MILLIS);
        }
        write(ByteBuffer.allocate(14)
                .putInt(2)
                .putShort((short) 1)
                .putLong(TrackerFrame.SESSION_FORMAT)
                .array());
        in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(Integer.BYTES + Long.BYTES);
        refusal = in.readUTF();
        if (refusal.isEmpty()) {
            in.readInt();
            Plaintext.readUnicastResponse(in, getClass().getClassLoader(), false, null, List.of());
        }
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    void send(Type type, int id, byte[] body) throws IOException {
        write(new TrackerFrame(type, id, body).bytes());
    }

    TrackerFrame read() throws IOException {
        return TrackerFrame.read(in);
    }

    void ping() throws IOException {
        send(Type.PING, 0, new FrameBody.Writer().number(0).bytes());
    }

    /** Returns the number of standing connections that the tracker has, including this one. */
    long connections() throws IOException {
        ping();
        return new FrameBody.Reader(read().body()).number();
    }

    /** Reads until the connection ends. Returns false if the tracker keeps it open. */
    boolean awaitEnd() {
        try {
            in.readAllBytes();
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
