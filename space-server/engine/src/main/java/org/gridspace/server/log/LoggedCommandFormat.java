package org.gridspace.server.log;

import java.util.function.BiConsumer;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.wire.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The reader and writer for one kind of command in the log.
 *
 * @param kind the number of the kind, from 1 to 255, which is never reused
 * @param reader reads the command's content
 * @param writer null if only the logs of earlier releases contain this kind
 */
record LoggedCommandFormat(
        int kind, Reader<Command> reader, @Nullable Writer writer) {
    /**
     * Writes the content of a command.
     *
     * @param type the command's record class, or the request's class for a session's command
     */
    record Writer(Class<?> type, BiConsumer<Command, ByteSink> content) {}

    /** Reads the content of a command. */
    @FunctionalInterface
    interface Reader<C> {
        C read(ByteSource source) throws MalformedBytesException;
    }

    /** Reads the content of a request that follows its sequence number. */
    @FunctionalInterface
    interface RequestReader<O> {
        O read(long sequence, ByteSource source) throws MalformedBytesException;
    }

    static <C extends Command> LoggedCommandFormat of(
            int kind, Class<C> type, BiConsumer<C, ByteSink> writer, Reader<C> reader) {
        return new LoggedCommandFormat(
                kind, reader::read, new Writer(type, (command, sink) -> writer.accept(type.cast(command), sink)));
    }

    /** Creates the format of a request, which starts with the session number and the sequence number. */
    static <O extends Operation> LoggedCommandFormat ofRequest(
            int kind, Class<O> type, BiConsumer<O, ByteSink> writer, RequestReader<O> reader) {
        return new LoggedCommandFormat(kind, withOrigin(reader), new Writer(type, (command, sink) -> {
            var asked = (Command.OfSession) command;
            StoredValueCodec.origin(asked.origin(), sink);
            writer.accept(type.cast(asked.request()), sink);
        }));
    }

    /** Like {@link #ofRequest}, for a request that is now written as a {@link WireRequestFormat wire message}. */
    static LoggedCommandFormat ofOldRequest(int kind, RequestReader<? extends Operation> reader) {
        return new LoggedCommandFormat(kind, withOrigin(reader), null);
    }

    private static Reader<Command> withOrigin(RequestReader<? extends Operation> reader) {
        return source -> new Command.OfSession(source.number(), reader.read(source.number(), source));
    }

    /** Returns the record class by which a command's format is looked up. */
    static Class<?> typeOf(Command command) {
        return command instanceof Command.OfSession asked ? asked.request().getClass() : command.getClass();
    }
}
