package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.gridspace.server.engine.ReferenceLocks.Lock;
import org.gridspace.server.engine.ReferenceLocks.Party;
import org.gridspace.server.engine.ReferenceLocks.Waiter;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the engine's locks with {@link ReferenceLocks}. Sessions randomly lock, wait, signal, open, close, and write
 * with current or stale fencing tokens. Tokens must strictly increase, and a request with a stale token must change
 * nothing. A failure reports the seed and the last steps.
 */
class EngineLockModelTest {
    private static final long FIRST_SEED = Long.getLong("gridspace.model.seed", 20_260_101L);
    private static final int RUNS = 25;
    private static final int STEPS = 3_000;
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> CONDITIONS = List.of("x", "y");

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void locks_atRandom_areThoseOfTheReference(int block) {
        for (int i = 0; i < RUNS; i++) {
            var run = new Run(FIRST_SEED + block * RUNS + i);
            for (int step = 0; step < STEPS; step++) {
                run.step();
            }
            run.finish();
        }
    }

    static final class Run {
        /** All commands that were applied to the engine. */
        final List<ScopedWorld.Applied> log = new ArrayList<>();

        private final long seed;
        private final Random random;
        private SpaceEngine engine = new SpaceEngine(3);
        private final ReferenceLocks reference = new ReferenceLocks();
        private final Map<Command.Origin, CommandOutcome> completed = new HashMap<>();
        private final List<Request.Guard> granted = new ArrayList<>();
        private final Map<Command.Origin, String> asked = new HashMap<>();
        private final Map<Command.OfSession, CommandOutcome> acquired = new HashMap<>();
        private final Set<String> written = new HashSet<>();
        private final Map<Long, List<String>> underTransaction = new HashMap<>();
        private final ArrayDeque<String> last = new ArrayDeque<>();
        private final int type;
        private long now = 1_000;
        private long highest;
        private long sequence;
        private long nextId;
        private long nextValue;

        Run(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            type = ((CommandOutcome.TypeDefined) apply(new IdempotentCommand.DefineType(EngineScenario.SUB), 0))
                    .typeId();
        }

        void step() {
            now += random.nextInt(40) == 0 ? random.nextInt(1_500) : random.nextInt(30);
            if (reference.parties.size() < 2 || reference.parties.size() < 7 && random.nextInt(30) == 0) {
                open();
                return;
            }
            switch (random.nextInt(15)) {
                case 0, 1, 2 -> acquire();
                case 3, 4 -> release();
                case 5, 6 -> await();
                case 7 -> signal();
                case 8 -> withdraw();
                case 9 -> attachment();
                case 13 -> repeat();
                case 10 -> write();
                case 11 -> writeUnderTransaction();
                case 12 -> commit();
                default -> rare();
            }
        }

        private void rare() {
            switch (random.nextInt(5)) {
                case 0 -> close();
                case 1 -> again();
                default ->
                    reference.parties.keySet().stream().toList().forEach(session -> {
                        if (random.nextInt(4) > 0) {
                            CommandOutcome outcome = apply(new IdempotentCommand.RenewSession(session), session);
                            settled(outcome, done(session));
                        }
                    });
            }
        }

        private CommandOutcome done(long session) {
            return reference.parties.containsKey(session) ? new CommandOutcome.Done() : null;
        }

        /** Applies a command to the engine and advances the reference model's clock. */
        private CommandOutcome apply(Command command, long session) {
            completed.clear();
            reference.ended.clear();
            log.add(new ScopedWorld.Applied(command, now));
            CommandOutcome outcome = engine.apply(command, now, completed::put);
            last.add("@" + now + " " + command + " → " + outcome + " " + completed);
            while (last.size() > 25) {
                last.remove();
            }
            reference.expire(now);
            reference.settle();
            Party party = reference.parties.get(session);
            if (party != null) {
                party.expiresAt = now + party.lease;
            }
            return outcome;
        }

        /**
         * Checks the outcome of a command and of the waits that it completed. {@code expected} is null if the session
         * has ended.
         */
        private void settled(CommandOutcome outcome, CommandOutcome expected) {
            reference.settle();
            if (expected == null) {
                refused(outcome, Refusal.SESSION_ENDED);
            } else {
                check(outcome.equals(expected), "%s, not %s", outcome, expected);
            }
            settled();
        }

        private void refused(CommandOutcome outcome, Refusal reason) {
            check(
                    outcome instanceof CommandOutcome.Refused refused && refused.reason() == reason,
                    "%s, not %s",
                    outcome,
                    reason);
        }

