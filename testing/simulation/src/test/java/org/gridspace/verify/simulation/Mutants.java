package org.gridspace.verify.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;

/** Faulty logs and replicas, each with one defect that the checker must find. */
final class Mutants {
    private static final long FAR = 1_000_000_000L;

    private Mutants() {}

    /** Returns all mutants by name. */
    static Map<String, DefectInjectionHooks> all() {
        Map<String, DefectInjectionHooks> all = new LinkedHashMap<>();
        all.put("a new leader begins without the last commands that were agreed on", new DefectInjectionHooks() {
            @Override
            public boolean forgetsCommitted() {
                return true;
            }
        });
        all.put("a deposed leader goes on by itself", new DefectInjectionHooks() {
            @Override
            public boolean letsDeposedApply() {
                return true;
            }
        });
        all.put("a command is skipped after a snapshot", new DefectInjectionHooks() {
            @Override
            public boolean skipsAfterSnapshot() {
                return true;
            }
        });
        all.put("an acknowledged write isn't done", replica(LosesWrites::new));
        all.put("a repeated write is done again: no receipts", replica(ForgetsWriteReceipts::new));
        all.put("a repeated take is done again: no receipts", replica(ForgetsTakeReceipts::new));
        all.put("a take leaves the entry where it is", replica(TakesBecomeReads::new));
        all.put("a read is answered from an earlier state", replica(StaleReads::new));
        all.put("what was taken for a dead client doesn't come back", replica(EarlyAcknowledgement::new));
        all.put("an abort is a commit", replica(AbortsCommit::new));
        all.put("a commit forgets the last of its writes", replica(CommitsForget::new));
        all.put("what is written under a transaction is seen at once", replica(WritesOutside::new));
        all.put("what is taken under a transaction is gone at once", replica(TakesOutside::new));
        all.put("leases are a tenth as long", replica(ShortLeases::new));
        all.put("a batch is written in part", replica(PartialBatches::new));
        all.put("a match looks for another key", replica(OtherKeys::new));
        all.put("a client repeats a write under a new number, too", client((request, again) -> {
            return again && request instanceof Request.Write write
                    ? List.of(new Request.Write(FAR + write.sequence(), write.transaction(), write.entry()), write)
                    : List.of(request);
        }));
        all.put("a client doesn't repeat what had no answer", client((request, again) -> {
            return again && request.sequence() > 1 ? List.of() : List.of(request);
        }));
        all.put("a client acknowledges a take before it has the entry", client((request, again) -> {
            return request instanceof Request.Match match && match.kind().takes()
                    ? List.of(match, new Request.Acknowledge(0, 0, new long[] {match.sequence()}))
                    : List.of(request);
        }));
        all.put("a client goes on in a new session as if it were the old one", client((request, again) -> {
            return request instanceof Request.AttachSession attach
                    ? List.of(new Request.OpenSession(attach.sequence(), attach.idHigh() + 1, attach.idLow(), 2_000))
                    : List.of(request);
        }));
        EventMutants.addTo(all);
        ContentsMutants.addTo(all);
        SessionMutants.addTo(all);
        all.putAll(HeapMutants.all());
        return all;
    }

    static DefectInjectionHooks client(BiFunction<Request, Boolean, List<Request>> defect) {
        return new DefectInjectionHooks() {
            @Override
            public boolean mutatesRequests() {
                return true;
            }

            @Override
            public List<Request> mutateRequest(Request request, boolean again) {
                return defect.apply(request, again);
            }
        };
    }

    static DefectInjectionHooks replica(Function<CommandLog.Replica, CommandLog.Replica> defect) {
        return new DefectInjectionHooks() {
            @Override
            public CommandLog.Replica replica(CommandLog.Replica honest) {
                return defect.apply(honest);
            }
        };
    }

    /** Delegates every call to a correct replica. */
    static class Honest implements CommandLog.Replica {
        final CommandLog.Replica honest;

        Honest(CommandLog.Replica honest) {
            this.honest = honest;
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            return honest.apply(command, nowMillis);
        }

        @Override
        public CommandLog.Snapshot image() {
            return honest.image();
        }

        @Override
        public CommandLog.Snapshot shortImage(LongConsumer heads) {
            return honest.shortImage(heads);
        }

        @Override
        public void keepValuesIn(ValueStore values) {
            honest.keepValuesIn(values);
        }

        @Override
        public void restore(InputStream image) throws IOException {
            honest.restore(image);
        }

        @Override
        public void restore(InputStream image, ValueStore values) throws IOException {
            honest.restore(image, values);
        }

        @Override
        public void leads() {
            honest.leads();
        }

        @Override
        public void follows() {
            honest.follows();
        }

        @Override
        public int level() {
            return honest.level();
        }

        @Override
        public void raiseLevel(int level) {
            honest.raiseLevel(level);
        }

        @Override
        public void members(List<CommandLog.Member> members) {
            honest.members(members);
        }
    }

    /**
     * Returns true for about one request in seven. All replicas agree, because the session and sequence number decide.
     */
    static boolean sometimes(Command command) {
        return (command.session() * 31 + origin(command).sequence()) % 7 == 0;
    }

    /** Returns the request in a session's command, or null for any other command. */
    static Request asked(Command command) {
        return command instanceof Command.OfSession numbered ? numbered.request() : null;
    }

    static Command.Origin origin(Command command) {
        return ((Command.OfSession) command).origin();
    }

