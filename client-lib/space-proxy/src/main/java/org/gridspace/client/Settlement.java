package org.gridspace.client;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.common.Backoff;
import org.gridspace.common.ExitDrain;
import org.gridspace.common.StackTraces;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.failure.TransactionEnded;
import org.gridspace.wire.ClaimRequest.Release;
import org.jspecify.annotations.Nullable;

/** Ends one claim of a consumer as its verdict says, and deals with the space's reply. Confined to the consumer's thread. */
final class Settlement<T> {
    /** The number of refused commits that each thread or slot keeps before it stops claiming. */
    static final int MAX_REFUSED = 4;

    private static final Backoff REFUSAL_PAUSE_NANOS =
            new Backoff(TimeUnit.MILLISECONDS.toNanos(10), TimeUnit.SECONDS.toNanos(1));

    /** The time for which results are kept while the space refuses them. They may never fit. */
    private static final long REFUSAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The same time for a consumer that is stopping. */
    private static final long LAST_REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ConsumerCore<T> consumer;
    private final SessionClaim<T> claim;
    private final boolean isAwaited;
    private @Nullable CommitCall commit; // null once the claim ends in another way
    private boolean hasLeftAtOnce;
    private @Nullable FailedAttempt failure;
    private CompletableFuture<Void> reply;
    private long pauseNanos; // 0 until the space refuses the commit
    private long firstRefusedNanos;
    private long sentNanos;

    /**
     * Sends the request that ends the claim.
     *
     * @param isAwaited whether the thread soon calls {@link #awaitReply}
     */
    Settlement(ConsumerCore<T> consumer, SessionClaim<T> claim, Verdict verdict, boolean isAwaited) {
        this.consumer = consumer;
        this.claim = claim;
        this.isAwaited = isAwaited;
        this.reply = send(verdict);
        if (verdict instanceof Verdict.Postponed later ? later.isRequested() : !(verdict instanceof Verdict.Returned)) {
            consumer.window.onFinished(consumer.slots(), commit == null ? 0 : commit.bytes(), reply);
        }
    }

    private CompletableFuture<Void> send(Verdict verdict) {
        if (consumer.isLost(claim)) {
            if (claim.isLost() && !(verdict instanceof Verdict.Returned)) {
                warnOfLoss("its session has ended");
            }
            return claim.abort();
        }
        Verdict reviewed = review(verdict);
        if (reviewed instanceof Verdict.Handled handled) {
            return commit(handled.results());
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
    private CompletableFuture<Void> commit(Collection<?> results) {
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
        consumer.admission.onCommit();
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
        consumer.admission.onFailure(claim);
        return release(Release.Kind.FAILED, SessionClaim.storedReason(failed), failed.thrown());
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
        return claim.send(Release.Kind.POSTPONED, Math.max(1, verdict.delayMillis()), verdict.reason());
    }

    private void warnOfLoss(String why) {
        consumer.log.warn("has lost its claim of " + claim + ", which may be handled again: " + why);
    }

    /** Waits for the reply to the latest request. */
    void awaitReply() {
        if (reply instanceof ReplyFuture<?> pending) {
            pending.awaitUninterruptibly();
        }
        if (!reply.isDone()) { // the request waits for a type ID
            reply.exceptionally(problem -> null).join();
        }
    }

    /** Returns the reply to a commit that is on its way, or null. No further step is needed unless that reply is a failure. */
    @Nullable
    CompletableFuture<Void> committed() {
        return hasLeftAtOnce ? reply : null;
    }

    /** Returns whether the space has refused the results, which are kept for another try. */
    boolean isRefused() {
        return commit != null && pauseNanos > 0;
    }

    /** Returns the entry if the space has refused its results, and tells whether it has. */
    boolean abortIfRefused() {
        if (isRefused()) {
            claim.abort();
        }
        return isRefused();
    }

    /** Takes the next step if the reply has arrived. Returns true once, when the claim has ended. */
    boolean advance() {
        if (!reply.isDone()) {
            return false;
        } else if (!reply.isCompletedExceptionally()) {
            onConfirmed();
            return true;
        }
        RuntimeException why = TypedExceptionTranslator.translate(
                reply.handle((done, problem) -> problem).join());
        if (commit != null && why instanceof RequestDenied && !consumer.isLost(claim)) {
            onRefused(commit, String.valueOf(why.getMessage()));
            return false;
        } else if (commit != null && why instanceof PolicyDenied denied) { // no other entry would fare better
            consumer.stop(denied);
        } else if (commit != null && why instanceof LeaseExpired) {
            consumer.stop(new TransactionEnded(String.valueOf(why.getMessage()), why));
        } else if (commit != null) {
            warnOfLoss(String.valueOf(why.getMessage()));
        }
        claim.abort();
        return true;
    }

    /** A limit of the space is not this entry's fault, and running the handler again would repeat its effects. */
    private void onRefused(CommitCall call, String why) {
        long now = consumer.clock.getAsLong();
        if (pauseNanos == 0) {
            consumer.log.warn("keeps the results of " + claim + ", and tries again to write them: " + why);
            firstRefusedNanos = now;
            sentNanos = now;
            pauseNanos = REFUSAL_PAUSE_NANOS.first();
        } else if (sentNanos - firstRefusedNanos >= (consumer.isStopping() ? LAST_REFUSAL_NANOS : REFUSAL_NANOS)) {
            commit = null;
            reply = postpone(new Verdict.Postponed("the handler's results are discarded: " + why));
        } else if (now - sentNanos >= pauseNanos) {
            sentNanos = now;
            pauseNanos = REFUSAL_PAUSE_NANOS.after(pauseNanos);
            reply = claim.send(call, false);
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the program's listener runs
    private void onConfirmed() {
        Consumer<? super FailedAttempt> listener = consumer.options.onFailure();
        if (commit != null) {
            consumer.admission.onCommit();
        } else if (failure != null && listener != null) {
            FailedAttempt reported = failure;
            failure = null; // the listener may never return, and another thread then advances this again
            try {
                listener.accept(reported);
            } catch (RuntimeException | Error e) {
                consumer.log.warn("continues, although its onFailure listener has thrown " + StackTraces.summary(e));
            } finally {
                Thread.interrupted(); // an interrupt concerns only the listener
            }
        }
    }
}
