package org.gridspace.local.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Sockets;
import org.gridspace.vocabulary.Timeout;

/**
 * Carries TCP connections and lines of text over one pipe. A frame has a type (1 byte), a stream (4 bytes) and a number (4 bytes), which is
 * the length of the bytes that follow, or the amount of a credit. Only one side opens streams. Thread-safe.
 */
final class Tunnel implements AutoCloseable {
    static final int HEADER_BYTES = 9;
    static final byte OPEN = 1;
    static final byte DATA = 2;
    static final byte CREDIT = 3;
    static final byte END = 4;

    /** An empty line is a heartbeat. */
    static final byte LINE = 5;

    private static final int MAX_FRAME_BYTES = 1 << 20;
    private static final int MAX_STREAMS = 1_024;
    private static final int HEARTBEATS_PER_TIMEOUT = 12;

    /** Longer pauses between two checks mean that this process was stopped, not that the other was silent. */
    private static final long MAX_CHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final DataInputStream in;
    private final OutputStream out;
    private final ReentrantLock writing = new ReentrantLock(true); // fair, so that streams take turns
    private final Map<Integer, TunnelStream> streams = new ConcurrentHashMap<>();
    private final AtomicInteger lastStream = new AtomicInteger();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private volatile boolean hasHeard;
    private volatile boolean isClosed;
    private long checkedAtNanos = System.nanoTime(); // guarded by this, as is the next field
    private long silentNanos;

    private Tunnel(InputStream in, OutputStream out) {
        this.in = new DataInputStream(in);
        this.out = out;
    }

    /** Starts to send lines and heartbeats. Nothing is read before {@link #run}. */
    static Tunnel open(InputStream in, OutputStream out) {
        var tunnel = new Tunnel(in, out);
        DaemonThreads.start("gridspace-tunnel-lines", tunnel::sendLines);
        return tunnel;
    }

    /**
     * Reads frames until the pipe ends, and then closes all connections. It never waits for a socket or for the other direction.
     *
     * @param onLine must not block
     * @param connect opens the connection for a stream of the other side
     * @throws IOException if the pipe fails, or contains anything other than frames
     */
    void run(Consumer<String> onLine, Callable<Socket> connect) throws IOException {
        try {
            for (int type = in.read(); type >= 0; type = in.read()) {
                if (type < OPEN || type > LINE) {
                    throw new IOException("other output has damaged the connection");
                }
                int id = in.readInt();
                int number = in.readInt();
                hasHeard = true;
                if (type == OPEN) {
                    accept(id, connect);
                } else if (type != LINE) {
                    receive(type, id, number);
                } else if (number != 0) {
                    onLine.accept(new String(read(number), UTF_8));
                }
            }
        } finally {
            close();
        }
    }

    private void receive(int type, int id, int number) throws IOException {
        byte[] bytes = read(type == DATA ? number : 0);
        TunnelStream stream = streams.get(id);
        if (stream != null && type == CREDIT) {
            stream.credit(number);
        } else if (stream != null) {
            stream.receive(bytes);
        }
    }

    private byte[] read(int length) throws IOException {
        if (length < 0 || length > MAX_FRAME_BYTES) {
            throw new IOException("a frame of the connection has " + length + " bytes");
        }
        var bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    private void accept(int id, Callable<Socket> connect) throws IOException {
        if (streams.size() >= MAX_STREAMS || streams.containsKey(id)) {
            throw new IOException("the other side has opened too many connections");
        }
        add(id).start(connect);
    }

    /** Carries a connection to the other side, and closes it in the end. */
    void forward(Socket socket) {
        int id = lastStream.incrementAndGet();
        TunnelStream stream = add(id);
        try {
            send(OPEN, id, 0);
        } catch (IOException e) {
            Sockets.closeQuietly(socket);
        }
        stream.start(() -> socket);
    }

    private TunnelStream add(int id) {
        var stream = new TunnelStream(this, id, () -> streams.remove(id));
        streams.put(id, stream);
        if (isClosed) {
            stream.abort();
        }
        return stream;
    }

    /** Sends a line, without blocking. */
    void sendLine(String line) {
        lines.add(line);
    }

    /** Sends a line before it returns, unless the pipe has failed. */
    void sendLineNow(String line) {
        byte[] text = line.getBytes(UTF_8);
        var frame = new byte[HEADER_BYTES + text.length];
        System.arraycopy(text, 0, frame, HEADER_BYTES, text.length);
        try {
            send(LINE, 0, frame, text.length);
        } catch (IOException e) {
            close();
        }
    }

    private void sendLines() {
        long pauseMillis = Timeout.LAUNCH_SILENCE.millis() / HEARTBEATS_PER_TIMEOUT;
        try {
            while (!isClosed) {
                String line = lines.poll(pauseMillis, TimeUnit.MILLISECONDS);
                if (!isClosed) {
                    sendLineNow(line == null ? "" : line);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends a frame without content. */
    void send(byte type, int stream, int number) throws IOException {
        write(ByteBuffer.allocate(HEADER_BYTES).put(type).putInt(stream).putInt(number));
    }

    /** Sends a frame whose content follows the room for the header. */
    void send(byte type, int stream, byte[] frame, int length) throws IOException {
        write(ByteBuffer.wrap(frame).put(type).putInt(stream).putInt(length).position(HEADER_BYTES + length));
    }

    /** A frame is a single write, because {@code srun} delays the second of two small ones. */
    private void write(ByteBuffer frame) throws IOException {
        writing.lock();
        try {
            out.write(frame.array(), 0, frame.position());
            out.flush();
        } finally {
            writing.unlock();
        }
    }

    /** Returns for how long nothing has arrived. Must be called about once a second. */
    synchronized long silentMillis() {
        long now = System.nanoTime();
        silentNanos = hasHeard ? 0 : silentNanos + Math.min(MAX_CHECK_NANOS, now - checkedAtNanos);
        hasHeard = false;
        checkedAtNanos = now;
        return TimeUnit.NANOSECONDS.toMillis(silentNanos);
    }

    /** Closes all connections, but not the pipe. */
    @Override
    public void close() {
        isClosed = true;
        lines.add("");
        streams.values().forEach(TunnelStream::abort);
    }
}
