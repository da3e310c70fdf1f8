package org.gridspace.grid;

import java.util.concurrent.TimeUnit;
import org.gridspace.client.RequestRefused;
import org.gridspace.vocabulary.Timeout;

/** When a master gives its space up: after failures for {@link Timeout#SPACE_OUTAGE}. Confined to one thread. */
final class Patience {
    private final long patienceNanos = Timeout.SPACE_OUTAGE.nanos();
    /** Failures further apart belong to two outages. */
    private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(20);

    private long failedAtNanos;
    private long outageSinceNanos;

    Patience(long nowNanos) {
        failedAtNanos = nowNanos - 2 * OUTAGE_NANOS;
    }

    /** A request has failed; answers whether the space is lost. One that refuses requests is there: it may be full, and have room soon. A right that is missing isn't waited for. */
    boolean isOver(Throwable failure, long nowNanos) {
        if (failure instanceof RequestRefused) {
            return RequestRefused.denialOf(failure) != null;
        }
        if (nowNanos - failedAtNanos > OUTAGE_NANOS) {
            outageSinceNanos = nowNanos;
        }
        failedAtNanos = nowNanos;
        return nowNanos - outageSinceNanos > patienceNanos;
    }
}
