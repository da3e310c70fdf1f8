package org.gridspace.server.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.jspecify.annotations.Nullable;

/**
 * Commands as the bytes that a log keeps: the version, the kind of command, and what is in it: a session's request as its
 * message ({@link MessageForm}); all else, and requests at the levels before that, in a {@link CommandForm} for each kind.
 * Canonical: the same command always has the same bytes, and they give it back. Bytes that are in somebody's log
 * are never given another meaning: a kind whose content changes gets a new number, and a number that isn't known is refused, not
 * skipped. {@code docs/storage-format.md} describes them. Static functions; safe from any thread.
 */
public final class CommandCodec {
    /** The version of these bytes, with which each command begins. */
    public static final int VERSION = 1;

    private static final int MOST_KINDS = 256;
    private static final @Nullable CommandForm[] BY_KIND = new CommandForm[MOST_KINDS];
    private static final Map<Class<?>, CommandForm> BY_TYPE = new HashMap<>();

    static {
        for (List<CommandForm> forms : List.of(
                ServiceForms.ALL,
                EntryForms.ALL,
                GrantForms.ALL,
                TransactionForms.ALL,
                OutsideForms.ALL,
                LockForms.ALL,
                HeapForms.ALL)) {
            forms.forEach(CommandCodec::register);
        }
    }

    private CommandCodec() {}

    private static void register(CommandForm form) {
        if (BY_KIND[form.kind()] != null || BY_TYPE.put(form.type(), form) != null) {
            throw new IllegalStateException("two forms for " + form.type() + " or " + form.kind());
        }
        BY_KIND[form.kind()] = form;
    }

    /** Writes a command in the form of its kind. */
    static void encode(Command command, ByteSink sink) {
        CommandForm form = BY_TYPE.get(CommandForm.typeOf(command));
        if (form == null) {
            throw new IllegalStateException("no form for " + CommandForm.typeOf(command));
        }
        sink.u8(VERSION);
        sink.u8(form.kind());
        form.writer().accept(command, sink);
    }

    /**
     * A command as bytes that all replicas of a space of that level read.
     *
     * @throws IllegalArgumentException if something in it is larger than anything that a client can send
     */
    public static byte[] encode(Command command, int level) {
        if (command instanceof Command.OfSession asked && MessageForm.isFor(asked.request(), level)) {
            return MessageForm.write(asked);
        }
        var sink = new ByteSink(256);
        encode(command, sink);
        return sink.toByteArray();
    }

    /** Reads a command that is part of another one, which may have no such parts itself. */
    static Command decodeWithin(ByteSource source) throws MalformedBytesException {
        return decode(source, true);
    }

    private static Command decode(ByteSource source, boolean within) throws MalformedBytesException {
        int version = source.u8();
        if (version != VERSION) {
            throw source.wrong("commands of version " + version + ", not " + VERSION);
        }
        int kind = source.u8();
        if (kind == MessageForm.KIND && !within) {
            return MessageForm.read(source);
        }
        CommandForm form = BY_KIND[kind];
        if (form == null || within && kind == LockForms.GUARDED) {
            throw source.wrong("no command has the number " + kind);
        }
        return form.reader().read(source);
    }

    /**
     * Reads the one command that these bytes are.
     *
     * @throws MalformedBytesException if they aren't one
     */
    public static Command decode(byte[] bytes) throws MalformedBytesException {
        var source = new ByteSource(bytes);
        Command command = decode(source, false);
        source.finish();
        return command;
    }
}
