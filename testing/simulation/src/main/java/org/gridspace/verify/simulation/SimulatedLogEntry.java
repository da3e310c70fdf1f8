package org.gridspace.verify.simulation;

import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.CommandCodec;

/** A submitted or committed command in the simulated log. It is stored in encoded form, as in a real log. */
final class SimulatedLogEntry {
    private final byte[] bytes;
    private final long stampMillis;

    SimulatedLogEntry(Command command, long stampMillis) {
        this.bytes = CommandCodec.encode(command);
        this.stampMillis = stampMillis;
    }

    /** Decodes and returns a new copy of the command. */
    Command command() {
        try {
            return CommandCodec.decode(bytes);
        } catch (MalformedBytesException e) {
            throw new IllegalStateException("cannot decode a command from the log", e);
        }
    }

    long stampMillis() {
        return stampMillis;
    }
}
