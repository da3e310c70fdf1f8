package org.gridspace.worker.idle;

import java.time.LocalTime;
import java.util.Optional;

/** Decides from one look at a machine after the other whether it is free. Leaves at once, and comes back late. Confined to one thread. */
final class Verdicts {
    /** Before the first verdict the load has been watched for so long. */
    private static final long FIRST_MILLIS = 1_500;

    /** What is busy in these first moments is likely what was started with this worker. */
    private static final long START_MILLIS = 10_000;

    private final When when;
    private final long startMillis;
    private long calmFromMillis;
    private boolean isLoaded = true;
    private boolean hasBeenCalm;

    /**
     * What was seen.
     *
     * @param load how many processors other programs have kept busy in the last second
     * @param untouchedMillis for how long nobody has typed or pointed
     */
    record Look(double load, long untouchedMillis, boolean isOnBattery, LocalTime time) {}

    Verdicts(When when, long nowMillis) {
        this.when = when;
        this.startMillis = nowMillis;
        this.calmFromMillis = nowMillis + FIRST_MILLIS;
    }

    /** Why tasks may not run; empty if they may. */
    Optional<String> of(Look look, long nowMillis) {
        if (look.load > (isLoaded ? when.load() / 2 : when.load())) {
            boolean isOwnStart = !hasBeenCalm && nowMillis - startMillis < START_MILLIS;
            calmFromMillis = nowMillis
                    + Math.max(FIRST_MILLIS, isOwnStart ? 0 : when.after().toMillis());
        }
        isLoaded = nowMillis < calmFromMillis;
        hasBeenCalm |= !isLoaded;
        if (!when.hours().include(look.time)) {
            return Optional.of("it is outside of its hours, " + when.hours());
        } else if (look.isOnBattery && !when.onBattery()) {
            return Optional.of("the machine runs on its battery");
        } else if (when.isIdleOnly()
                && look.untouchedMillis
                        < Math.max(Inputs.LEAST_MILLIS, when.after().toMillis())) {
            return Optional.of("somebody uses the machine");
        }
        return when.isIdleOnly() && isLoaded
                ? Optional.of("other programs compute, or have of late")
                : Optional.empty();
    }
}