        private void settled() {
            check(completed.keySet().equals(reference.ended.keySet()), "%s, not %s", completed, reference.ended);
            var news = new ArrayList<Long>();
            completed.forEach((origin, outcome) -> {
                long expected = reference.ended.get(origin);
                if (outcome instanceof CommandOutcome.LockGranted grant) {
                    long kind = grant.signalled() ? ReferenceLocks.SIGNALLED : ReferenceLocks.GRANTED;
                    check(expected == kind, "%s granted, not %d", origin, expected);
                    grantedLater(origin, grant.token(), news);
                } else {
                    check(
                            expected == ReferenceLocks.NOTHING && outcome instanceof CommandOutcome.NothingFound
                                    || expected == ReferenceLocks.WITHDRAWN
                                            && outcome instanceof CommandOutcome.Withdrawn
                                    || expected == ReferenceLocks.OVER && outcome instanceof CommandOutcome.Refused,
                            "%s: %s, not %d",
                            origin,
                            outcome,
                            expected);
                }
            });
            news.forEach(token -> highest = Math.max(highest, token));
            if (random.nextInt(50) == 0) {
                SpaceInvariants.check(engine);
            }
            if (random.nextInt(200) == 0) {
                goOnFromAnImage();
            }
        }

        private void goOnFromAnImage() {
            byte[] image = Images.of(engine);
            try {
                engine = Images.restore(image, new FieldHash(random.nextLong()), EngineLimits.DEFAULT);
            } catch (IOException e) {
                throw new UncheckedIOException("seed " + seed, e);
            }
            assertThat(Images.of(engine)).as("seed %d", seed).isEqualTo(image);
        }

        private void grantedLater(Command.Origin origin, long token, List<Long> news) {
            String name = asked.get(origin);
            Lock lock = reference.lock(name);
            check(token > highest && !news.contains(token), "token %d after %d", token, highest);
            news.add(token);
            granted.add(new Request.Guard(name, token));
            if (reference.parties.containsKey(origin.session())) { // unless this command closed it
                check(lock.holder == origin.session(), "%s has %s", origin, name);
                lock.token = token;
            }
        }

        private void open() {
            long id = ++nextId;
            long lease = 500 + random.nextInt(3_000);
            CommandOutcome outcome = apply(new ServiceCommand.OpenSession(new SessionId(id, id), lease), 0);
            var party = new Party(((CommandOutcome.SessionOpened) outcome).session(), lease);
            party.expiresAt = now + lease;
            reference.parties.put(party.number, party);
            settled();
        }

        private Party party() {
            List<Party> all = List.copyOf(reference.parties.values());
            return all.get(random.nextInt(all.size()));
        }

        private Command.Origin origin(long session) {
            return new Command.Origin(session, ++sequence);
        }

        private void acquire() {
            long session = party().number;
            String name = pick(NAMES);
            long timeout = random.nextInt(3) == 0 ? 0 : random.nextBoolean() ? Long.MAX_VALUE : 1 + random.nextInt(800);
            var command = origin(session).asks(n -> new Request.AcquireLock(n, name, timeout));
            asked.put(command.origin(), name);
            CommandOutcome outcome = apply(command, session);
            acquired.put(command, outcome);
            if (!reference.parties.containsKey(session)) {
                settled(outcome, null);
                return;
            }
            Lock lock = reference.lock(name);
            if (lock.holder == 0) {
                lock.holder = session;
                check(outcome instanceof CommandOutcome.LockGranted, "%s, though it is free", outcome);
                settled();
                grantedLater(command.origin(), ((CommandOutcome.LockGranted) outcome).token(), new ArrayList<>());
                highest = lock.token;
            } else if (timeout == 0) {
                settled(outcome, new CommandOutcome.NothingFound());
            } else {
                long deadline = timeout == Long.MAX_VALUE ? timeout : now + timeout;
                reference.wait(lock, waiter(reference.parties.get(session), command.origin(), null, deadline));
                settled(outcome, new CommandOutcome.Blocked());
            }
        }

        /** Returns the guard of a recent lock acquisition, so that its token is usually still valid. */
        private Request.Guard guard() {
            if (granted.isEmpty()) {
                return new Request.Guard("a", 1);
            }
            int back = random.nextInt(random.nextInt(4) == 0 ? granted.size() : Math.min(4, granted.size()));
            return granted.get(granted.size() - 1 - back);
        }

        private long holderOf(Request.Guard guard) {
            Lock lock = reference.lock(guard.lock());
            return lock.holder != 0 && lock.token == guard.token() ? lock.holder : 0;
        }

        private long holderOrAnybody(Request.Guard guard) {
            long holder = holderOf(guard);
            return holder == 0 || random.nextInt(8) == 0 ? party().number : holder;
        }

        private void release() {
            Request.Guard guard = guard();
            long session = holderOrAnybody(guard);
            CommandOutcome outcome =
                    apply(origin(session).asks(n -> new Request.ReleaseLock(n, guard.lock(), guard.token())), session);
            if (!reference.parties.containsKey(session)) {
                settled(outcome, null);
            } else if (holderOf(guard) != session) {
                refused(outcome, Refusal.LOCK_LOST);
                settled();
            } else {
                reference.release(reference.lock(guard.lock()));
                settled(outcome, new CommandOutcome.Done());
            }
        }

