package org.gridspace.verify.simulation;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.gridspace.server.service.ReplyChannel;
import org.gridspace.server.service.SessionConnection;
import org.gridspace.server.service.SpaceService;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.FrameBuffer;
import org.gridspace.wire.ReplicaEndpoint;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.ServerPreface;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;

/**
 * The server's end of a simulated connection. Decodes requests and encodes replies, as the real network server does.
 */
final class SimulatedServerEndpoint implements SimulatedConnection.Endpoint, ReplyChannel {
    /** Sequence number of the requests that open, attach to and close a session. */
    private static final long SESSION_REQUEST_SEQUENCE = 1;

    private final SimulatedHost host;
    private final SimulatedConnection link;
    private final SpaceService service;
    private final SessionConnection attachment;
    private final List<SimulatedServerEndpoint> siblings;
    private final FrameBuffer received = new FrameBuffer();
    private final Supplier<List<ReplicaEndpoint>> places;
    private boolean prefaceReceived;
    private boolean ended;

    SimulatedServerEndpoint(
            SimulatedHost host,
            SimulatedConnection link,
            SpaceService service,
            List<SimulatedServerEndpoint> siblings,
            Supplier<List<ReplicaEndpoint>> places) {
        this.host = host;
        this.link = link;
        this.service = service;
        this.siblings = siblings;
        this.places = places;
        this.attachment = service.connect(this);
    }

    /**
     * Replies to the client's preface. The server accepts whichever space ID the client requests, because each
     * simulated process uses its own ID for the space.
     */
    private void answerPreface() throws WireFormatException {
        if (received.size() < ClientPreface.BYTES + ClientPreface.SPACE_BYTES) {
            return;
        }
        ClientPreface client = ClientPreface.read(Objects.requireNonNull(received.nextBytes(ClientPreface.BYTES)));
        UUID wanted = ClientPreface.readSpace(Objects.requireNonNull(received.nextBytes(ClientPreface.SPACE_BYTES)));
        prefaceReceived = true;
        var out = new WireWriter(ServerPreface.BYTES);
        ServerPreface.current(client.commonVersion(service.version()), client.highestVersion(), wanted)
                .write(out);
        link.sendToClient(out.toByteArray());
        if (!service.isOpen()) {
            redirectToLeader();
        }
    }

    @Override
    public void received(byte[] bytes) {
        host.whenRunning(() -> read(bytes));
    }

    private void read(byte[] bytes) {
        if (ended) {
            return;
        }
        received.append(ByteBuffer.wrap(bytes));
        try {
            if (!prefaceReceived) {
                answerPreface();
            }
            WireReader frame = prefaceReceived ? received.nextFrame(WireLimits.FRAME_BYTES) : null;
            while (frame != null && !ended) {
                for (Request request : RequestCodec.read(frame)) {
                    if (!ended) {
                        attachment.handle(request);
                    }
                }
                frame = received.nextFrame(WireLimits.FRAME_BYTES);
            }
        } catch (WireFormatException e) {
            throw new IllegalStateException("cannot decode a client request", e);
        }
    }

    @Override
    public void disconnected() {
        host.whenRunning(this::detach);
    }

    private void detach() {
        if (!ended) {
            ended = true;
            siblings.remove(this);
            attachment.disconnected();
        }
    }

    @Override
    public void send(Reply reply) {
        if (!ended) {
            var out = new WireWriter(64);
            ReplyCodec.write(reply, out);
            link.sendToClient(out.toByteArray());
            if (reply instanceof Reply.Done && reply.sequence() == SESSION_REQUEST_SEQUENCE) {
                link.sessionClosed();
            }
        }
    }

    @Override
    public void attached() {
        send(new Reply.Places(0, places.get()));
    }

    @Override
    public void end(CloseReason reason, String detail) {
        if (!ended) {
            send(new Reply.Farewell(0, reason, detail));
            ended = true;
            siblings.remove(this);
            attachment.disconnected();
            link.closeByServer();
        }
    }

    void redirectToLeader() {
        send(new Reply.Places(0, places.get()));
        end(CloseReason.ELSEWHERE, "the replica does not lead the space");
    }

    /** Breaks the connection without further processing, because the host process was killed. */
    void processDied() {
        ended = true;
        link.cut();
    }
}
