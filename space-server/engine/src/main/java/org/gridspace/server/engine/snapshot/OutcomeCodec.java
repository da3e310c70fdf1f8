package org.gridspace.server.engine.snapshot;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.TransactionState;

/**
 * Encodes and decodes receipts in snapshots. A receipt is the outcome of a request, which a session stores until the
 * client acknowledges it.
 */
final class OutcomeCodec {
    private static final int FOUND = 1;
    private static final int FOUND_BATCH = 2;
    private static final int WRITTEN = 3;
    private static final int WRITTEN_BATCH = 4;
    private static final int COMMITTED = 5;
    private static final int BEGUN = 6;
    private static final int SETTLED = 7;
    private static final int REGISTERED = 8;
    private static final int PAGE = 9;
    private static final int DONE = 10;
    private static final int LOCK_GRANTED = 11;
    private static final int NOTHING_FOUND = 12;
    private static final int WITHDRAWN = 13;
    private static final int INHERITED = 14;
    private static final int ATTEMPTED = 15;
    private static final int ATTEMPTED_WITH_REASONS = 16;

    private static final int MIN_ENTRY_BYTES = 3;

    private OutcomeCodec() {}

    static void write(CommandOutcome.Retained outcome, FoundEntryCodec codec, ByteSink sink) {
        outcome.accept(new Writer(codec, sink));
    }

    /** Writes the type code of an outcome, followed by its fields. */
    private record Writer(FoundEntryCodec codec, ByteSink sink) implements CommandOutcome.Visitor<ByteSink> {
        @Override
        public ByteSink found(CommandOutcome.Found outcome) {
            sink.u8(FOUND);
            codec.write(outcome.entry(), sink);
            sink.number(outcome.transaction());
            return sink;
        }

        @Override
        public ByteSink foundBatch(CommandOutcome.FoundBatch outcome) {
            sink.u8(FOUND_BATCH);
            entries(outcome.entries(), codec, sink);
            return sink;
        }

        /** Only claims have receipts, and their entries have reasons only from feature level 7. */
        @Override
        public ByteSink attempted(CommandOutcome.Attempted outcome) {
            boolean hasReasons =
                    outcome.entries().stream().anyMatch(each -> !each.reason().isEmpty());
            sink.u8(hasReasons ? ATTEMPTED_WITH_REASONS : ATTEMPTED);
            sink.number(outcome.entries().size());
            for (AttemptedEntry each : outcome.entries()) {
                codec.write(each.entry(), sink);
                sink.number(each.transaction());
                sink.number(each.failedAttempts());
                if (hasReasons) {
                    sink.string(each.reason(), RequestLimits.REASON_CHARS);
                }
            }
            return sink;
        }

        @Override
        public ByteSink written(CommandOutcome.Written outcome) {
            sink.u8(WRITTEN);
            sink.number(outcome.entryId());
            StoredValueCodec.time(outcome.expiresAtMillis(), sink);
            return sink;
        }

        @Override
        public ByteSink writtenBatch(CommandOutcome.WrittenBatch outcome) {
            sink.u8(WRITTEN_BATCH);
            sink.numbers(outcome.entryIds());
            for (long expiry : outcome.expiresAtMillis()) {
                StoredValueCodec.time(expiry, sink);
            }
            return sink;
        }

        @Override
        public ByteSink committed(CommandOutcome.Committed outcome) {
            sink.u8(COMMITTED);
            sink.numbers(outcome.entryIds());
            return sink;
        }

        @Override
        public ByteSink begun(CommandOutcome.Begun outcome) {
            sink.u8(BEGUN);
            sink.number(outcome.transaction());
            StoredValueCodec.time(outcome.expiresAtMillis(), sink);
            return sink;
        }

        @Override
        public ByteSink settled(CommandOutcome.Settled outcome) {
            sink.u8(SETTLED);
            sink.constant(outcome.state());
            sink.flag(outcome.complete());
            return sink;
        }

        @Override
        public ByteSink registered(CommandOutcome.Registered outcome) {
            sink.u8(REGISTERED);
            sink.number(outcome.registration());
            sink.number(outcome.sequenceNumber());
            StoredValueCodec.time(outcome.expiresAtMillis(), sink);
            return sink;
        }

