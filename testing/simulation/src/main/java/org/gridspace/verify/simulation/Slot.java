package org.gridspace.verify.simulation;

import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.CommandCodec;

/** A command on its way into the agreed order and in it: bytes, as in a real log. */
final class Slot {
    private final byte[] bytes;
    private final long stampMillis;

    Slot(Command command, int level, long stampMillis) {
        this.bytes = CommandCodec.encode(command, level);
        this.stampMillis = stampMillis;
    }

    /** The command, another copy each time. */
    Command command() {
        try {
            return CommandCodec.decode(bytes);
        } catch (MalformedBytesException e) {
            throw new IllegalStateException("a command isn't read as it was written", e);
        }
    }

    long stampMillis() {
        return stampMillis;
    }
}