        private void await() {
            Request.Guard guard = guard();
            long session = holderOrAnybody(guard);
            long timeout = random.nextBoolean() ? Long.MAX_VALUE : 1 + random.nextInt(600);
            String condition = pick(CONDITIONS);
            Command.Origin origin = origin(session);
            asked.put(origin, guard.lock());
            CommandOutcome outcome = apply(
                    origin.asks(n -> new Request.AwaitSignal(n, guard.lock(), guard.token(), condition, timeout)),
                    session);
            if (!reference.parties.containsKey(session)) {
                settled(outcome, null);
            } else if (holderOf(guard) != session) {
                refused(outcome, Refusal.LOCK_LOST);
                settled();
            } else {
                Lock lock = reference.lock(guard.lock());
                long deadline = timeout == Long.MAX_VALUE ? timeout : now + timeout;
                reference.wait(lock, waiter(reference.parties.get(session), origin, condition, deadline));
                reference.release(lock);
                settled(outcome, new CommandOutcome.Blocked());
            }
        }

        private void signal() {
            Request.Guard guard = guard();
            long session = holderOrAnybody(guard);
            boolean all = random.nextBoolean();
            String condition = pick(CONDITIONS);
            CommandOutcome outcome = apply(
                    origin(session).asks(n -> new Request.Signal(n, guard.lock(), guard.token(), condition, all)),
                    session);
            if (!reference.parties.containsKey(session)) {
                settled(outcome, null);
            } else if (holderOf(guard) != session) {
                refused(outcome, Refusal.LOCK_LOST);
                settled();
            } else {
                Lock lock = reference.lock(guard.lock());
                boolean more = true;
                while (more) {
                    more = reference.signal(lock, condition) && all;
                }
                settled(outcome, new CommandOutcome.Done());
            }
        }

        private void withdraw() {
            Lock lock = reference.lock(pick(NAMES));
            if (lock.waiters.isEmpty()) {
                return;
            }
            Waiter waiter = lock.waiters.get(random.nextInt(lock.waiters.size()));
            long session = waiter.origin.session();
            CommandOutcome outcome =
                    apply(origin(session).asks(n -> new Request.Withdraw(n, waiter.origin.sequence())), session);
            if (!reference.parties.containsKey(session)) {
                settled(outcome, null);
                return;
            }
            if (lock.waiters.contains(waiter) && waiter.condition == null) {
                lock.waiters.remove(waiter);
                reference.ended.put(waiter.origin, ReferenceLocks.WITHDRAWN);
            } else if (lock.waiters.contains(waiter) && !waiter.inLine) {
                reference.toLine(lock, waiter, false);
            }
            settled(outcome, new CommandOutcome.Done());
        }

        private static Waiter waiter(Party party, Command.Origin origin, String condition, long deadline) {
            return new Waiter(origin, party.attachment, condition, deadline);
        }

        /** Simulates a reconnected client that repeats some or all of its blocked requests. */
        private void repeat() {
            Party party = party();
            for (Lock lock : reference.locks.values()) {
                for (Waiter waiter : List.copyOf(lock.waiters)) {
                    if (waiter.origin.session() == party.number
                            && lock.waiters.contains(waiter)
                            && random.nextInt(5) > 0) {
                        repeat(party, waiter);
                    }
                }
            }
        }

        private void repeat(Party party, Waiter waiter) {
            CommandOutcome outcome = apply(
                    waiter.origin.asks(n -> new Request.AcquireLock(n, asked.get(waiter.origin), Long.MAX_VALUE)),
                    party.number);
            if (!reference.parties.containsKey(party.number)) {
                settled(outcome, null);
            } else if (isWaiting(waiter)) {
                waiter.attachment = party.attached ? party.attachment : waiter.attachment;
                settled(outcome, new CommandOutcome.Blocked());
            } else {
                settled(); // the wait had just ended
            }
        }

        private boolean isWaiting(Waiter waiter) {
            return reference.lock(asked.get(waiter.origin)).waiters.contains(waiter);
        }

        private void attachment() {
            Party party = party();
            SessionId id = engine.state().sessions().get(party.number).id();
            boolean attach = !party.attached || random.nextInt(4) == 0;
            CommandOutcome outcome = attach
                    ? apply(new ServiceCommand.AttachSession(id, 0), party.number)
                    : apply(new IdempotentCommand.DetachSession(party.number, party.attachment), 0);
            if (!reference.parties.containsKey(party.number)) {
                settled(outcome, null);
                return;
            }
            party.attached = attach;
            party.attachment += attach ? 1 : 0;
            settled(
                    outcome,
                    attach
                            ? new CommandOutcome.SessionOpened(party.number, party.attachment, party.lease)
                            : new CommandOutcome.Done());
        }

