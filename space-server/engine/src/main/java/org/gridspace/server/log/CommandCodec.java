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
 * Encodes and decodes commands for storage in a log. A command consists of the format version, its kind, and its
 * content. A session's request is stored as its wire message ({@link WireRequestFormat}). All other commands use a
 * {@link LoggedCommandFormat} for their kind, as do the requests that were logged below feature level 3.
 * {@code docs/internals/formats/storage-format.md} describes the format.
 *
 * <p>The encoding is canonical: a command always has the same bytes, and they decode to the same command. The meaning
 * of stored bytes never changes. If the content of a kind of command has to change, the new form gets a new kind
 * number. An unknown number is rejected rather than skipped. Stateless and thread-safe.
 */
public final class CommandCodec {
    /** The format version, which is the first byte of each command. */
    public static final int VERSION = 1;

    private static final int MAX_KINDS = 256;
    private static final @Nullable LoggedCommandFormat[] BY_KIND = new LoggedCommandFormat[MAX_KINDS];
    private static final Map<Class<?>, LoggedCommandFormat> BY_TYPE = new HashMap<>();

    static {
        for (List<LoggedCommandFormat> forms : List.of(
                ServiceCommandFormats.ALL,
                EntryCommandFormats.ALL,
                LeaseCommandFormats.ALL,
                TransactionCommandFormats.ALL,
                TwoPhaseCommitFormats.ALL,
                LockCommandFormats.ALL,
                HeapCommandFormats.ALL)) {
            forms.forEach(CommandCodec::register);
        }
    }

    private CommandCodec() {}

    private static void register(LoggedCommandFormat form) {
        LoggedCommandFormat.Writer writer = form.writer();
        if (BY_KIND[form.kind()] != null || writer != null && BY_TYPE.put(writer.type(), form) != null) {
            throw new IllegalStateException("duplicate command format of kind " + form.kind());
        }
        BY_KIND[form.kind()] = form;
    }

    /**
     * Encodes a command.
     *
     * @throws IllegalArgumentException if a value in the command is larger than a client can send
     */
    public static byte[] encode(Command command) {
        if (command instanceof Command.OfSession asked && WireRequestFormat.isFor(asked.request())) {
            return WireRequestFormat.write(asked);
        }
        LoggedCommandFormat form = BY_TYPE.get(LoggedCommandFormat.typeOf(command));
        if (form == null || form.writer() == null) {
            throw new IllegalStateException(
                    "no command format is registered for " + LoggedCommandFormat.typeOf(command));
        }
        var sink = new ByteSink(256);
        sink.u8(VERSION);
        sink.u8(form.kind());
        form.writer().content().accept(command, sink);
        return sink.toByteArray();
    }

    /** Reads a command that is nested in another one. It must not contain a nested command itself. */
    static Command decodeNested(ByteSource source) throws MalformedBytesException {
        return decode(source, true);
    }

    private static Command decode(ByteSource source, boolean nested) throws MalformedBytesException {
        int version = source.u8();
        if (version != VERSION) {
            throw source.malformed("unsupported command format version " + version + "; expected version " + VERSION);
        }
        int kind = source.u8();
        if (kind == WireRequestFormat.KIND && !nested) {
            return WireRequestFormat.read(source);
        }
        LoggedCommandFormat form = BY_KIND[kind];
        if (form == null || nested && kind == LockCommandFormats.GUARDED) {
            throw source.malformed("unknown command kind " + kind);
        }
        Command command = form.reader().read(source);
        if (command instanceof Command.OfSession asked && asked.request().since() >= WireRequestFormat.SINCE) {
            throw source.malformed("this request is valid only as a wire message in the log");
        }
        return command;
    }

    /**
     * Decodes exactly one command.
     *
     * @throws MalformedBytesException if the bytes are not exactly one valid command
     */
    public static Command decode(byte[] bytes) throws MalformedBytesException {
        var source = new ByteSource(bytes);
        Command command = decode(source, false);
        source.finish();
        return command;
    }
}
