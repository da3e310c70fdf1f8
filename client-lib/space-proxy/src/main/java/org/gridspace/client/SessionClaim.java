package org.gridspace.client;

import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.client.consumer.Verdict.Cause;
import org.gridspace.client.consumer.Verdict.Failed;
import org.gridspace.client.session.Session;
import org.gridspace.common.Texts;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.failure.GridException;
import org.gridspace.failure.TransactionEnded;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest.Release;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Implements {@link Claim} as a transaction of the session that made the claim. Thread-safe. */
final class SessionClaim<T> implements Claim<T> {
    /** The start of the reason for an attempt that has run out of memory. It is stored, so it must not change. */
    private static final String OUT_OF_MEMORY = "java.lang.OutOfMemoryError";

    /** The time after which an entry returns that this version of its class cannot hold. */
    private static final long OTHER_VERSION_MILLIS = 2_000;

    private final Session session;
    private final @Nullable Guards guards;
    private final AttemptedEntry claimed;
    private final PackedEntry packed;
    private final RetryPolicy retry;
    private final AtomicBoolean isDecided = new AtomicBoolean();
    private volatile @Nullable T entry;
    private volatile boolean isOfOtherVersion;

    SessionClaim(
            Session session, @Nullable Guards guards, AttemptedEntry claimed, PackedEntry packed, RetryPolicy retry) {
        this.session = session;
        this.guards = guards;
        this.claimed = claimed;
        this.packed = packed;
        this.retry = retry;
    }

    /** Deserializes the entry, which {@link #entry} requires. Returns the verdict if that has failed, and otherwise null. */
    @SuppressWarnings("checkstyle:IllegalCatch") // the program's constructors and deserialization methods run
    @Nullable
    Verdict unpack(QuerySet<T> query) {
        try {
            entry = query.unpackWhole(packed);
            return null;
        } catch (RuntimeException | Error e) {
            isOfOtherVersion = QuerySet.isOfOtherVersion(e);
            if (isOfOtherVersion) {
                return new Verdict.Postponed(String.valueOf(e.getMessage()), OTHER_VERSION_MILLIS, false);
            }
            String reason =
                    e instanceof EntryUnusable ? String.valueOf(e.getMessage()) : "cannot unpack the entry: " + e;
            return new Failed(reason, null, Cause.of(e));
        }
    }

    @Override
    public T entry() {
        return Objects.requireNonNull(entry);
    }

    /** Returns the entry, or null if {@link #unpack} has failed. */
    @Nullable
    T entryIfUnpacked() {
        return entry;
    }

    long entryId() {
        return claimed.entry().entryId();
    }

    int typeId() {
        return claimed.entry().typeId();
    }

    int bytes() {
        return packed.fields().length;
    }

    RunningAttempt running() {
        return new RunningAttempt(attempt(), isLast());
    }

    /**
     * Returns whether the previous attempt has ended in a way that hits all entries of a program, and the entry can no longer be
     * given the benefit of the doubt. One such failure is usually a killed program, whose entries need not be handled one by one.
     *
     * @param sharesHeap whether the handlers run in this process
     */
    boolean isSuspectedOfCrashes(boolean sharesHeap) {
        return claimed.failedAttempts() >= (isLast() ? 1 : 2)
                && (claimed.reason().startsWith(AttemptedEntry.SESSION_EXPIRED)
                        || sharesHeap && claimed.reason().startsWith(OUT_OF_MEMORY));
    }

    /**
     * Returns the reason that the space stores for a failure. The space keeps nothing else of an attempt, so the start of this text
     * encodes what {@link #isSuspectedOfCrashes} needs. A handler's text that happens to have such a start is escaped.
     */
    static String storedReason(Failed failed) {
        String reason = cleaned(failed.reason());
        if (failed.cause() == Cause.OUT_OF_MEMORY) {
            return reason.startsWith(OUT_OF_MEMORY) ? reason : OUT_OF_MEMORY + ": " + reason;
        }
        return reason.startsWith(OUT_OF_MEMORY) || reason.startsWith(AttemptedEntry.SESSION_EXPIRED)
                ? "the handler reports: " + reason
                : reason;
    }

    @Override
    public int attempt() {
        return claimed.failedAttempts() + 1;
    }

    /** Returns whether the claim has ended with its session, so that no decision can take effect. */
    boolean isLost() {
        return session.isClosed();
    }

