package org.gridspace.tracker;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FrameBody;
import org.gridspace.discovery.TrackerFrame;
import org.gridspace.discovery.TrackerFrame.Type;
import org.gridspace.keys.RevocationList;
import org.jspecify.annotations.Nullable;

/**
 * The tracker's end of one member's session (docs/internals/discovery.md#sessions). It answers pings at once, and other
 * requests one after the other. It begins a request only while the member is reading, and stops reading while too many
 * are waiting, so a session holds a bounded amount of memory. Confined to the port's thread.
 */
final class MemberSession extends ByteToMessageDecoder {
    /** Slightly more than the deserialization filter allows for the arguments of a call. */
    private static final int MAX_CALL_BYTES = 5 << 20;

    /** The cost of a request that may read all members or verifies signatures, compared with any other request. */
    private static final int SEARCH_TOKENS = 10;

    private static final byte[] EMPTY = new byte[0];

    private final TrackerPort port;
    private final Connections.Connection connection;
    private final TopicRunner topics;
    private final SessionSubscriptions subscriptions;
    private final Queue<TrackerFrame> waiting = new ArrayDeque<>();
    private @Nullable Future<?> delayed;
    private long waitingBytes;
    private boolean isBusy;
    private boolean hasBegun;

    MemberSession(TrackerPort port, Connections.Connection connection) {
        this.port = port;
        this.connection = connection;
        topics = port.services().topics();
        subscriptions = new SessionSubscriptions(connection, topics);
        connection.channel.closeFuture().addListener(closed -> port.threads.onLoop(this::ended));
    }

    private void ended() {
        if (delayed != null) {
            delayed.cancel(false);
        }
        subscriptions.endAll();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws IOException {
        if (!context.channel().isActive()) {
            in.skipBytes(in.readableBytes());
            return;
        } else if (in.readableBytes() < TrackerFrame.HEADER_BYTES) {
            return;
        }
        Type type = Type.of(in.getByte(in.readerIndex() + Integer.BYTES));
        boolean mayBeLarge = (type == Type.CALL || type == Type.REVOCATIONS) && !connection.isLender();
        int limit = mayBeLarge ? MAX_CALL_BYTES : TrackerFrame.MAX_SMALL_BYTES;
        int length = TrackerFrame.checkLength(in.getInt(in.readerIndex()), limit);
        if (in.readableBytes() >= TrackerFrame.HEADER_BYTES + length) {
            var frame = new TrackerFrame(type, in.skipBytes(Integer.BYTES + 1).readInt(), new byte[length]);
            in.readBytes(frame.body());
            receive(frame);
        }
    }

    private void receive(TrackerFrame frame) throws ProtocolException {
        connection.heard();
        hasBegun = true;
        if (frame.type() != Type.PING) {
            waiting.add(frame);
            waitingBytes += size(frame);
        } else {
            pong(new FrameBody.Reader(frame.body()).number());
        }
        proceed();
    }

    private static int size(TrackerFrame frame) {
        return TrackerFrame.HEADER_BYTES + frame.body().length;
    }

    /** Sends the revocation list unasked, unless the member may still be reading the response to its discovery. */
    void sendRevocations() {
        if (hasBegun) {
            pong(0);
        }
    }

    private void pong(long knownRevocations) {
        if (!connection.channel.isWritable()) {
            return; // the unsent frames are the sign of life
        }
        RevocationList list = port.keys == null ? null : port.keys.revoked();
        var body = new FrameBody.Writer()
                .number(port.connections.count())
                .text(list != null && list.number() > knownRevocations ? list.text() : "")
                .number(list == null ? 0 : list.number());
        connection.send(new TrackerFrame(Type.PONG, 0, body.bytes()).bytes());
    }

    /** Begins the next request if that is possible, and decides whether to read more. */
    private void proceed() {
        if (!isBusy && !waiting.isEmpty() && connection.channel.isWritable()) {
            TrackerFrame frame = waiting.remove();
            waitingBytes -= size(frame);
            isBusy = true;
            beginWhenAllowed(frame);
        }
        connection
                .channel
                .config()
                .setAutoRead(connection.channel.isWritable() && waitingBytes < TrackerFrame.MAX_SMALL_BYTES);
    }

    private void beginWhenAllowed(TrackerFrame frame) {
        boolean isCostly =
                frame.type() == Type.QUERY || frame.type() == Type.SUBSCRIBE || frame.type() == Type.REVOCATIONS;
        long waitNanos = connection.charge(isCostly ? SEARCH_TOKENS : 1, System.nanoTime());
        if (waitNanos == 0) {
            begin(frame);
        } else if (connection.channel.isActive()) {
            delayed = port.threads.loop.schedule(() -> begin(frame), waitNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void begin(TrackerFrame frame) {
        if (frame.type() == Type.CALL) {
            InetAddress caller = connection.address();
            replyWith(frame.id(), () -> port.services().calls().call(frame.body(), caller));
        } else if (frame.type() == Type.REVOCATIONS) {
            replyWith(frame.id(), () -> {
                if (port.keys != null) {
                    port.keys.updateRevocationList(new FrameBody.Reader(frame.body()).text());
                }
                return EMPTY;
            });
        } else {
            topics.afterKnownChanges(() -> {
                if (connection.channel.isActive()) {
                    useTopic(frame);
                }
            });
        }
    }

    private void useTopic(TrackerFrame frame) {
        int id = frame.id();
        var body = new FrameBody.Reader(frame.body());
        try {
            switch (frame.type()) {
                case QUERY -> {
                    List<FoundMember> found =
                            List.copyOf(topics.named(body.text()).query(connection.member(), parameters(body)));
                    replyWith(id, () -> new FrameBody.Writer().members(found).bytes());
                    return;
                }
                case SUBSCRIBE -> subscriptions.start(id, topics.named(body.text()), parameters(body));
                case UPDATE -> subscriptions.update(id, parameters(body));
                case UNSUBSCRIBE -> subscriptions.end(id);
                case PING, CALL, PONG, REPLY, FAILURE, CHANGES, REVOCATIONS ->
                    throw new ProtocolException("unexpected " + frame.type());
            }
            finish(new TrackerFrame(Type.REPLY, id, EMPTY).bytes());
        } catch (ProtocolException e) {
            connection.close(e.toString());
        } catch (RuntimeException e) {
            subscriptions.end(id);
            finish(failure(id, TopicRunner.reason(e)));
        }
    }

    private static Map<String, String> parameters(FrameBody.Reader body) throws ProtocolException {
        return FrameBody.checkParameters(body.pairs());
    }

    private void replyWith(int id, Callable<byte[]> result) {
        port.threads.offload(port.threads.callsOf(connection), connection, () -> reply(id, result), this::finish);
    }

    private static byte[] reply(int id, Callable<byte[]> result) throws Exception {
        try {
            byte[] body = result.call();
            TrackerFrame.checkLength(body.length, TrackerFrame.MAX_REPLY_BYTES);
            return new TrackerFrame(Type.REPLY, id, body).bytes();
        } catch (IOException e) {
            return failure(id, String.valueOf(e.getMessage()));
        }
    }

    private static byte[] failure(int id, String reason) {
        return new TrackerFrame(
                        Type.FAILURE, id, new FrameBody.Writer().text(reason).bytes())
                .bytes();
    }

    private void finish(byte[] answer) {
        connection.send(answer);
        isBusy = false;
        proceed();
    }

    /** Unlike the superclass, does not ask for more input, which would defeat the limits of {@link #proceed}. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        port.threads.resume(connection, () -> {
            subscriptions.flush();
            proceed();
        });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        connection.close(cause.toString());
    }
}