        private void write() {
            Request.Guard guard = guard();
            long session = party().number;
            String value = "v" + ++nextValue;
            var write = origin(session)
                    .asks(n -> new Request.Write(n, 0, EngineScenario.entry(Long.MAX_VALUE, type, value, "", "")));
            CommandOutcome outcome = apply(Asked.guarded(List.of(guard), write), session);
            if (!reference.parties.containsKey(session)) {
                settled(outcome, null);
                return;
            }
            if (holderOf(guard) == 0) {
                refused(outcome, Refusal.LOCK_LOST);
            } else {
                check(outcome instanceof CommandOutcome.Written, "%s", outcome);
                written.add(value);
            }
            settled();
        }

        private void writeUnderTransaction() {
            Request.Guard guard = guard();
            long session = party().number;
            CommandOutcome begun = apply(origin(session).asks(n -> new Request.Begin(n, 0, Long.MAX_VALUE)), session);
            if (!reference.parties.containsKey(session)) {
                settled(begun, null);
                return;
            }
            settled();
            long transaction = ((CommandOutcome.Begun) begun).transaction();
            reference.transactions.put(transaction, new HashSet<>());
            reference.ownerOf.put(transaction, session);
            String value = "v" + ++nextValue;
            var write = origin(session)
                    .asks(n -> new Request.Write(
                            n, transaction, EngineScenario.entry(Long.MAX_VALUE, type, value, "", "")));
            CommandOutcome outcome = apply(Asked.guarded(List.of(guard), write), session);
            underTransaction.put(transaction, new ArrayList<>());
            if (holderOf(guard) == 0) {
                refused(outcome, Refusal.LOCK_LOST);
            } else {
                check(outcome instanceof CommandOutcome.Written, "%s", outcome);
                reference.guard(transaction, guard.token());
                underTransaction.get(transaction).add(value);
            }
            settled();
        }

        private void commit() {
            if (underTransaction.isEmpty()) {
                return;
            }
            long transaction = pick(List.copyOf(underTransaction.keySet()));
            long session = reference.ownerOf.get(transaction);
            List<String> values = underTransaction.remove(transaction);
            CommandOutcome outcome =
                    apply(origin(session).asks(n -> new Request.Commit(n, transaction, List.of())), session);
            if (!reference.parties.containsKey(session)) {
                settled(outcome, null);
                return;
            }
            if (reference.transactions.remove(transaction) == null) {
                refused(outcome, Refusal.UNKNOWN_TRANSACTION);
            } else {
                check(outcome instanceof CommandOutcome.Committed, "%s", outcome);
                written.addAll(values);
            }
            settled();
        }

        private void close() {
            Party party = party();
            CommandOutcome outcome = apply(new IdempotentCommand.CloseSession(party.number), 0);
            if (!reference.parties.containsKey(party.number)) {
                settled(outcome, null);
                return;
            }
            reference.end(party.number);
            settled(outcome, new CommandOutcome.Done());
        }

        /** Checks that a repeated request returns the same token as before. */
        private void again() {
            acquired.entrySet().stream()
                    .filter(entry -> entry.getValue() instanceof CommandOutcome.LockGranted
                            && reference.parties.containsKey(
                                    entry.getKey().origin().session()))
                    .findAny()
                    .ifPresent(entry -> {
                        long session = entry.getKey().origin().session();
                        CommandOutcome outcome = apply(entry.getKey(), session);
                        settled(outcome, reference.parties.containsKey(session) ? entry.getValue() : null);
                    });
        }

        /**
         * Closes all sessions, then checks that no locks remain and that all entries were written with valid tokens.
         */
        void finish() {
            for (long session : List.copyOf(reference.parties.keySet())) {
                CommandOutcome outcome = apply(new IdempotentCommand.CloseSession(session), 0);
                if (reference.parties.containsKey(session)) {
                    reference.end(session);
                    settled(outcome, new CommandOutcome.Done());
                } else {
                    settled(outcome, null);
                }
            }
            assertThat(engine.state().locks().common().all())
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(engine.state().locks().waitCount()).as("seed %d", seed).isZero();
            assertThat(engine.state()
                            .store()
                            .visible()
                            .count(engine.state().types().node(type)))
                    .as("seed %d", seed)
                    .isEqualTo(written.size());
            assertThat(engine.state().store().table().size())
                    .as("seed %d", seed)
                    .isEqualTo(written.size());
            SpaceInvariants.check(engine);
        }

        private <T> T pick(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private void check(boolean holds, String format, Object... arguments) {
            if (!holds) {
                throw new AssertionError(
                        "seed " + seed + ": " + String.format(format, arguments) + "\n" + String.join("\n", last));
            }
        }
    }
}