    /** Returns whether the space is reachable and certainly still has the claim, which it may not after the program was frozen. */
    boolean isSafe() {
        return session.isConnected() && session.isWithinLease();
    }

    /** Returns whether a test with faults loses this claim now. If so, the caller must {@link #abort} it. */
    boolean hasFaultAt(TestHooks.Point point) {
        TestHooks hooks = TestHooks.of(session.space().spaceId());
        return hooks != null && hooks.losesClaim(point, entryId(), packed, entry());
    }

    /** Returns whether the entry is dead if this attempt fails. */
    boolean isLast() {
        return attempt() >= retry.attempts();
    }

    @Override
    public void commit(Collection<?> results, Duration lease) {
        CommitCall commit = CommitCall.of(results, JiniDurations.lease(lease));
        MemoryOrder.release();
        if (!isDecided.get() && hasFaultAt(TestHooks.Point.BEFORE_COMMIT)) {
            release();
            throw new TransactionEnded(
                    "the claim of " + this + " was lost through a fault of @GridTest; the entry is back in the space",
                    null);
        }
        decide(() -> send(commit, true));
    }

    @Override
    public void retryIn(Duration delay, String reason) {
        long millis = JiniDurations.millis(delay);
        decide(() -> send(Release.Kind.FAILED_WITH_DELAY, millis, reason));
    }

    @Override
    public void postpone(Duration delay, String reason) {
        long millis = JiniDurations.millis(delay);
        decide(() -> send(Release.Kind.POSTPONED, millis, reason));
    }

    @Override
    public void reject(String reason) {
        decide(() -> send(Release.Kind.REJECTED, 0, reason));
    }

    @Override
    public void release() {
        decide(this::abort);
    }

    @Override
    public void close() {
        if (!isDecided.getAndSet(true)) {
            try {
                RemoteTypedSpace.await(fail("its claim was closed without a commit"));
            } catch (GridException lost) {
                // The space returns the entry when the session ends.
            }
        }
    }

    private void decide(Supplier<CompletableFuture<Void>> request) {
        if (isDecided.getAndSet(true)) {
            throw new IllegalStateException("the claim of " + this + " has already been decided or closed");
        }
        boolean hasEnded = false;
        try {
            RemoteTypedSpace.await(request.get());
            hasEnded = true;
        } finally {
            isDecided.set(hasEnded);
        }
    }

    /** Sends a commit. If {@code awaited}, the caller waits for the result immediately. */
    CompletableFuture<Void> send(CommitCall commit, boolean awaited) {
        return commit.send(session, claimed.transaction(), guards, awaited);
    }

    /** Returns whether a commit leaves at once, so that no later request of the session can overtake it. */
    boolean canSendAtOnce(CommitCall commit) {
        return commit.types().stream().allMatch(type -> session.typeIds().known(type) != null);
    }

    /** Returns the kind of release that postpones the entry. Those of another version return without end, so they must not use up a limit. */
    Release.Kind postponement() {
        return isOfOtherVersion && session.version() >= Release.UNREAD_SINCE
                ? Release.Kind.UNREAD
                : Release.Kind.POSTPONED;
    }

    /** Fails this attempt. */
    CompletableFuture<Void> fail(String reason) {
        return send(Release.Kind.FAILED, 0, reason);
    }

    /** Returns the entry without counting an attempt. */
    CompletableFuture<Void> abort() {
        return send(sequence -> new Request.Abort(sequence, claimed.transaction()));
    }

    CompletableFuture<Void> send(Release.Kind kind, long delayMillis, String reason) {
        String line = cleaned(reason);
        return send(sequence -> new Release(sequence, claimed.transaction(), kind, delayMillis, line));
    }

    private CompletableFuture<Void> send(LongFunction<Request> request) {
        return session.isClosed()
                ? Held.lost()
                : SimpleCall.withoutResult(Reply.Done.class).send(session, 0, request);
    }

    /** Returns a reason as the space stores it. */
    static String cleaned(String reason) {
        String line = reason.isBlank() ? "no reason was given" : reason.strip().replace('\n', ' ');
        return Texts.cleaned(line, RequestLimits.REASON_CHARS);
    }

    /** Returns the entry's number, but not its content. */
    @Override
    public String toString() {
        return "entry " + entryId();
    }
}
