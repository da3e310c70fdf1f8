package org.gridspace.client;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gridspace.client.consumer.OpenClaim;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.consumer.ThreadRunner;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.common.ExitDrain;
import org.gridspace.common.StackTraces;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.failure.TransactionEnded;
import org.gridspace.wire.ClaimRequest.Release;
import org.jspecify.annotations.Nullable;

/**
 * Performs the actions for one claim of a consumer: it starts the handler, and turns the verdict into the request that ends the
 * claim. The consumer's machine orders these actions, and publishes the fields from one to the next.
 */
final class Settlement<T> extends OpenClaim {
    private final ConsumerDriver<T> driver;
    private final ConsumerCore<T> consumer;
    private final SessionClaim<T> claim;
    private @Nullable CommitCall commit; // null if the claim ends in another way
    private boolean hasLeftAtOnce;
    private @Nullable FailedAttempt failure;
    private String refusal = "";

    Settlement(ConsumerDriver<T> driver, SessionClaim<T> claim, boolean sharesHeap) {
        super(new Facts(
                claim.entryId(),
                claim.typeId(),
                claim.bytes(),
                claim.running(),
                claim.isSuspectedOfCrashes(sharesHeap)));
        this.driver = driver;
        this.consumer = driver.consumer;
        this.claim = claim;
    }

    @Override
    protected void start(boolean mayBatch, boolean isAlone) {
        if (isAlone) {
            consumer.log.warn("handles " + claim + " alone, because the entry may have crashed its program");
        }
        Verdict unusable = claim.unpack(driver.unpacker);
        if (unusable != null) {
            driver.machine.onUnusable(this, unusable);
        } else if (claim.hasFaultAt(TestHooks.Point.BEFORE_HANDLER)) {
            accept(new Verdict.Returned());
        } else {
            driver.runner.start(claim.entry(), claim.running(), mayBatch, this);
        }
    }

    @Override
    public void accept(Verdict verdict) {
        driver.machine.onVerdict(this, verdict);
    }

    @Override
    protected void settle(Verdict verdict, boolean isAwaited) {
        commit = null;
        onSent(send(verdict, isAwaited));
    }

    private void onSent(CompletableFuture<Void> reply) {
        driver.machine.onSent(this, reply, commit == null ? 0 : commit.bytes(), hasLeftAtOnce);
        reply.whenComplete((done, problem) -> driver.machine.onReplied(this));
    }

