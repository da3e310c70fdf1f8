package org.gridspace.server.replication.disk;

import java.io.IOException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.CommandCodec;

/** Encodes and decodes the commands stored in the log. Called from several threads. */
public interface CommandFormat {
    /** The format used in production. */
    CommandFormat STANDARD = new CommandFormat() {
        @Override
        public byte[] encode(Command command) {
            return CommandCodec.encode(command);
        }

        @Override
        public Command decode(byte[] bytes) throws IOException {
            return CommandCodec.decode(bytes);
        }
    };

    /** Encodes a command. The encoding is deterministic. */
    byte[] encode(Command command);

    /**
     * Decodes a command.
     *
     * @throws IOException if the bytes are not a valid command
     */
    Command decode(byte[] bytes) throws IOException;
}
