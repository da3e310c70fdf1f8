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
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.access.Right;
import org.gridspace.client.session.Endpoint;
import org.gridspace.keys.Member;
import org.gridspace.server.access.RequiredRights;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.chunk.ChunkService;
import org.gridspace.server.chunk.MemberUploads;
import org.gridspace.server.chunk.MemberUploads.Share;
import org.gridspace.server.memory.FatalErrors;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.FrameBuffer;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.UploadClaim;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * Handles a connection that transfers chunks of large values, once the connection's opening bytes (the preface) have
 * been read. Requests are executed one at a time on another thread. Further requests stay in the operating system's
 * buffers meanwhile, and also while the client is not reading. A connection therefore buffers at most one chunk, and
 * nothing when idle, which matters because there may be thousands of connections. Confined to the event loop.
 */
final class ChunkConnectionHandler extends ChannelInboundHandlerAdapter
        implements ConnectionBufferLimiter.BufferedConnection {
    private static final Logger LOG = System.getLogger(ChunkConnectionHandler.class.getName());
    private static final long IDLE_TIMEOUT_SECONDS = 60;

    private final SpaceEventLoop loop;
    private final Channel channel;
    private final ChunkService.Session chunkSession;
    private final boolean isFromHost;
    private final FrameBuffer received;
    private final Future<?> idleCheck;
    /** The job that the last lookup has named, for which the following chunks are uploaded. */
    private @Nullable UUID announcedJob;

    private boolean busy;
    private boolean ended;
    private long lastActivityNanos = System.nanoTime();

    /**
     * Creates a handler.
     *
     * @param received the bytes that arrived after the preface
     */
    ChunkConnectionHandler(SpaceEventLoop loop, Channel channel, ClientPreface client, FrameBuffer received) {
        this.loop = loop;
        this.channel = channel;
        this.received = received;
        this.isFromHost = client.has(ClientPreface.FROM_HOST);
        ChunkService chunkService = loop.registry().chunkService();
        this.chunkSession =
                isFromHost ? chunkService.openHostSession() : chunkService.openClientSession(loop::otherHosts);
        this.idleCheck = channel.eventLoop()
                .scheduleWithFixedDelay(this::checkIdle, IDLE_TIMEOUT_SECONDS, IDLE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (!ended) {
                lastActivityNanos = System.nanoTime();
                received.append(bytes.nioBuffer());
            }
        } finally {
            bytes.release();
        }
        next();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        next();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        leave();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        FatalErrors.report(cause);
        if (cause instanceof IOException) {
            LOG.log(Level.DEBUG, "connection from " + channel.remoteAddress() + " was lost: " + cause.toString());
        } else {
            LOG.log(Level.ERROR, "connection from " + channel.remoteAddress() + " failed", cause);
        }
        channel.close();
    }

    /** Starts the next request if one has arrived and the previous one has finished. */
    void next() {
        if (ended) {
            return;
        }
        try {
            if (!busy && channel.isWritable()) {
                WireReader frame = received.nextFrame(WireLimits.CHUNK_FRAME_BYTES);
                if (frame != null) {
                    busy = true;
                    ChunkRequest request = request(frame);
                    received.trim();
                    ask(request);
                }
            }
            channel.config().setAutoRead(!busy && received.size() <= WireLimits.CHUNK_FRAME_BYTES);
            loop.bufferLimiter().update(this);
        } catch (WireFormatException e) {
            loop.warnOfClosing(channel, e.getMessage());
            end(CloseReason.PROTOCOL, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public long heldBytes() {
        return ended ? 0 : ConnectionBufferLimiter.heldBy(channel, received);
    }

    @Override
    public String who() {
        return ConnectionBufferLimiter.who(channel);
    }

    @Override
    public void drop(String reason) {
        loop.warnOfClosing(channel, reason);
        channel.close();
    }

    private void ask(ChunkRequest request) {
        Member member = channel.attr(ConnectionAuthenticator.MEMBER).get();
        if (member != null && !isFromHost && !loop.service().isOpen() && !loop.isLedElsewhere()) {
            answer(new Reply.Refused(
                    request.sequence(), Refusal.UNREACHABLE, "this host does not know the current access rules yet"));
            return;
        } else if (member != null) {
            SpaceAccessControl permits = loop.service().permits();
            Set<Right> rights = permits.of(member);
            Right ofOthers = rights.contains(Right.REPLICATE) ? null : Right.REPLICATE;
            Right missing = isFromHost ? ofOthers : RequiredRights.missing(request, rights);
            boolean isDrop = request instanceof ChunkRequest.Drop;
            if (missing != null && (isFromHost || !isDrop || !rights.contains(Right.RUN_JOBS))) {
                answer(new Reply.Refused(request.sequence(), Refusal.DENIED, permits.refusal(member, missing)));
                return;
            } else if (!isFromHost && (rights.contains(Right.WRITE) || rights.contains(Right.RUN_JOBS))) {
                Share ofWriter = rights.contains(Right.SUBMIT_JOBS) ? Share.PROGRAM : Share.WORKER;
                ask(request, member, rights.contains(Right.WRITE) ? ofWriter : Share.LENDER);
                return;
            }
        }
        chunkSession.ask(request, this::answer);
    }

    /**
     * Executes the request of a member that may upload. With a limit, it uploads only to the leader, because each host
     * counts for itself. A refusal is temporary, because a worker has no lease for a moment when its batch is split.
     */
    private void ask(ChunkRequest request, Member member, Share share) {
        if (request instanceof ChunkRequest.Find find) {
            announcedJob = UploadClaim.jobIn(find);
        }
        Set<UUID> jobs = announcedJob == null ? Set.of() : Set.of(announcedJob);
        if (share != Share.PROGRAM && (request instanceof ChunkRequest.Find || request instanceof ChunkRequest.Put)) {
            boolean mayUpload = loop.service().isOpen();
            if (mayUpload && share == Share.LENDER) {
                Set<UUID> leased = loop.service().jobs().leasedBy(member);
                jobs = !jobs.isEmpty() && leased.containsAll(jobs) ? jobs : leased;
                mayUpload = !jobs.isEmpty();
            }
            if (!mayUpload) {
                answer(new Reply.Refused(
                        request.sequence(),
                        Refusal.UNREACHABLE,
                        member + " may upload only to the leader of the space"
                                + (share == Share.LENDER ? ", and only while it has leased a task" : "")));
                return;
            }
        }
        chunkSession.ask(request, new Sender(member, share, jobs, loop), this::answer);
    }

    private record Sender(Member member, Share share, Set<UUID> jobs, SpaceEventLoop loop)
            implements MemberUploads.Uploader {
        @Override
        public CompletableFuture<Boolean> areJobsOver() {
            return loop.ask(() -> jobs.stream().noneMatch(loop.service().jobs()::isRunning))
                    .exceptionally(spaceIsClosed -> true);
        }

        @Override
        public List<Endpoint> otherHosts() {
            return loop.otherHosts();
        }
    }

    /** Sends a reply. May be called on any thread. */
    private void answer(Reply reply) {
        try {
            channel.eventLoop().execute(() -> answered(reply));
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "dropping a chunk reply because the host is shutting down");
        }
    }

    private static ChunkRequest request(WireReader frame) throws WireFormatException {
        List<Request> requests = RequestCodec.read(frame);
        if (requests.size() == 1 && requests.get(0) instanceof ChunkRequest request) {
            return request;
        }
        throw new WireFormatException("a chunk connection accepts only chunk requests, one per frame");
    }

    private void answered(Reply reply) {
        busy = false;
        lastActivityNanos = System.nanoTime();
        if (!ended) {
            send(reply);
            next();
        }
    }

    private void send(Reply reply) {
        int length = reply instanceof Reply.ChunkIs chunk ? chunk.bytes().length : 0;
        var out = new WireWriter(length + 64);
        ReplyCodec.write(reply, out);
        channel.writeAndFlush(Unpooled.wrappedBuffer(out.view()), channel.voidPromise());
    }

    /** Sends a farewell message and closes the connection. */
    void end(CloseReason reason, String detail) {
        if (!ended) {
            send(new Reply.Farewell(0, reason, detail));
            leave();
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void leave() {
        if (!ended) {
            ended = true;
            idleCheck.cancel(false);
            loop.left(this);
            chunkSession.close();
        }
    }

    /** Closes the connection if it is idle. The client reconnects when it needs to. */
    private void checkIdle() {
        if (!busy && System.nanoTime() - lastActivityNanos > TimeUnit.SECONDS.toNanos(IDLE_TIMEOUT_SECONDS)) {
            end(CloseReason.SILENCE, "the connection has been idle for " + IDLE_TIMEOUT_SECONDS + " s");
        }
    }
}
