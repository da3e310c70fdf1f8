package org.gridspace.grid.space;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.QuantityFormat;
import org.gridspace.common.StackTraces;
import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.vocabulary.Timeout;

/**
 * Decides how long a job waits for its space during one outage, and tells the user what it is waiting for. Only the
 * time in which the job has unfinished tasks counts. Confined to one thread.
 */
public final class OutageWait {
    private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long limitNanos;
    private final Consumer<String> out;
    private long sinceNanos;
    private long toldNanos;
    private boolean hasTold;

    /** @param out prints a line for the user */
    public OutageWait(long limitNanos, Consumer<String> out, long nowNanos) {
        this.limitNanos = limitNanos;
        this.out = out;
        this.sinceNanos = nowNanos;
    }

    /**
     * Records a failed attempt to use the space.
     *
     * @param tasks the number of unfinished tasks
     * @throws GridUnavailable if the limit has passed, or if waiting cannot help
     */
    public void onFailure(SpaceAddress space, Throwable failure, int tasks, long nowNanos) {
        if (NotAdmitted.revocationIn(failure) != null) {
            throw lost(space, failure, "");
        } else if (tasks == 0) {
            return;
        }
        long waitedNanos = nowNanos - sinceNanos;
        String property = Timeout.SPACE_OUTAGE.property();
        if (waitedNanos >= limitNanos) {
            throw lost(space, failure, "; gave up after " + text(limitNanos) + " (" + property + ")");
        } else if (!hasTold || nowNanos - toldNanos >= REMINDER_NANOS) {
            out.accept((hasTold ? "Still waiting" : "Waiting") + " for the space " + space + ": " + reason(failure)
                    + ". The job has " + QuantityFormat.count(tasks, "unfinished task") + ", and continues "
                    + (limitNanos == Long.MAX_VALUE
                            ? "when the space returns"
                            : "if the space returns within " + text(limitNanos - waitedNanos) + " (" + property + ")"));
            hasTold = true;
            toldNanos = nowNanos;
        }
    }

    /** Counts the limit from now, because no task has been waiting. */
    public void restart(long nowNanos) {
        sinceNanos = nowNanos;
    }

    /** Records the end of the outage. A space that is not new has kept its data, and has only let the job expire. */
    public void onRecovered(SpaceAddress space, boolean wasJobLost, boolean isNewSpace, int tasks) {
        if (wasJobLost && tasks > 0) {
            out.accept("The space " + space.name() + " is back, but "
                    + (isNewSpace ? "has lost the job" : "the job's lease has expired meanwhile") + "; submitting "
                    + QuantityFormat.count(tasks, "unfinished task") + " again");
        } else if (hasTold) {
            out.accept("The space " + space.name() + " is back; the job continues");
        }
    }

    /** Returns the exception for a job that gives up on its space. */
    public static GridUnavailable lost(SpaceAddress space, Throwable failure, String ending) {
        return new GridUnavailable(
                "the connection to the space " + space + " is lost: " + reason(failure) + ending, failure);
    }

    /** Returns the innermost message, which may contain text from another process. */
    private static String reason(Throwable failure) {
        String message = StackTraces.causes(failure).stream()
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .reduce((outer, inner) -> inner)
                .orElse(failure.toString());
        return Texts.cleaned(message, DeathCertificate.MAX_LINE);
    }

    private static String text(long nanos) {
        long seconds = Math.max(1, Math.round(nanos / 1e9));
        return seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
    }
}
