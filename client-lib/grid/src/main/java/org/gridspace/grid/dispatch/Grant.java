package org.gridspace.grid.dispatch;

import java.util.concurrent.CompletableFuture;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceLease;
import org.jspecify.annotations.Nullable;

/** One copy of a task that is in the space for a worker, or in its hands. */
final class Grant {
    private final Candidate to;
    private final long sinceMillis;
    private final CompletableFuture<SpaceLease> lease;
    private @Nullable PendingMatch<?> recall;
    private long renewedMillis;
    private long lookMillis;
    private boolean isSlow;
    private boolean isAnswered;
    private boolean isMissing;

    Grant(Candidate to, long nowMillis, CompletableFuture<SpaceLease> lease) {
        this.to = to;
        this.sinceMillis = nowMillis;
        this.renewedMillis = nowMillis;
        this.lookMillis = nowMillis;
        this.lease = lease;
    }

    Candidate to() {
        return to;
    }

    CompletableFuture<SpaceLease> lease() {
        return lease;
    }

    long ageMillis(long nowMillis) {
        return nowMillis - sinceMillis;
    }

    /** Whether it's time to renew its entry; then it counts as renewed. */
    boolean renews(long nowMillis, long leaseMillis) {
        boolean isDue = nowMillis - renewedMillis >= (isMissing ? Math.min(1_000, leaseMillis / 3) : leaseMillis / 3);
        renewedMillis = isDue ? nowMillis : renewedMillis;
        return isDue;
    }

    /** The space doesn't know its entry. Answers whether it didn't the last time either: by now a result would have come. */
    boolean isMissingAgain() {
        boolean was = isMissing;
        isMissing = true;
        return was;
    }

    /** Whether it's time to look whether its worker has begun; the older it is, the more seldom. */
    boolean looks(long nowMillis) {
        boolean isDue = nowMillis - lookMillis >= Math.max(400, ageMillis(nowMillis) / 8);
        lookMillis = isDue ? nowMillis : lookMillis;
        return isDue;
    }

    /** Whether a take is out for its entry. */
    boolean isRecalled() {
        return recall != null;
    }

    void recalledBy(@Nullable PendingMatch<?> take) {
        recall = take;
    }

    void stopRecalling() {
        if (recall != null) {
            recall.withdraw();
        }
    }

    /** Whether nobody counts on it any more, though its result is still welcome. */
    boolean isSlow() {
        return isSlow && !isAnswered;
    }

    void markSlow() {
        isSlow = true;
    }

    /** Whether its result is being read. */
    boolean isAnswered() {
        return isAnswered;
    }

    void markAnswered() {
        isAnswered = true;
    }
}
