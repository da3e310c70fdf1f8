package org.gridspace.worker.idle;

import java.time.LocalTime;
import java.util.Optional;

/**
 * Decides from successive observations of a machine whether it is free for tasks. The machine counts as busy
 * immediately, but as free again only after a delay. Confined to one thread.
 */
final class IdleEvaluator {
    static final String IN_USE = "somebody is using the machine";

    /** The time for which the load is observed before the machine can first count as free. */
    private static final long MIN_OBSERVATION_MILLIS = 1_500;

    /** Load during this initial period probably comes from programs that were started together with this worker. */
    private static final long START_MILLIS = 10_000;

    private final RunConditions conditions;
    private final long startMillis;
    private long idleFromMillis;
    private boolean isLoaded = true;
    private boolean hasBeenIdle;

    /**
     * One observation of the machine.
     *
     * @param load the number of cores that other programs kept busy in the last second
     * @param untouchedMillis the time since the last keyboard or mouse input
     */
    record Observation(double load, long untouchedMillis, boolean isOnBattery, LocalTime time) {}

    IdleEvaluator(RunConditions conditions, long nowMillis) {
        this.conditions = conditions;
        this.startMillis = nowMillis;
        this.idleFromMillis = nowMillis + MIN_OBSERVATION_MILLIS;
    }

    /** Returns the reason why tasks may not run, or empty if they may. */
    Optional<String> of(Observation observation, long nowMillis) {
        if (observation.load > (isLoaded ? conditions.load() / 2 : conditions.load())) {
            boolean isOwnStart = !hasBeenIdle && nowMillis - startMillis < START_MILLIS;
            idleFromMillis = nowMillis
                    + Math.max(
                            MIN_OBSERVATION_MILLIS,
                            isOwnStart ? 0 : conditions.after().toMillis());
        }
        isLoaded = nowMillis < idleFromMillis;
        hasBeenIdle |= !isLoaded;
        if (!conditions.hours().include(observation.time)) {
            return Optional.of("the time is outside its working hours, " + conditions.hours());
        } else if (observation.isOnBattery && !conditions.onBattery()) {
            return Optional.of("the machine is running on battery");
        } else if (conditions.isIdleOnly()
                && observation.untouchedMillis
                        < Math.max(
                                UserActivityProbe.MIN_IDLE_MILLIS,
                                conditions.after().toMillis())) {
            return Optional.of(IN_USE);
        }
        return conditions.isIdleOnly() && isLoaded
                ? Optional.of("other programs are using the CPU or did so recently")
                : Optional.empty();
    }
}