        @Override
        public ByteSink inherited(CommandOutcome.Inherited outcome) {
            sink.u8(INHERITED);
            sink.numbers(outcome.registrations());
            return sink;
        }

        @Override
        public ByteSink contentsPage(CommandOutcome.ContentsPage outcome) {
            sink.u8(PAGE);
            sink.number(outcome.contents());
            StoredValueCodec.time(outcome.expiresAtMillis(), sink);
            sink.flag(outcome.last());
            entries(outcome.entries(), codec, sink);
            return sink;
        }

        @Override
        public ByteSink done(CommandOutcome.Done outcome) {
            sink.u8(DONE);
            return sink;
        }

        @Override
        public ByteSink lockGranted(CommandOutcome.LockGranted outcome) {
            sink.u8(LOCK_GRANTED);
            sink.number(outcome.token());
            sink.flag(outcome.signalled());
            return sink;
        }

        @Override
        public ByteSink nothingFound(CommandOutcome.NothingFound outcome) {
            sink.u8(NOTHING_FOUND);
            return sink;
        }

        @Override
        public ByteSink withdrawn(CommandOutcome.Withdrawn outcome) {
            sink.u8(WITHDRAWN);
            return sink;
        }
    }

    static CommandOutcome.Retained read(ByteSource source, FoundEntryCodec codec) throws MalformedBytesException {
        int kind = source.u8();
        return switch (kind) {
            case FOUND -> new CommandOutcome.Found(codec.read(source), source.number());
            case FOUND_BATCH -> new CommandOutcome.FoundBatch(entries(source, codec));
            case ATTEMPTED, ATTEMPTED_WITH_REASONS -> {
                var claimed = new ArrayList<AttemptedEntry>();
                for (int left = source.count(MIN_ENTRY_BYTES, "entries"); left > 0; left--) {
                    claimed.add(new AttemptedEntry(
                            codec.read(source),
                            source.number(),
                            source.int32("attempts"),
                            kind == ATTEMPTED ? "" : source.string(RequestLimits.REASON_CHARS, "reason")));
                }
                yield new CommandOutcome.Attempted(List.copyOf(claimed));
            }
            case WRITTEN -> new CommandOutcome.Written(source.number(), StoredValueCodec.time(source));
            case WRITTEN_BATCH -> {
                long[] ids = source.numbers("entries");
                long[] expiries = new long[ids.length];
                for (int i = 0; i < ids.length; i++) {
                    expiries[i] = StoredValueCodec.time(source);
                }
                yield new CommandOutcome.WrittenBatch(ids, expiries);
            }
            case COMMITTED -> new CommandOutcome.Committed(source.numbers("entries"));
            case BEGUN -> new CommandOutcome.Begun(source.number(), StoredValueCodec.time(source));
            case SETTLED -> new CommandOutcome.Settled(source.constant(TransactionState.values()), source.flag());
            case LOCK_GRANTED -> new CommandOutcome.LockGranted(source.number(), source.flag());
            case REGISTERED ->
                new CommandOutcome.Registered(source.number(), source.number(), StoredValueCodec.time(source));
            case INHERITED -> new CommandOutcome.Inherited(source.numbers("registrations"));
            case PAGE ->
                new CommandOutcome.ContentsPage(
                        source.number(), StoredValueCodec.time(source), source.flag(), entries(source, codec));
            case DONE -> new CommandOutcome.Done();
            case NOTHING_FOUND -> new CommandOutcome.NothingFound();
            case WITHDRAWN -> new CommandOutcome.Withdrawn();
            default -> throw source.malformed("unknown outcome type " + kind);
        };
    }

    private static void entries(List<FoundEntry> entries, FoundEntryCodec codec, ByteSink sink) {
        sink.number(entries.size());
        entries.forEach(entry -> codec.write(entry, sink));
    }

    private static List<FoundEntry> entries(ByteSource source, FoundEntryCodec codec) throws MalformedBytesException {
        int count = source.count(MIN_ENTRY_BYTES, "entries");
        var entries = new ArrayList<FoundEntry>(count);
        for (int i = 0; i < count; i++) {
            entries.add(codec.read(source));
        }
        return List.copyOf(entries);
    }
}
