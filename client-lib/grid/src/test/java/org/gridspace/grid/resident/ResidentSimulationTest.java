package org.gridspace.grid.resident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.failure.GridException;
import org.gridspace.failure.ResidentLost;
import org.gridspace.testkit.RandomizedTestRuns;
import org.gridspace.travel.ResidentStep.Kind;
import org.junit.jupiter.api.Test;

/** Runs a {@link ResidentState} against simulated processes with seeded faults, and compares it with a plain object. */
class ResidentSimulationTest {
    private static final long MAX_HISTORY = 20;
    private static final int CALLS = 200;

    private enum Program {
        STEADY,
        /** Only reads, of which some change the value. */
        DRAWING,
        /** Only reads, of which some give another result in each copy, but change nothing. */
        SAMPLING,
        UNSAVABLE,
        /** Some updates give another result in each copy. */
        ERRATIC,
        /** Some updates have effects outside the resident. */
        EFFECTFUL
    }

    @Test
    void calls_underFaults_giveTheResultsOfAPlainObjectOrAreLost() {
        for (Program program : Program.values()) {
            int lost = 0;
            for (int seed = 0; seed < RandomizedTestRuns.runs(1_000); seed++) {
                lost += new Run(program, seed).isLost() ? 1 : 0;
            }
            assertThat(lost > 0).as("%s loses residents", program).isEqualTo(program.compareTo(Program.UNSAVABLE) >= 0);
        }
    }

    @Test
    void call_thatIsAbortedOrLate_endsTheResidentOnlyIfItIsAnUpdate() {
        for (Kind kind : List.of(Kind.READ, Kind.UPDATE)) {
            for (boolean isLate : List.of(false, true)) {
                var state = new ResidentState<>("resident", new Call(Kind.SAVE, 0), () -> 0, () -> MAX_HISTORY);
                var skipped = new Call(kind, 0);
                var later = new Call(Kind.READ, 0);
                List.of(new Call(Kind.CREATE, 0), skipped, later).forEach(state::add);
                state.onFinished("created", 0, 0);

                skipped.isLate = isLate;
                state.next(1);
                if (!isLate) {
                    state.onAborted("the worker has refused it");
                }

                assertThat(later.isLost).as("%s, late: %s", kind, isLate).isEqualTo(kind == Kind.UPDATE);
            }
        }
    }

    /** Returns a resident that has had its factory and an update that uses a library, in a confined process. */
    private static ResidentState<Call> updatedByLibrary() {
        var state = new ResidentState<>("resident", new Call(Kind.SAVE, 0), () -> 0, () -> MAX_HISTORY);
        state.add(new Call(Kind.CREATE, 0));
        state.onFinished("created", 0, 0);
        updateByLibrary(state);
        return state;
    }

    private static void updateByLibrary(ResidentState<Call> state) {
        var update = new Call(Kind.UPDATE, 0);
        update.usesLibrary = true;
        state.add(update);
        state.onFinished("updated", 0, 0);
    }

    @Test
    void libraryCall_ofAConfinedProcess_isReplayedOutsideOneOnlyOnce() {
        ResidentState<Call> state = updatedByLibrary();
        state.onCopyLost(null);
        state.onUnconfined();
        state.onFinished("created", 0, 0);
        assertThat(state.isRecoverable()).isTrue();

        state.onFinished("updated", 0, 0);

        assertThat(state.isRecoverable()).isFalse();
    }

    @Test
    void value_thatCannotBeRecovered_isSavedWhileItIsIdle() {
        ResidentState<Call> state = updatedByLibrary();
        state.onUnconfined();
        state.onSaved(new Call(Kind.RESTORE, 0), true, 1_000);
        updateByLibrary(state);
        state.onTimePassed(9_999);
        assertThat(state.next(1)).isEmpty();

        state.onTimePassed(1);

        assertThat(state.next(1)).map(Call::kind).containsExactly(Kind.SAVE);
    }

