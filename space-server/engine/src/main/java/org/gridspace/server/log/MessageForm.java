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
 * A session's request in the log as the message that it was on the wire, behind the session's number. A message has one spelling only, so these are the
 * client's bytes. One form for all operations: a new one needs none of its own. Static functions.
 */
final class MessageForm {
    /** Its number among the kinds of commands. */
    static final int KIND = 100;

    /** From which level on all replicas read it. */
    private static final int SINCE = 3;

    private static final int USUAL_BYTES = 320;

    private MessageForm() {}

    /** Whether a request is kept so in a space of that level. With one of them the log keeps the client's address, which no message has. */
    static boolean isFor(Operation request, int level) {
        return Math.max(level, request.since()) >= SINCE && !(request instanceof Request.DeliverDirectly);
    }

    static byte[] write(Command.OfSession command) {
        var out = new WireWriter(USUAL_BYTES);
        out.u8(CommandCodec.VERSION);
        out.u8(KIND);
        out.number(command.session());
        RequestCodec.writeMessage(command.request(), out);
        return out.toByteArray();
    }

    /** Reads all that follows the kind. */
    static Command read(ByteSource source) throws MalformedBytesException {
        long session = source.number();
        ByteBuffer message = source.view(source.remaining());
        try {
            var in = new WireReader(message.array(), message.position(), message.remaining());
            if (RequestCodec.readMessage(in) instanceof Operation request && isFor(request, SINCE) && session >= 0) {
                return new Command.OfSession(session, request);
            }
        } catch (WireFormatException e) {
            throw source.wrong("a request that ends here: " + e.getMessage());
        }
        throw source.wrong("a request that no log keeps as a message");
    }
}
