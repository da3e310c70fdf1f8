package org.gridspace.grid.resident;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.gridspace.failure.GridException;
import org.gridspace.failure.ResidentLost;
import org.gridspace.travel.ResidentStep.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The master's state machine for one resident. It holds the calls that wait, and the history from which a lost copy of the
 * value is rebuilt: the factory or a saved state, and all calls since then. Reads leave the history when a check has shown
 * that the value is still the one that it starts with.
 *
 * <p>The owner sends the steps that {@link #next} returns, and reports the outcome of each in order. It may stop at any
 * step and ask again, because a copy refuses a step that it has had. Not thread-safe.
 */
public final class ResidentState<C extends ResidentState.Call> {
    /** The work after which the value is saved, which is also about the time that a replay takes. */
    static final long SAVE_AFTER_MILLIS = 60_000;

    /** The number of copies in a row that may be lost before a call finishes, while their workers stay. */
    static final int MAX_FAULTS = 8;

    private static final String HAS_EFFECTS =
            "code that can use the space, write files or connect would have to run again";
    private static final int WORK_PER_SAVE = 10;
    private static final int MAX_SAVE_FAILURES = 3;

    private final String name;
    private final C save;
    private final LongSupplier copyIds;
    private final LongSupplier maxHistoryBytes;
    private final Deque<C> waiting = new ArrayDeque<>();
    private final List<Finished<C>> history = new ArrayList<>();

    private long copy;
    private long steps;
    /** The number of calls in the history that the current copy has had. */
    private int replayed;

    /** Whether no copy has been in a process that may change files or connect. */
    private boolean isConfined = true;

    private boolean isUntrusted;
    /** Whether the history has an update. */
    private boolean isUpdated;
    /** Whether a replayed read has given another result, which is harmless only if no read has changed the value. */
    private boolean hasDiffered;

    private boolean isSaving;
    /** An update that must not run twice, and that may have started. */
    private @Nullable C unrepeatable;
    /** The reason why the history cannot rebuild the value. */
    private @Nullable String obstacle;

    private long historyBytes;
    private long unsavedMillis;
    private long saveMillis;
    private int saveFailures;
    private int faults;
    private int recoveries;
    private boolean isClosed;
    private @Nullable Consumer<C> rejection;

    /** A factory, a call of the program, or a request to save or restore the value. */
    public interface Call {
        Kind kind();

        /** Returns the memory and storage that keeping the call takes. */
        long bytes();

        /**
         * Returns false if running the call again could repeat an effect outside the resident.
         *
         * @param isConfined whether the call runs where it can neither change files nor connect
         */
        boolean isRepeatable(boolean isConfined);

        /** Returns whether the program has cancelled the call. */
        boolean isCancelled();

        /** Returns whether the program no longer waits for the result, as after a cancellation or a deadline. */
        boolean isAbandoned();

        void fail(GridException why);

        /** Frees the call's values, because it will not be sent again. Called once. */
        void release();
    }

    /** @param outcome describes the result as far as the program has seen it; that of a replay must start with it */
    private record Finished<C>(C call, String outcome) {}

    /**
     * Creates the state of a resident whose first call will be its factory.
     *
     * @param save the call that saves the value; it is never released
     * @param copyIds returns a new ID each time
     */
    public ResidentState(String name, C save, LongSupplier copyIds, LongSupplier maxHistoryBytes) {
        this.name = name;
        this.save = save;
        this.copyIds = copyIds;
        this.maxHistoryBytes = maxHistoryBytes;
        this.copy = copyIds.getAsLong();
    }

    public void add(C call) {
        waiting.add(call);
        if (rejection != null) {
            end(rejection);
        }
    }

    /** Records that the current copy goes to a process that may change files or connect. */
    public void onUnconfined() {
        isConfined = false;
    }

    /** Records that time has passed. An idle value that could not be recovered is saved as soon as a busy one would be. */
    public void onTimePassed(long millis) {
        unsavedMillis += obstacle != null && waiting.isEmpty() ? millis : 0;
    }

    /** Ends the resident once its waiting calls have finished. */
    public void close() {
        isClosed = true;
    }

    /** Returns the next steps for the {@link #copy}, of which the first has the index {@link #steps}. */
    public List<C> next(int most) {
        while (!waiting.isEmpty()
                && waiting.element().isAbandoned()
                && !waiting.element().equals(unrepeatable)) {
            drop("it has not run in time");
        }
        if (isClosed && waiting.isEmpty()) {
            lose("it has been closed");
        }
        isSaving = rejection == null && !isReplaying() && isSaveDue();
        if (isSaving) {
            return List.of(save);
        } else if (waiting.isEmpty()) {
            return List.of(); // a lost copy is rebuilt only when a call needs it
        } else if (isReplaying()) {
            int end = replayed == 0 ? 1 : Math.min(history.size(), replayed + most);
            return history.subList(replayed, end).stream().map(Finished::call).toList();
        }
        C first = waiting.element();
        if (first.kind() == Kind.CREATE || !first.isRepeatable(isConfined)) {
            unrepeatable = first.kind() == Kind.UPDATE ? first : null;
            return List.of(first);
        }
        List<C> calls = new ArrayList<>(List.of(first));
        waiting.stream()
                .skip(1)
                .limit(most - 1L)
                .takeWhile(call -> call.isRepeatable(isConfined) && !call.isAbandoned())
                .forEach(calls::add);
        return calls;
    }

    private boolean isSaveDue() {
        boolean isUrgent = obstacle != null || history.size() > 1 && unsavedMillis >= SAVE_AFTER_MILLIS;
        return saveFailures < MAX_SAVE_FAILURES
                && (isHistoryFull() || isUrgent && unsavedMillis >= WORK_PER_SAVE * saveMillis);
    }

    private boolean isHistoryFull() {
        return historyBytes > maxHistoryBytes.getAsLong();
    }

    /**
     * Records that the next step, which is not a save, has returned or thrown.
     *
     * @param outcome describes the result, or is null if results of this call cannot be compared
     * @param harmlessReads the number of calls up to this one that a check has shown to be reads that have changed nothing
     */
    public void onFinished(@Nullable String outcome, long harmlessReads, long millis) {
        steps++;
        if (isReplaying()) {
            onReplayed(outcome, harmlessReads);
            return;
        }
        C call = waiting.remove();
        faults = 0;
        unrepeatable = null;
        unsavedMillis += millis;
        isUpdated |= call.kind() == Kind.UPDATE;
        historyBytes += call.kind() == Kind.CREATE ? 0 : call.bytes();
        history.add(new Finished<>(call, String.valueOf(outcome)));
        replayed++;
        if (forgetReads(harmlessReads)) {
            return;
        } else if (outcome == null) {
            obstacle = "its value cannot be serialized, so a new copy could not be checked";
        } else if (!call.isRepeatable(isConfined)) {
            obstacle = HAS_EFFECTS;
        }
        if (isHistoryFull() && saveFailures >= MAX_SAVE_FAILURES) {
            forgetHistory("its value could not be saved, and it has had more calls than the program can keep");
        }
    }

    private void onReplayed(@Nullable String outcome, long harmlessReads) {
        Finished<C> before = history.get(replayed++);
        hasDiffered |= outcome == null || !outcome.startsWith(before.outcome);
        if (!isReplaying() && forgetReads(harmlessReads)) {
            return;
        } else if (hasDiffered && (before.call.kind() != Kind.READ || isUpdated || !isReplaying())) {
            String what = before.call.kind() == Kind.CREATE
                    ? "its factory has not given the same value again"
                    : "a replayed call has not given the same result again";
            lose("its process was lost, and " + what + "; let it depend only on the values that it is given");
        } else if (!before.call.isRepeatable(isConfined)) { // its earlier runs were confined
            obstacle = HAS_EFFECTS;
        }
    }

    /** Returns the number of harmless reads that would show that the value needs no saving, or 0 if none would. */
    public int uncheckedReads() {
        return isUpdated || obstacle != null || history.isEmpty() ? 0 : history.size() - 1;
    }

    /** Returns whether a recovery depends on a check of the value after a call that is about to be sent. */
    public boolean needsCheck(C call) {
        return !isUpdated
                && obstacle == null
                && (isReplaying() ? call.equals(history.getLast().call) : !call.isRepeatable(isConfined));
    }

    /** Shortens the history to its first call, and returns true, if all others are among the harmless reads. */
    private boolean forgetReads(long harmlessReads) {
        if (uncheckedReads() == 0 || harmlessReads < uncheckedReads()) {
            return false;
        }
        restartHistory(history.removeFirst());
        return true;
    }

    private void restartHistory(Finished<C> first) {
        forgetHistory(null);
        history.add(first);
        replayed = 1;
        unsavedMillis = 0;
    }

    private void forgetHistory(@Nullable String why) {
        history.forEach(finished -> finished.call.release());
        history.clear();
        replayed = 0;
        historyBytes = 0;
        isUpdated = false;
        hasDiffered = false;
        obstacle = why;
    }

    /**
     * Records that the value has been saved.
     *
     * @param restore the call that makes a copy from the saved state
     */
    public void onSaved(C restore, boolean isFromTrustedWorker, long millis) {
        steps++;
        restartHistory(new Finished<>(restore, ""));
        isUntrusted |= !isFromTrustedWorker;
        saveFailures = 0;
        saveMillis = millis;
    }

    /** Records that the request to save the value has thrown, or has found only harmless reads. */
    public void onNotSaved(long harmlessReads) {
        steps++;
        saveFailures += forgetReads(harmlessReads) ? 0 : 1;
    }

    /**
     * Records that the next step has failed in a way that leaves the state of the copy unknown, such as by exceeding a limit.
     * The owner reports that failure to the program, if the step is a waiting call, and must discard the copy.
     */
    public void onAborted(String why) {
        if (isSaving) {
            saveFailures++;
        } else if (isReplaying()) {
            lose("its recovery has failed: " + why);
        } else {
            drop(why);
        }
        onCopyLost(null);
    }

    /** Later calls must not see a value that lacks an update, unless the program has cancelled that update. */
    private void drop(String why) {
        C call = waiting.remove();
        call.release();
        if (call.kind() == Kind.CREATE) {
            lose("its factory has not finished: " + why);
        } else if (call.kind() == Kind.UPDATE && !call.isCancelled()) {
            lose("an update has not finished: " + why);
        }
    }

    /**
     * Starts again with a new copy, or fails the resident if its value cannot be rebuilt.
     *
     * @param fault the reason for the loss, or null if it says nothing about the resident, as when a worker has left or evicted it
     */
    public void onCopyLost(@Nullable String fault) {
        if (obstacle != null) {
            lose("its process was lost, and " + obstacle);
        } else if (unrepeatable != null) {
            lose("its process was lost during an update that can use the space, write files or connect");
        } else if (fault != null && ++faults >= MAX_FAULTS) {
            lose("its process was lost " + faults + " times in a row: " + fault);
        }
        recoveries += steps > 0 && rejection == null ? 1 : 0;
        copy = copyIds.getAsLong();
        steps = 0;
        replayed = 0;
        hasDiffered = false;
    }

    /** Fails all waiting and further calls with {@link ResidentLost}, unless the resident has ended. */
    public void lose(String why) {
        if (rejection == null) {
            end(call -> call.fail(new ResidentLost(name + " is lost: " + why)));
        }
    }

    /** Ends the resident, and passes all waiting and further calls to an action that fails them. */
    public void end(Consumer<C> reject) {
        rejection = reject;
        forgetHistory(null);
        for (C call = waiting.poll(); call != null; call = waiting.poll()) {
            reject.accept(call);
            call.release();
        }
    }

    public boolean isOver() {
        return rejection != null;
    }

    /** Returns whether the next step is one that an earlier copy has had. */
    public boolean isReplaying() {
        return replayed < history.size();
    }

    /** Returns false if the loss of the current copy would end the resident. */
    public boolean isRecoverable() {
        return obstacle == null && unrepeatable == null;
    }

    /** Returns whether the value stems from a state that an untrusted worker has saved. */
    public boolean isUntrusted() {
        return isUntrusted;
    }

    /** Returns the calls of the history. */
    public List<C> history() {
        return history.stream().map(Finished::call).toList();
    }

    /** Returns the oldest unfinished call. There is one whenever a replay is sent. */
    public C firstWaiting() {
        return waiting.element();
    }

    /** Returns the ID of the current copy. */
    public long copy() {
        return copy;
    }

    /** Returns the number of steps that the current copy is known to have had. */
    public long steps() {
        return steps;
    }

    public String name() {
        return name;
    }

    /** Returns the number of unfinished calls, including those that have been sent. */
    public int waitingCalls() {
        return waiting.size();
    }

    public int recoveries() {
        return recoveries;
    }

    /** Returns the resident's name with its numbers of waiting calls and recoveries. */
    @Override
    public String toString() {
        return name + ": waiting calls " + waiting.size() + ", recoveries " + recoveries;
    }
}
