package org.gridspace.server.log;

import java.nio.ByteBuffer;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;

/**
 * The log format that stores a session's request as the session number followed by the request's wire message. A
 * message has only one valid encoding, so the stored bytes are the client's bytes. This format covers all operations,
 * such as write and take, so a new kind of operation needs no format of its own. Stateless.
 */
final class WireRequestFormat {
    /** The command kind of this format. */
    static final int KIND = 100;

    /** The feature level that introduced this format. Requests of this and later versions have never had another. */
    static final int SINCE = 3;

    private static final int INITIAL_CAPACITY = 320;

    private WireRequestFormat() {}

    /**
     * Returns whether a request is stored in this format. {@code DeliverDirectly} never is,
     * because the log must also store the client's address, which the message lacks.
     */
    static boolean isFor(Operation request) {
        return !(request instanceof Request.DeliverDirectly);
    }

    static byte[] write(Command.OfSession command) {
        var out = new WireWriter(INITIAL_CAPACITY);
        out.u8(CommandCodec.VERSION);
        out.u8(KIND);
        out.number(command.session());
        RequestCodec.writeMessage(command.request(), out);
        return out.toByteArray();
    }

    /** Reads the rest of a command after its kind. */
    static Command read(ByteSource source) throws MalformedBytesException {
        long session = source.number();
        ByteBuffer message = source.view(source.remaining());
        try {
            var in = new WireReader(message.array(), message.position(), message.remaining());
            if (RequestCodec.readMessage(in) instanceof Operation request && isFor(request) && session >= 0) {
                return new Command.OfSession(session, request);
            }
        } catch (WireFormatException e) {
            throw source.malformed("malformed request message: " + e.getMessage());
        }
        throw source.malformed("this request is not valid as a wire message in the log");
    }
}
