package org.gridspace.server.log;

import java.util.function.BiConsumer;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Parts;
import org.gridspace.wire.Operation;

/**
 * How commands of one kind are written and read.
 *
 * @param kind the number of the kind, 1 to 255, never given to another one
 * @param type the record; of a session's command, that of its request
 * @param writer writes what is in one
 * @param reader reads that back
 */
record CommandForm(int kind, Class<?> type, BiConsumer<Command, ByteSink> writer, Reader<Command> reader) {
    /** Reads what is in a command. */
    @FunctionalInterface
    interface Reader<C> {
        C read(ByteSource source) throws MalformedBytesException;
    }

    /** Reads what is in a request behind its number. */
    @FunctionalInterface
    interface RequestReader<O> {
        O read(long sequence, ByteSource source) throws MalformedBytesException;
    }

    static <C extends Command> CommandForm of(
            int kind, Class<C> type, BiConsumer<C, ByteSink> writer, Reader<C> reader) {
        return new CommandForm(kind, type, (command, sink) -> writer.accept(type.cast(command), sink), reader::read);
    }

    /** That of a request, which begins with its session and number. */
    static <O extends Operation> CommandForm ofRequest(
            int kind, Class<O> type, BiConsumer<O, ByteSink> writer, RequestReader<O> reader) {
        return new CommandForm(
                kind,
                type,
                (command, sink) -> {
                    var asked = (Command.OfSession) command;
                    Parts.origin(asked.origin(), sink);
                    writer.accept(type.cast(asked.request()), sink);
                },
                source -> new Command.OfSession(source.number(), reader.read(source.number(), source)));
    }

    /** The record by which a command's form is found. */
    static Class<?> typeOf(Command command) {
        return command instanceof Command.OfSession asked ? asked.request().getClass() : command.getClass();
    }
}