    private static final class Call implements ResidentState.Call {
        final Kind kind;
        final long operand;
        boolean isSpecial;
        boolean draws;
        boolean isChecked;
        boolean hasEffect;
        boolean usesLibrary;
        boolean isCancelled;
        boolean isLate;
        boolean isDone;
        boolean isLost;
        int runs;
        int releases;

        Call(Kind kind, long operand) {
            this.kind = kind;
            this.operand = operand;
        }

        @Override
        public Kind kind() {
            return kind;
        }

        @Override
        public long bytes() {
            return 1;
        }

        @Override
        public boolean isRepeatable(boolean isConfined) {
            return !hasEffect && (isConfined || !usesLibrary);
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }

        @Override
        public boolean isAbandoned() {
            return isCancelled || isLate;
        }

        @Override
        public void fail(GridException why) {
            assertThat(why).isInstanceOf(ResidentLost.class);
            isLost = true;
        }

        @Override
        public void release() {
            releases++;
        }
    }

    private static final class Copy {
        long value;
        long steps;
        long beforeReads;
        long reads;
    }

    private record Result(long value, long harmlessReads) {}

    private record Entry(long copy, long index, List<Call> calls, int uncheckedReads) {}

    private static final class Run {
        private final Program program;
        private final String label;
        private final Random random;
        private final ResidentState<Call> state;
        private final Map<Long, Copy> copies = new HashMap<>();
        private final List<Call> all = new ArrayList<>();
        private final List<Entry> abandoned = new ArrayList<>();

        /** The oracle, which gets each call once, when the master learns that it has finished. */
        private long plain;

        private int faultsInARow;

        Run(Program program, int seed) {
            this.program = program;
            this.label = program + ", seed " + seed;
            this.random = new Random(seed);
            this.state = new ResidentState<>(
                    "resident", new Call(Kind.SAVE, 0), new AtomicLong()::incrementAndGet, () -> MAX_HISTORY);
        }

        boolean isLost() {
            submit(Kind.CREATE);
            for (int submitted = 0; submitted < CALLS; exchange()) {
                for (int more = random.nextInt(4); more > 0; more--, submitted++) {
                    submit(onlyReads() || random.nextInt(3) == 0 ? Kind.READ : Kind.UPDATE);
                }
                Call any = all.get(random.nextInt(all.size()));
                any.isCancelled |= !any.isDone && any.kind != Kind.CREATE && any.kind != Kind.RESTORE;
                assertThat(all.stream()
                                .filter(call -> call.isDone && call.releases == 0)
                                .count())
                        .as(label)
                        .isLessThan(2 * MAX_HISTORY);
            }
            state.close();
            for (int left = 100_000; !state.isOver(); left--) {
                assertThat(left).as(label).isPositive();
                exchange();
            }
            assertThat(all)
                    .as(label)
                    .allMatch(call -> call.releases == 1)
                    .allMatch(call -> call.isDone || call.isLost || call.isCancelled)
                    .noneMatch(call -> call.hasEffect && call.runs > 1);
            return all.stream().anyMatch(call -> call.isLost);
        }

        private boolean onlyReads() {
            return program == Program.DRAWING || program == Program.SAMPLING;
        }

        private void submit(Kind kind) {
            var call = new Call(kind, random.nextLong());
            boolean isRare = kind == (onlyReads() ? Kind.READ : Kind.UPDATE) && random.nextInt(30) == 0;
            call.isSpecial = isRare && (program == Program.ERRATIC || program == Program.SAMPLING);
            call.draws = isRare && program == Program.DRAWING;
            call.hasEffect = isRare && program == Program.EFFECTFUL;
            all.add(call);
            state.add(call);
        }

