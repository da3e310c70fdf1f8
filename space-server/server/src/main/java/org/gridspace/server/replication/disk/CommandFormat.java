package org.gridspace.server.replication.disk;

import java.io.IOException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.CommandCodec;

/** How commands are bytes. Called on several threads. */
public interface CommandFormat {
    /** The product's. */
    CommandFormat STANDARD = new CommandFormat() {
        @Override
        public byte[] encode(Command command, int level) {
            return CommandCodec.encode(command, level);
        }

        @Override
        public Command decode(byte[] bytes) throws IOException {
            return CommandCodec.decode(bytes);
        }
    };

    /** A command's bytes in a space of that level, the same ones each time. */
    byte[] encode(Command command, int level);

    /**
     * The command of these bytes.
     *
     * @throws IOException if they aren't one
     */
    Command decode(byte[] bytes) throws IOException;
}