    private CompletableFuture<Void> send(Verdict verdict, boolean isAwaited) {
        if (claim.isLost()) {
            if (!(verdict instanceof Verdict.Returned)) {
                warnOfLoss("its session has ended");
            }
            return claim.abort();
        }
        Verdict reviewed = review(verdict);
        if (reviewed instanceof Verdict.Handled handled) {
            return commit(handled.results(), isAwaited);
        } else if (reviewed instanceof Verdict.Failed failed) {
            return fail(failed);
        } else if (reviewed instanceof Verdict.Rejected rejected) {
            return release(Release.Kind.REJECTED, rejected.reason(), rejected.thrown());
        } else if (reviewed instanceof Verdict.Postponed postponed) {
            return postpone(postponed);
        }
        return claim.abort();
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // converting a command's output can use up the heap or the stack
    private Verdict review(Verdict verdict) {
        try {
            return consumer.options.results().review(verdict);
        } catch (RuntimeException | Error e) {
            return unwritable(e);
        }
    }

    private static Verdict.Failed unwritable(Throwable why) {
        String reason = why instanceof EntryUnusable
                ? String.valueOf(why.getMessage())
                : "cannot write the handler's results: " + why;
        return new Verdict.Failed(reason, null, Verdict.Cause.of(why));
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the program's accessors and serialization methods run
    private CompletableFuture<Void> commit(Collection<?> results, boolean isAwaited) {
        CommitCall call;
        try {
            call = consumer.options.results().commitOf(results);
        } catch (RuntimeException | Error e) {
            return fail(unwritable(e));
        }
        if (claim.hasFaultAt(TestHooks.Point.BEFORE_COMMIT)) {
            return claim.abort();
        }
        commit = call;
        hasLeftAtOnce = claim.canSendAtOnce(call);
        return claim.send(call, isAwaited);
    }

    /** While the JVM exits, other shutdown hooks close what the handler needs, so a failure is not the entry's fault. */
    private CompletableFuture<Void> fail(Verdict.Failed failed) {
        if (ExitDrain.isExiting()) {
            consumer.stop(null);
            consumer.log.warn(
                    "returns " + claim + " without using an attempt, because it has failed while the program exits: "
                            + SessionClaim.cleaned(failed.reason()));
            return claim.abort();
        }
        driver.machine.onFailure(this, consumer.clock.getAsLong()).run();
        return release(Release.Kind.FAILED, SessionClaim.storedReason(failed), failed.thrown());
    }

    @Override
    protected void failForTimeout(StackTraceElement[] stack) {
        Throwable timeout = Verdict.timeout(consumer.options.timeoutMillis(), stack);
        settle(Verdict.ofThrown(timeout, ThreadRunner.class), false);
    }

    @Override
    protected void failForExit() {
        consumer.log.tell(
                "has failed attempt " + claim.attempt() + " of " + claim + ": the handler called System.exit");
        onSent(claim.fail("the handler called System.exit"));
    }

    private CompletableFuture<Void> release(Release.Kind kind, String reason, @Nullable Throwable thrown) {
        boolean isRejected = kind == Release.Kind.REJECTED;
        boolean isDead = isRejected || claim.isLast();
        failure = new FailedAttempt(
                claim.entryIfUnpacked(), claim.attempt(), SessionClaim.cleaned(reason), thrown, isDead);
        consumer.log.failed(
                (isRejected ? "has rejected " : "has failed attempt " + claim.attempt() + " of ") + claim + ": "
                        + failure.reason() + (isDead ? ". No attempt is left; see `gridspace dead`" : ""),
                thrown,
                isDead);
        return claim.send(kind, 0, reason);
    }

    private CompletableFuture<Void> postpone(Verdict.Postponed verdict) {
        if (!verdict.isRequested()) {
            consumer.log.warn("postpones " + claim + ": " + SessionClaim.cleaned(verdict.reason()));
        }
        // After a delay of zero, the entry would keep all others waiting.
        return claim.send(claim.postponement(), Math.max(1, verdict.delayMillis()), verdict.reason());
    }

    private void warnOfLoss(String why) {
        consumer.log.warn("has lost its claim of " + claim + ", which may be handled again: " + why);
    }

    @Override
    protected boolean hasLostSession() {
        return claim.isLost();
    }

    @Override
    protected boolean isSafe() {
        return claim.isSafe();
    }

    @Override
    protected boolean isCommit() {
        return commit != null;
    }

    @Override
    protected Verdict.@Nullable Failed verdictOnInvalid(Throwable problem) {
        return commit != null && RequestRefused.isInvalid(problem)
                ? new Verdict.Failed("the space does not accept the handler's results: "
                        + TypedExceptionTranslator.translate(problem).getMessage())
                : null;
    }

    @Override
    protected boolean isRefusal(Throwable problem) {
        RuntimeException why = TypedExceptionTranslator.translate(problem);
        refusal = String.valueOf(why.getMessage());
        return commit != null && why instanceof RequestDenied && !claim.isLost();
    }

    @Override
    protected void onRefused() {
        consumer.log.warn("keeps the results of " + claim + ", and tries again to write them: " + refusal);
    }

    @Override
    protected void resend() {
        if (commit != null) {
            onSent(claim.send(commit, false));
        }
    }

    @Override
    protected void discardResults() {
        commit = null;
        onSent(postpone(new Verdict.Postponed("the handler's results are discarded: " + refusal)));
    }

    @Override
    protected void onProblem(Throwable problem) {
        RuntimeException why = TypedExceptionTranslator.translate(problem);
        if (commit != null && why instanceof PolicyDenied denied) { // no other entry would fare better
            consumer.stop(denied);
        } else if (commit != null && why instanceof LeaseExpired) {
            consumer.stop(new TransactionEnded(String.valueOf(why.getMessage()), why));
        } else if (commit != null) {
            warnOfLoss(String.valueOf(why.getMessage()));
        }
        claim.abort();
    }

    @Override
    protected boolean hasListener() {
        return failure != null && consumer.options.onFailure() != null;
    }

    @Override
    @SuppressWarnings("checkstyle:IllegalCatch") // the program's listener runs
    protected void callListener() {
        Consumer<? super FailedAttempt> listener = consumer.options.onFailure();
        try {
            if (listener != null && failure != null) {
                listener.accept(failure);
            }
        } catch (RuntimeException | Error e) {
            consumer.log.warn("continues, although its onFailure listener has thrown " + StackTraces.summary(e));
        } finally {
            Thread.interrupted(); // an interrupt concerns only the listener
        }
    }
}
