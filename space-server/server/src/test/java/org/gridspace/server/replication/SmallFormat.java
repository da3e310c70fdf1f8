package org.gridspace.server.replication;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.replication.disk.CommandFormat;
import org.gridspace.wire.Request;

/** Encodes the two kinds of commands that the replication tests use. */
final class SmallFormat implements CommandFormat {
    @Override
    public byte[] encode(Command command) {
        byte[] fields = command instanceof Command.OfSession asked && asked.request() instanceof Request.Write write
                ? write.entry().fields()
                : new byte[0];
        return ByteBuffer.allocate(9 + fields.length)
                .put((byte) (command instanceof Command.OfSession ? 1 : 0))
                .putLong(command.session())
                .put(fields)
                .array();
    }

    @Override
    public Command decode(byte[] bytes) throws IOException {
        if (bytes.length < 9) {
            throw new IOException("a command of " + bytes.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return switch (in.get()) {
            case 0 -> Journal.command(in.getLong());
            case 1 -> Journal.command(in.getLong(), bytes.length - 9);
            default -> throw new IOException("an unknown command");
        };
    }
}