    private static final class LosesWrites extends Honest {
        LosesWrites(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            return asked(command) instanceof Request.Write write && sometimes(command)
                    ? new CommandOutcome.Written(FAR, Long.MAX_VALUE)
                    : super.apply(command, nowMillis);
        }
    }

    private static final class ForgetsWriteReceipts extends Honest {
        private long next = FAR;

        ForgetsWriteReceipts(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (asked(command) instanceof Request.Write write) {
                var origin = new Command.Origin(command.session(), ++next);
                return super.apply(
                        origin.asks(n -> new Request.Write(n, write.transaction(), write.entry())), nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }

    private static final class ForgetsTakeReceipts extends Honest {
        private long next = FAR;

        ForgetsTakeReceipts(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (asked(command) instanceof Request.Match match && match.kind().takes() && match.timeoutMillis() == 0) {
                var origin = new Command.Origin(command.session(), ++next);
                return super.apply(
                        origin.asks(
                                n -> new Request.Match(n, match.kind(), match.transaction(), match.template(), 0, 0)),
                        nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }

    private static final class TakesBecomeReads extends Honest {
        TakesBecomeReads(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (asked(command) instanceof Request.Match match && match.kind() == MatchKind.TAKE && sometimes(command)) {
                return super.apply(
                        origin(command)
                                .asks(n -> new Request.Match(
                                        n,
                                        MatchKind.READ,
                                        match.transaction(),
                                        match.template(),
                                        match.timeoutMillis(),
                                        0)),
                        nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }

    private static final class StaleReads extends Honest {
        private final Map<String, CommandOutcome> earlier = new HashMap<>();

        StaleReads(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (asked(command) instanceof Request.Match match
                    && match.kind() == MatchKind.READ
                    && match.transaction() == 0
                    && !(outcome instanceof CommandOutcome.Blocked)) {
                String template =
                        Base64.getEncoder().encodeToString(match.template().fields());
                CommandOutcome stale = earlier.put(template, outcome);
                return stale != null && sometimes(command) ? stale : outcome;
            }
            return outcome;
        }
    }

    private static final class EarlyAcknowledgement extends Honest {
        EarlyAcknowledgement(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (asked(command) instanceof Request.Match match && outcome instanceof CommandOutcome.Found) {
                long[] above = {match.sequence()};
                super.apply(new IdempotentCommand.Acknowledge(command.session(), 0, above), nowMillis);
            }
            return outcome;
        }
    }

    private static final class AbortsCommit extends Honest {
        AbortsCommit(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (asked(command) instanceof Request.Abort abort) {
                CommandOutcome outcome = super.apply(
                        origin(command).asks(n -> new Request.Commit(n, abort.transaction(), List.of())), nowMillis);
                return outcome instanceof CommandOutcome.Committed ? new CommandOutcome.Done() : outcome;
            }
            return super.apply(command, nowMillis);
        }
    }

    private static final class CommitsForget extends Honest {
        CommitsForget(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (asked(command) instanceof Request.Commit commit
                    && !commit.lastWrites().isEmpty()) {
                List<NewEntry> fewer =
                        commit.lastWrites().subList(1, commit.lastWrites().size());
                return super.apply(
                        origin(command).asks(n -> new Request.Commit(n, commit.transaction(), fewer)), nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }

    private static final class WritesOutside extends Honest {
        WritesOutside(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            return asked(command) instanceof Request.Write write
                    ? super.apply(origin(command).asks(n -> new Request.Write(n, 0, write.entry())), nowMillis)
                    : super.apply(command, nowMillis);
        }
    }

    private static final class TakesOutside extends Honest {
        TakesOutside(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            return asked(command) instanceof Request.Match match && match.kind().takes()
                    ? super.apply(
                            origin(command)
                                    .asks(n -> new Request.Match(
                                            n, match.kind(), 0, match.template(), match.timeoutMillis(), 0)),
                            nowMillis)
                    : super.apply(command, nowMillis);
        }
    }

    private static final class ShortLeases extends Honest {
        ShortLeases(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (asked(command) instanceof Request.Write write && write.entry().leaseMillis() < Long.MAX_VALUE) {
                NewEntry entry = write.entry();
                var shorter = new NewEntry(entry.typeId(), entry.fields(), 1 + entry.leaseMillis() / 10);
                return super.apply(
                        origin(command).asks(n -> new Request.Write(n, write.transaction(), shorter)), nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }

    private static final class PartialBatches extends Honest {
        PartialBatches(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (asked(command) instanceof Request.WriteBatch batch) {
                List<NewEntry> fewer = new ArrayList<>(batch.entries());
                fewer.remove(0);
                CommandOutcome outcome = super.apply(
                        origin(command).asks(n -> new Request.WriteBatch(n, batch.transaction(), fewer)), nowMillis);
                if (outcome instanceof CommandOutcome.WrittenBatch written) {
                    long[] ids = new long[written.entryIds().length + 1];
                    return new CommandOutcome.WrittenBatch(ids, new long[ids.length]);
                }
                return outcome;
            }
            return super.apply(command, nowMillis);
        }
    }

    private static final class OtherKeys extends Honest {
        OtherKeys(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (asked(command) instanceof Request.Match match && sometimes(command)) {
                byte[] fields = match.template().fields().clone();
                fields[fields.length - 1] ^= 1;
                return super.apply(
                        origin(command)
                                .asks(n -> new Request.Match(
                                        n,
                                        match.kind(),
                                        match.transaction(),
                                        new EncodedTemplate(match.template().typeId(), fields),
                                        match.timeoutMillis(),
                                        0)),
                        nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }
}
