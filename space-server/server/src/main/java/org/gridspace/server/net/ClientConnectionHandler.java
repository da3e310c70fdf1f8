package org.gridspace.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Member;
import org.gridspace.server.memory.FatalErrors;
import org.gridspace.server.service.ReplyChannel;
import org.gridspace.server.service.SessionConnection;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.FrameBuffer;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.ServerPreface;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * Handles one client connection: decodes requests and encodes replies. Replies are buffered until {@link #flush}. While
 * the client does not read its replies, no further requests are processed; they queue up first in this handler and then
 * in the operating system's buffers. Confined to the event loop.
 */
final class ClientConnectionHandler extends ChannelInboundHandlerAdapter
        implements ReplyChannel, ConnectionBufferLimiter.BufferedConnection {
    private static final Logger LOG = System.getLogger(ClientConnectionHandler.class.getName());
    private static final int FLUSH_THRESHOLD_BYTES = 64 << 10;
    private static final int FIRST_CAPACITY = 512;
    private static final long FAREWELL_MILLIS = 1000;
    private static final long WAIT_MILLIS = 1000;
    /** Frames of at least this length are checked against the free memory before they have fully arrived. */
    private static final int LONG_FRAME = 256 << 10;
    /** Maximum size of an opcode plus a sequence number. */
    private static final int HEAD_BYTES = 10;

    private final SpaceEventLoop loop;
    private final Channel channel;
    private final @Nullable Member member;
    private final SessionConnection attachment;
    private final FrameBuffer received = new FrameBuffer();
    private WireWriter pendingReplies = new WireWriter(FIRST_CAPACITY);
    private @Nullable ClientPreface preface;
    private boolean greeted;
    private boolean longAdmitted;
    private boolean processing;
    private boolean dirty;
    private boolean ended;
    private boolean isThrottled;
    private boolean hasBacklog;
    /** Whether the client has completed the preface and is waiting because no leader is currently known. */
    private boolean awaitsLeader;

    private long lastReadNanos = System.nanoTime();
    private @Nullable Future<?> idleCheck;

    ClientConnectionHandler(SpaceEventLoop loop, Channel channel) {
        this.loop = loop;
        this.channel = channel;
        this.member = channel.attr(ConnectionAuthenticator.MEMBER).get();
        this.attachment = loop.service().connect(this);
    }

    /** Starts handling a connection that has been accepted. */
    void takeOver() {
        channel.pipeline().addLast(this);
        enter();
    }

    private boolean enter() {
        if (!loop.entered(this)) {
            drop("the limit of " + loop.limits().connections() + " connections has been reached");
            return false;
        }
        scheduleIdleCheck(loop.limits().handshake().toNanos());
        return true;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ended = true;
        leave();
        attachment.disconnected();
        loop.flush();
    }

    private void leave() {
        if (idleCheck != null) {
            idleCheck.cancel(false);
        }
        loop.left(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (!ended) {
                lastReadNanos = System.nanoTime();
                received.append(bytes.nioBuffer());
            }
        } finally {
            bytes.release();
        }
        process();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        loop.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        channel.config().setAutoRead(channel.isWritable() && !isThrottled);
        if (channel.isWritable()) {
            channel.eventLoop().execute(this::onWritable); // not now, because a flush is in progress
        }
    }

    private void onWritable() {
        if (!ended) {
            lastReadNanos = System.nanoTime();
            attachment.onWritable();
            process();
            loop.flush();
        }
    }

    @Override
    public boolean isWritable() {
        return channel.isWritable();
    }

    @Override
    public void eventsQueued() {
        if (!ended && attachment.waitingEventBytes() > loop.limits().eventBytes()) {
            drop("the client does not read its events as fast as they occur");
        }
        markDirty();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        FatalErrors.report(cause);
        if (cause instanceof IOException) {
            LOG.log(Level.DEBUG, "connection from " + remote() + " was lost: " + cause.toString());
        } else {
            LOG.log(Level.ERROR, "connection from " + remote() + " failed", cause);
        }
        ended = true;
        channel.close();
    }

    /** Processes received frames for as long as the client keeps reading its replies. */
    private void process() {
        processing = true;
        try {
            while (!ended && channel.isWritable() && next()) {
                if (pendingReplies.size() >= FLUSH_THRESHOLD_BYTES) {
                    flush();
                }
            }
        } catch (WireFormatException e) {
            logClosing(e.getMessage());
            end(CloseReason.PROTOCOL, String.valueOf(e.getMessage()));
        } finally {
            processing = false;
        }
        noteBacklog();
    }

    private void noteBacklog() {
        long held = ended ? 0 : heldBytes();
        if (held > 0 || hasBacklog) {
            hasBacklog = held > 0;
            loop.bufferLimiter().update(this);
        }
    }

    @Override
    public long heldBytes() {
        if (hasBacklog && !processing && received.size() < FIRST_CAPACITY) {
            received.trim();
        }
        return ConnectionBufferLimiter.heldBy(channel, received) + (ended ? 0 : attachment.waitingEventBytes());
    }

    @Override
    public String who() {
        return ConnectionBufferLimiter.who(channel);
    }

    @Override
    public void drop(String reason) {
        logClosing(reason);
        ended = true;
        channel.close();
    }

    @Override
    public void resume() {
        isThrottled = false;
        lastReadNanos = System.nanoTime();
        process();
        channel.config().setAutoRead(channel.isWritable() && !isThrottled);
    }

    /** Processes the next frame. Returns false if it has not arrived yet or the client has to wait. */
    private boolean next() throws WireFormatException {
        if (awaitsLeader) {
            channel.config().setAutoRead(received.size() <= WireLimits.FRAME_BYTES_BEFORE_SESSION);
            return false;
        }
        if (!greeted) {
            return nextOfPreface();
        }
        if (received.size() > 0 && attachment.mustWait()) {
            isThrottled = true;
            channel.config().setAutoRead(false);
            return false;
        }
        if (rejectsLongFrame()) {
            return true;
        }
        WireReader frame = received.nextFrame(
                attachment.isAttached() ? WireLimits.FRAME_BYTES : WireLimits.FRAME_BYTES_BEFORE_SESSION);
        if (frame == null) {
            return false;
        }
        longAdmitted = false;
        for (Request request : RequestCodec.read(frame)) {
            loop.countRequest();
            attachment.handle(request);
        }
        return true;
    }

    /**
     * Refuses and discards a long request while it is still arriving if there is not enough memory for it. Returns
     * whether it was refused.
     */
    private boolean rejectsLongFrame() throws WireFormatException {
        int length = received.nextLength();
        if (longAdmitted || length < LONG_FRAME || length > WireLimits.FRAME_BYTES || !attachment.isAttached()) {
            return false;
        }
        WireReader head = received.peek(HEAD_BYTES);
        if (head == null) {
            return false;
        }
        longAdmitted = !attachment.refuses(RequestCodec.sequence(head), length);
        if (!longAdmitted) {
            received.dropNext();
        }
        return !longAdmitted;
    }

    private boolean nextOfPreface() throws WireFormatException {
        if (preface == null && received.nextLength() == JeriGateway.FIRST_BYTES) {
            forwardToJeri();
            return false;
        }
        WireReader bytes = received.nextBytes(preface == null ? ClientPreface.BYTES : ClientPreface.SPACE_BYTES);
        if (bytes == null) {
            return false;
        }
        if (preface == null) {
            preface = ClientPreface.read(bytes);
            return true;
        }
        SpaceEventLoop wanted = loop.registry().find(ClientPreface.readSpace(bytes));
        if (wanted == null && loop.registry().isPrivate()) { // the only guard where the owner of a socket is unknown
            drop("the client does not know the ID of this private space");
            return false;
        } else if (wanted == null && loop.registry().find(loop.spaceId()) == null) {
            greet(preface.commonVersion(loop.service().version()), ServerPreface.NO_SPACE); // a probe goes by the ID
            end(CloseReason.CLOSING, "this port no longer serves the space");
            return false;
        } else if (wanted != null && wanted != loop) {
            moveTo(wanted);
            return false;
        }
        receive(preface);
        return true;
    }

    /**
     * Answers a client's preface. If the space has no leader, the client waits here, instead of searching, until this
     * replica becomes the leader or learns which one is. The wait is short, because this replica may be partitioned
     * from the others.
     */
    private void receive(ClientPreface client) {
        int version = client.commonVersion(loop.service().version());
        greet(version, loop.spaceId());
        if (version
                < WireLimits.OLDEST_VERSION) { // an old client reports the farewell only after a version that it knows
            end(
                    CloseReason.PROTOCOL,
                    "this program supports protocol versions up to " + client.highestVersion()
                            + ", and the space needs " + WireLimits.OLDEST_VERSION + " to "
                            + loop.service().version() + "; start it with the jars of the space's release");
            return;
        } else if (client.has(ClientPreface.FOR_CHUNKS)) {
            switchToChunks(client);
            return;
        } else if (loop.service().isOpen()) {
            return;
        } else if (loop.isLedElsewhere()) {
            redirect();
            return;
        }
        awaitsLeader = true;
        channel.eventLoop().schedule(this::redirectIfWaiting, WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Hands the connection to a chunk handler. Chunks are not part of the replicated state, so any host of the space
     * can serve them.
     */
    private void switchToChunks(ClientPreface client) {
        flush();
        ended = true; // for this handler only; the channel stays open
        leave();
        var handler = new ChunkConnectionHandler(loop, channel, client, received);
        loop.entered(handler);
        channel.pipeline().replace(this, "pieces", handler);
        handler.next();
    }

    /** Forwards the connection to JERI, because the peer is calling a remote object rather than a space. */
    private void forwardToJeri() {
        ended = true; // for this handler only; the channel stays open
        leave();
        SocketAddress place = loop.registry().jeriGateway().jeriAddress();
        if (place == null) {
            channel.close();
            return;
        }
        ByteBuf soFar = Unpooled.wrappedBuffer(received.drain());
        channel.pipeline().remove(this);
        JeriForwardingHandler.forward(channel, soFar, place, loop.registry().jeriGateway());
    }

    private void redirectIfWaiting() {
        if (awaitsLeader) {
            redirect();
        }
    }

    /** Resumes a waiting client, because this replica now serves the space. */
    void admit() {
        if (awaitsLeader) {
            awaitsLeader = false;
            channel.config().setAutoRead(true);
            process();
        }
    }

    private void greet(int version, UUID space) {
        greeted = true;
        ServerPreface.current(version, newestVersion(), space).write(pendingReplies);
        markDirty();
    }

    /** Moves the connection to the event loop of another space in this process, which the client has asked for. */
    private void moveTo(SpaceEventLoop wanted) {
        ended = true; // for this handler only; the channel stays open
        leave();
        channel.config().setAutoRead(false);
        channel.pipeline().remove(this);
        ClientPreface client = Objects.requireNonNull(preface);
        channel.deregister().addListener(left -> wanted.register(channel, client, received));
    }

    /** Takes over a client whose preface was read on the event loop of another space. */
    void welcome(ClientPreface client, FrameBuffer soFar) {
        received.appendAll(soFar);
        if (!enter()) {
            return;
        }
        preface = client;
        channel.config().setAutoRead(true);
        receive(client);
        process();
        loop.flush();
    }

    /** Sends the replica addresses and closes the connection, because this replica is not the leader. */
    void redirect() {
        awaitsLeader = false;
        if (ended) {
            return;
        }
        send(new Reply.Places(0, loop.places()));
        end(CloseReason.ELSEWHERE, "this replica is not the leader of the space");
    }

    /**
     * Sends the replica addresses to a client that has a session, or redirects a waiting client if a leader is now
     * known.
     */
    void sendReplicaAddresses() {
        if (attachment.isAttached()) {
            send(new Reply.Places(0, loop.places()));
        } else if (awaitsLeader && loop.isLedElsewhere()) {
            redirect();
        }
    }

    @Override
    public void send(Reply reply) {
        if (ended || !greeted) { // the client would read an earlier frame as the preface
            return;
        }
        try {
            ReplyCodec.write(reply, pendingReplies);
        } catch (IllegalArgumentException e) {
            ReplyCodec.write(
                    new Reply.Refused(reply.sequence(), Refusal.LIMIT, String.valueOf(e.getMessage())), pendingReplies);
        }
        markDirty();
        if (pendingReplies.size() >= FLUSH_THRESHOLD_BYTES) {
            write(); // do not flush: the engine may be running, and a flush can trigger further requests
        }
    }

    @Override
    public void attached() {
        loop.attached(this);
        scheduleIdleCheck(idleTimeoutNanos());
        if (!loop.places().isEmpty()) {
            sendReplicaAddresses();
        }
    }

    @Override
    public int newestVersion() {
        return preface == null ? WireLimits.OLDEST_VERSION : preface.highestVersion();
    }

    @Override
    public @Nullable Member member() {
        return member;
    }

    @Override
    public String peer() {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "";
    }

    @Override
    public void end(CloseReason reason, String detail) {
        if (ended) {
            return;
        }
        send(new Reply.Farewell(0, reason, detail));
        ended = true;
        write();
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        channel.eventLoop().schedule(() -> channel.close(), FAREWELL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Writes the buffered replies to the network. */
    void flush() {
        dirty = false;
        if (!ended) {
            write();
            channel.flush();
            noteBacklog();
        }
    }

    private void write() {
        if (pendingReplies.size() == 0) {
            return;
        }
        ByteBuf bytes = channel.alloc().ioBuffer(pendingReplies.size()).writeBytes(pendingReplies.view());
        pendingReplies.reset(FLUSH_THRESHOLD_BYTES);
        channel.write(bytes, channel.voidPromise());
    }

    private void markDirty() {
        if (!dirty) {
            dirty = true;
            loop.flushLater(this);
        }
    }

    private long idleTimeoutNanos() {
        return TimeUnit.MILLISECONDS.toNanos(2 * attachment.leaseMillis());
    }

    private void scheduleIdleCheck(long nanos) {
        if (idleCheck != null) {
            idleCheck.cancel(false);
        }
        idleCheck = channel.eventLoop().schedule(this::checkIdle, nanos, TimeUnit.NANOSECONDS);
    }

    private void checkIdle() {
        if (ended) {
            return;
        }
        if (!attachment.isAttached()) {
            closeIdle(
                    "the client did not open a session within " + loop.limits().handshake());
            return;
        }
        long left = idleTimeoutNanos() - (System.nanoTime() - lastReadNanos);
        if (isThrottled && channel.isWritable()) {
            scheduleIdleCheck(idleTimeoutNanos());
        } else if (left <= 0) {
            closeIdle("the client has sent nothing for twice its session lease");
        } else {
            scheduleIdleCheck(left);
        }
    }

    private void closeIdle(String reason) {
        logClosing(reason);
        end(CloseReason.SILENCE, reason);
    }

    /**
     * A private space does not warn of clients that have not named it. Its port is an ephemeral one, which the clients of an
     * earlier server may still call, and its warnings appear in the output of the user's program.
     */
    private void logClosing(@Nullable String reason) {
        if (greeted || !loop.registry().isPrivate()) {
            loop.warnOfClosing(channel, reason);
        } else {
            LOG.log(Level.DEBUG, "refused the connection from " + remote() + ": " + reason);
        }
    }

    private Object remote() {
        return String.valueOf(channel.remoteAddress());
    }
}