        private void exchange() {
            if (!abandoned.isEmpty() && random.nextInt(3) == 0) { // an entry that the master has given up still runs
                run(abandoned.remove(random.nextInt(abandoned.size())));
            }
            List<Call> calls = state.next(1 + random.nextInt(8));
            var entry = new Entry(state.copy(), state.steps(), calls, state.uncheckedReads());
            calls.forEach(call -> call.isChecked = state.needsCheck(call) || random.nextInt(30) == 0);
            assertThat(calls).as(label).allMatch(call -> call.releases == 0);
            switch (faultsInARow > 1 ? -1 : random.nextInt(30)) {
                case 0 -> abandoned.add(entry); // an outage
                case 1 -> run(entry); // a lost reply
                case 2 -> copies.clear(); // a process that ends between two calls
                case 3 -> { // a worker that is cut off
                    abandoned.add(entry);
                    state.onCopyLost(null);
                }
                default -> deliver(entry, run(entry));
            }
        }

        /** Runs the first steps of an entry, and returns their results, or null if the process lacks the copy. */
        private List<Result> run(Entry entry) {
            if (entry.index == 0) {
                copies.putIfAbsent(entry.copy, new Copy());
            }
            Copy copy = copies.get(entry.copy);
            List<Result> results = new ArrayList<>();
            if (!entry.calls.isEmpty() && (copy == null || copy.steps != entry.index)) {
                return null;
            }
            for (Call call : entry.calls) {
                call.runs++;
                copy.steps++;
                results.add(run(call, copy, entry.uncheckedReads));
                if (random.nextInt(5) == 0) {
                    break;
                }
            }
            return results;
        }

        private Result run(Call call, Copy copy, int uncheckedReads) {
            long noise = call.isSpecial ? random.nextInt() : 0;
            copy.value = apply(call, copy.value) + (call.kind == Kind.UPDATE ? noise : 0);
            copy.reads += call.kind == Kind.READ ? 1 : 0;
            long harmlessReads = copy.value == copy.beforeReads ? copy.reads : 0;
            if (call.kind == Kind.READ) {
                return new Result(copy.value + noise, call.isChecked ? harmlessReads : 0);
            } else if (call.kind == Kind.SAVE && uncheckedReads > 0 && harmlessReads >= uncheckedReads) {
                return new Result(0, harmlessReads);
            }
            copy.beforeReads = copy.value;
            copy.reads = 0;
            return new Result(copy.value, 0);
        }

        private static long apply(Call call, long value) {
            return switch (call.kind) {
                case CREATE, RESTORE -> call.operand;
                case UPDATE -> 31 * value + call.operand;
                case READ -> call.draws ? value + 1 : value;
                case SAVE, DISCARD -> value;
            };
        }

        private void deliver(Entry entry, List<Result> results) {
            if (results == null) {
                faultsInARow++;
                state.onCopyLost("missing");
                return;
            }
            for (int i = 0; i < results.size() && !state.isOver(); i++) {
                Call call = entry.calls.get(i);
                long result = results.get(i).value;
                long harmlessReads = results.get(i).harmlessReads;
                if (call.kind == Kind.SAVE && (harmlessReads > 0 || program == Program.UNSAVABLE)) {
                    state.onNotSaved(harmlessReads);
                } else if (call.kind == Kind.SAVE) {
                    assertThat(program).as(label).isNotEqualTo(Program.SAMPLING);
                    var restore = new Call(Kind.RESTORE, result);
                    restore.isDone = true;
                    all.add(restore);
                    state.onSaved(restore, true, random.nextInt(1_000));
                } else {
                    if (!state.isReplaying()) {
                        plain = call.isSpecial && call.kind == Kind.UPDATE ? result : apply(call, plain);
                        assertThat(call.isSpecial || result == plain).as(label).isTrue();
                        assertThat(call.isDone).as(label).isFalse();
                        call.isDone = true;
                        faultsInARow = 0;
                    }
                    state.onFinished(result + ".", harmlessReads, random.nextInt(8_000));
                }
            }
        }
    }
}
