package org.gridspace.grid;

import java.util.concurrent.TimeUnit;
import org.gridspace.client.RequestRefused;

/** When a master gives its space up: after failures for ten seconds. Confined to one thread. */
final class Patience {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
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
        return nowNanos - outageSinceNanos > PATIENCE_NANOS;
    }
}
