package org.gridspace.server.log;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.Request;

/** Reads lock requests, and requests that are guarded by locks, in the log formats of feature levels 1 and 2. */
final class LockCommandFormats {
    /** The command kind of guarded requests, which cannot be nested. */
    static final int GUARDED = 84;

    private static final int MAX_NAME_CHARS = RequestLimits.LOCK_NAME;
    private static final int MIN_GUARD_BYTES = 2;

    static final List<LoggedCommandFormat> ALL = List.of(
            LoggedCommandFormat.ofOldRequest(
                    80, (sequence, source) -> new Request.AcquireLock(sequence, name(source), source.number())),
            LoggedCommandFormat.ofOldRequest(
                    81, (sequence, source) -> new Request.ReleaseLock(sequence, name(source), source.number())),
            LoggedCommandFormat.ofOldRequest(
                    82,
                    (sequence, source) -> new Request.AwaitSignal(
                            sequence, name(source), source.number(), name(source), source.number())),
            LoggedCommandFormat.ofOldRequest(
                    83,
                    (sequence, source) ->
                            new Request.Signal(sequence, name(source), source.number(), name(source), source.flag())),
            new LoggedCommandFormat(GUARDED, LockCommandFormats::guarded, null));

    private LockCommandFormats() {}

    private static String name(ByteSource source) throws MalformedBytesException {
        return source.string(MAX_NAME_CHARS, "lock");
    }

    private static Command guarded(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_GUARD_BYTES, "guards");
        List<Request.Guard> guards = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            guards.add(new Request.Guard(name(source), source.number()));
        }
        if (CommandCodec.decodeNested(source) instanceof Command.OfSession within) {
            return new Command.OfSession(within.session(), new Request.Guarded(guards, within.request()));
        }
        throw source.malformed("a guarded command does not contain a session's request");
    }
}
