package org.gridspace.client.session;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.FrameBuffer;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.ServerPreface;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection to a space on which the protocol prefaces have been exchanged. The channel is non-blocking, so an
 * interrupted caller cannot close it, and no thread blocks in a write while the server is waiting for the client to
 * read.
 */
final class SocketConnection implements Connection {
    private static final long BATCHING_NANOS = 50_000;

    private final ClientEnvironment environment;
    private final SocketChannel channel;
    private final Selector selector;
    private final SelectionKey key;
    private final Outbox outbox;
    private final FrameBuffer frames = new FrameBuffer();
    private final Transport transport;
    private int hostVersion;
    private volatile long heardAtNanos;
    /** Whether the outbox has left unwritten bytes for the reading thread to send. */
    private volatile boolean hasUnwrittenBytes;

    private SocketConnection(
            ClientEnvironment environment,
            Identity identity,
            SocketChannel channel,
            Selector selector,
            Endpoint address,
            long deadline)
            throws IOException {
        this.environment = environment;
        this.heardAtNanos = environment.nanoTime();
        this.channel = channel;
        this.selector = selector;
        this.key = channel.register(selector, SelectionKey.OP_READ);
        MemberCredentials keys = identity.credentials();
        this.transport = keys == null
                ? Transport.plain(channel)
                : TlsTransport.enter(channel, keys, address, () -> await(environment, selector, address, deadline));
        this.outbox = new Outbox(environment, transport);
    }

    /**
     * Connects and exchanges the protocol prefaces.
     *
     * @throws WrongSpaceException if a different space answers
     * @throws ReplicaNotLeaderException if the host offers a protocol version that is too old
     * @throws IOException if nothing answers, the timeout elapses, or the peer uses an unknown protocol
     */
    static SocketConnection open(ClientEnvironment environment, Identity identity, Endpoint address, long timeoutMillis)
            throws IOException {
        return open(environment, identity, address, timeoutMillis, ClientPreface.current());
    }

