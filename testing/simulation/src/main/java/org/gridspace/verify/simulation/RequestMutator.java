package org.gridspace.verify.simulation;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.FrameBuffer;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the outgoing requests of one client process, on all of its connections, to simulate a defective client
 * library.
 */
final class RequestMutator {
    private static final int PREFACE = ClientPreface.BYTES + ClientPreface.SPACE_BYTES;

    private final DefectInjectionHooks hooks;
    private final Set<Long> sent = new HashSet<>();
    private FrameBuffer frames = new FrameBuffer();
    private boolean prefaceSent;

    RequestMutator(DefectInjectionHooks hooks) {
        this.hooks = hooks;
    }

    /** Resets the parser for a new connection. */
    void connected() {
        frames = new FrameBuffer();
        prefaceSent = false;
    }

    /** Returns the bytes to send instead of the given ones. */
    byte[] mutate(byte[] bytes) {
        if (!prefaceSent) { // The preface is sent in a separate write.
            prefaceSent = bytes.length == PREFACE;
            return bytes;
        }
        frames.append(ByteBuffer.wrap(bytes));
        var out = new WireWriter(bytes.length + 64);
        try {
            @Nullable WireReader frame = frames.nextFrame(WireLimits.FRAME_BYTES);
            while (frame != null) {
                for (Request request : RequestCodec.read(frame)) {
                    boolean again = request.sequence() != 0 && !sent.add(request.sequence());
                    hooks.mutateRequest(request, again).forEach(one -> RequestCodec.write(one, out));
                }
                frame = frames.nextFrame(WireLimits.FRAME_BYTES);
            }
        } catch (WireFormatException e) {
            throw new IllegalStateException("the simulation cannot decode a client's request", e);
        }
        return out.toByteArray();
    }
}
