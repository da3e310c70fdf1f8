package org.gridspace.client.consumer;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A claim that a {@link ConsumerMachine} has not yet ended. The fields are guarded by the machine's monitor. A subclass knows the
 * entry, and performs the actions outside that monitor.
 */
public abstract class OpenClaim implements HandlerRunner.Receiver {
    enum Phase {
        WAITING,
        RUNNING,
        SETTLING,
        REFUSED,
        ENDED
    }

    /**
     * The facts on which the machine decides.
     *
     * @param isSuspect whether the entry may have crashed a program that was handling it
     */
    public record Facts(long entryId, int typeId, int bytes, RunningAttempt attempt, boolean isSuspect) {}

    final Facts facts;
    volatile Phase phase = Phase.WAITING;
    volatile boolean isRecalled;

    /** The lane that has asked for the entry, and later the one that has started it. */
    @Nullable
    Lane lane;

    /** The reason why the entry cannot be unpacked, once that is known. */
    @Nullable
    Verdict unusable;

    /** The reply to the latest request that is to end the claim, once that has been sent. */
    @Nullable
    CompletableFuture<?> reply;

    boolean isAhead;
    boolean isClaimedAlone;
    boolean isReturned;

    /** Whether its handler has finished, so that it counts for the size of the window. */
    boolean isFinished;

    /** The time of the claim, or of the first refusal of its results. */
    long sinceNanos;

    long startedNanos;

    /** The time of the latest recall, or of the latest try to commit refused results. */
    long triedNanos;

    long pauseNanos; // 0 until the space refuses the results

    protected OpenClaim(Facts facts) {
        this.facts = facts;
    }

    final Lane lane() {
        return Objects.requireNonNull(lane);
    }

    @Override
    public final boolean isLost() {
        return phase != Phase.RUNNING || hasLostSession();
    }

    @Override
    public final boolean isRecalled() {
        return isRecalled;
    }

    /** An entry can be claimed again while its previous claim is still open. */
    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other;
    }

    /** Is much cheaper than the first identity hash of an object. */
    @Override
    public final int hashCode() {
        return Long.hashCode(facts.entryId());
    }

    /** Returns whether the claim has ended with its session. */
    protected abstract boolean hasLostSession();

    /** Returns whether the space is reachable and certainly still has the claim. */
    protected abstract boolean isSafe();

    /** Returns whether the latest request was a commit. */
    protected abstract boolean isCommit();

    /** Returns the verdict if a request has failed because the handler's results can never be written, and otherwise null. */
    protected abstract Verdict.@Nullable Failed verdictOnInvalid(Throwable problem);

    /** Returns whether a request has failed because the space refuses the handler's results at present. */
    protected abstract boolean isRefusal(Throwable problem);

    /** Returns whether the program wants to know that the space has recorded this claim's failure. */
    protected abstract boolean hasListener();

    // The actions

    /** Unpacks the entry, and passes it to its handler. */
    protected abstract void start(boolean mayBatch, boolean isAlone);

    /**
     * Sends the request that ends the claim as the verdict says.
     *
     * @param isAwaited whether the lane waits for the reply
     */
    protected abstract void settle(Verdict verdict, boolean isAwaited);

    /** Fails the attempt, because its handler has not returned in time. */
    protected abstract void failForTimeout(StackTraceElement[] stack);

    /** Fails the attempt, because its handler has ended the program. */
    protected abstract void failForExit();

    /** Reports the first refusal of the results. */
    protected abstract void onRefused();

    /** Sends the refused results again. */
    protected abstract void resend();

    /** Gives the refused results up, and postpones the entry. */
    protected abstract void discardResults();

    /** Deals with any other failure of the latest request. */
    protected abstract void onProblem(Throwable problem);

    protected abstract void callListener();
}