    /**
     * Like {@link #open(ClientEnvironment, Identity, Endpoint, long)}, but sends the given preface, which states the purpose of the
     * connection.
     */
    static SocketConnection open(
            ClientEnvironment environment,
            Identity identity,
            Endpoint address,
            long timeoutMillis,
            ClientPreface client)
            throws IOException {
        MemberCredentials keys = identity.credentials();
        if (keys != null) {
            keys.renewal().renewInBackgroundIfDue();
        }
        long deadline = environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        var target = new InetSocketAddress(address.host(), address.port());
        if (target.isUnresolved()) {
            throw new UnknownHostException(address.host());
        }
        SocketChannel channel = environment.channel();
        Selector selector = null;
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.socket().connect(target, (int) Math.min(Integer.MAX_VALUE, timeoutMillis));
            channel.configureBlocking(false);
            selector = environment.selector();
            var connection = new SocketConnection(environment, identity, channel, selector, address, deadline);
            connection.exchangePrefaces(client, address, deadline);
            return connection;
        } catch (IOException | RuntimeException e) {
            channel.close();
            if (selector != null) {
                selector.close();
            }
            throw e;
        }
    }

    private void exchangePrefaces(ClientPreface client, Endpoint address, long deadline) throws IOException {
        var preface = new WireWriter(ClientPreface.BYTES + ClientPreface.SPACE_BYTES);
        client.write(preface);
        ClientPreface.writeSpace(address.spaceId(), preface);
        transport.write(preface.view());
        WireReader answer = frames.nextBytes(ServerPreface.BYTES);
        while (answer == null) {
            await(environment, selector, address, deadline);
            receive();
            answer = frames.nextBytes(ServerPreface.BYTES);
        }
        ServerPreface server = ServerPreface.read(answer);
        if (server.version() == 0 || server.version() > WireLimits.VERSION) {
            throw new WireFormatException(address + " does not support any protocol version from "
                    + WireLimits.OLDEST_VERSION + " to " + WireLimits.VERSION);
        }
        if (!server.spaceId().equals(address.spaceId())) {
            throw new WrongSpaceException(address, server.spaceId());
        }
        if (server.version() < WireLimits.OLDEST_VERSION) { // a host of the previous release does so while it starts
            throw new ReplicaNotLeaderException(address, server.version());
        }
        hostVersion = server.newestVersion();
    }

    @Override
    public int hostVersion() {
        return hostVersion;
    }

    @Override
    public void add(Request request) {
        outbox.add(request);
    }

    @Override
    public void flush() {
        flush(false);
    }

    @Override
    public void flushSoon() {
        long written = outbox.lastWriteNanos();
        if (heardAtNanos - written < 0 && environment.nanoTime() - written < BATCHING_NANOS) {
            if (!outbox.isFlushDeferred()) {
                selector.wakeup();
            }
        } else {
            flush();
        }
    }

    private void flush(boolean byReader) {
        try {
            if (!(byReader ? outbox.flushDeferredRequests() : outbox.flush())) {
                hasUnwrittenBytes = true;
                key.interestOpsOr(SelectionKey.OP_WRITE);
                selector.wakeup();
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            close(); // the session sends the unanswered requests again
        }
    }

    @Override
    public void awaitInput(long nanos) throws IOException {
        flush(true);
        await(selector, nanos);
        outbox.deferFlush();
    }

    @Override
    public void stopReading() {
        flush(true);
    }

    private static void await(ClientEnvironment environment, Selector selector, Endpoint address, long deadline)
            throws IOException {
        long left = deadline - environment.nanoTime();
        if (left <= 0) {
            throw new SocketTimeoutException("timed out waiting for a reply from " + address);
        }
        await(selector, left);
    }

    private static void await(Selector selector, long nanos) throws IOException {
        long millis = nanos == Long.MAX_VALUE ? 0 : Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos + 999_999));
        selector.select(ready -> {}, millis);
    }

    @Override
    public void wakeUp() {
        selector.wakeup();
    }

    @Override
    public void receive() throws IOException {
        if (!channel.isOpen()) {
            throw new EOFException("the connection was closed");
        }
        if (hasUnwrittenBytes) {
            sendRest();
        }
        int read = transport.read(frames);
        if (read < 0) {
            throw new EOFException("the space closed the connection");
        }
        if (read > 0) {
            heardAtNanos = environment.nanoTime();
        }
    }

    private void sendRest() throws IOException {
        hasUnwrittenBytes = false;
        try {
            key.interestOpsAnd(~SelectionKey.OP_WRITE);
            if (!outbox.resume()) {
                hasUnwrittenBytes = true;
                key.interestOpsOr(SelectionKey.OP_WRITE);
            }
        } catch (OutOfMemoryError e) {
            throw new IOException("there is no memory to encode a request", e);
        } catch (CancelledKeyException e) {
            throw new EOFException("the connection was closed");
        }
    }

    /** Returns the replies in the next complete frame, or null if there is none. */
    private @Nullable List<Reply> nextReplies() throws WireFormatException {
        WireReader frame = frames.nextFrame(WireLimits.FRAME_BYTES);
        return frame == null ? null : ReplyCodec.read(frame);
    }

    @Override
    public List<Reply> replies() throws WireFormatException {
        List<Reply> all = new ArrayList<>();
        for (List<Reply> some = nextReplies(); some != null; some = nextReplies()) {
            all.addAll(some);
        }
        return all;
    }

    @Override
    public long lastReceivedNanos() {
        return heardAtNanos;
    }

    @Override
    public long lastSentNanos() {
        return outbox.lastAddedNanos();
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // Ignored: the channel is no longer used.
        }
        selector.wakeup();
    }

    @Override
    public void dispose() {
        close();
        try {
            selector.close();
        } catch (IOException e) {
            // Ignored: the selector is no longer used.
        }
    }
}
