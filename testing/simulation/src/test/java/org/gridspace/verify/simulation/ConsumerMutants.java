package org.gridspace.verify.simulation;

import java.lang.reflect.Constructor;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gridspace.client.Schedule;
import org.gridspace.verify.SimulationVerifier;
import org.gridspace.verify.check.Violation;

/**
 * Faults of consumers, schedules and the engine. Each one is caused by replacing the results of the methods that prevent it.
 * An instance runs a seed with a mutant, and returns the violations of the kind that the mutant should cause.
 */
public final class ConsumerMutants implements BiFunction<String, Long, List<String>> {
    /** The last of the seeds that the default tests run. */
    static final int USUAL_SEEDS = 40;

    private static final String TIMING = "org.gridspace.client.ScheduleTiming";

    static final Map<String, Mutant> ALL = Map.of(
            "a suspect goes back at every token of a slow limit",
            new Mutant(
                    13,
                    USUAL_SEEDS,
                    Violation.Kind.PROGRESS,
                    Map.of("org.gridspace.client.consumer.ClaimAdmission.mayReturnSuspect", arguments -> true)),
            "invalid results are sent again forever",
            new Mutant(
                    7,
                    USUAL_SEEDS,
                    Violation.Kind.PROGRESS,
                    Map.of("org.gridspace.client.RequestRefused.isInvalid", arguments -> false)),
            "a broken consumer never steps aside",
            new Mutant(
                    33,
                    10 * USUAL_SEEDS,
                    Violation.Kind.HANDLERS,
                    Map.of("org.gridspace.client.consumer.StepAsideRule.isFailing", arguments -> false)),
            "a token retries the claims of all classes",
            new Mutant(
                    12,
                    USUAL_SEEDS,
                    Violation.Kind.WORK,
                    Map.of("org.gridspace.server.engine.work.EntryMatcher.isOpenedBy", arguments -> true)),
            "a schedule believes a wrong clock",
            new Mutant(
                    18,
                    USUAL_SEEDS,
                    Violation.Kind.PROGRESS,
                    Map.of(
                            TIMING + ".of",
                            ConsumerMutants::timingByProgramClock,
                            TIMING + ".latestPlausibleMillis",
                            arguments -> Long.MAX_VALUE)));

    private static volatile Map<String, Function<Object[], Object>> replaced = Map.of();

    /**
     * @param seed the seed to try first
     * @param lastSeed the end of the range of seeds that must find the mutant
     */
    record Mutant(long seed, long lastSeed, Violation.Kind kind, Map<String, Function<Object[], Object>> results) {}

    /** Returns an instance that works on a copy of Gridspace's classes. It runs one seed at a time. */
    @SuppressWarnings("unchecked") // the copy implements the same interface
    static BiFunction<String, Long, List<String>> inOwnClassLoader() throws ReflectiveOperationException {
        var loader = new MutatingClassLoader(ALL.values().stream()
                .flatMap(mutant -> mutant.results().keySet().stream())
                .collect(Collectors.toSet()));
        return (BiFunction<String, Long, List<String>>) loader.loadClass(ConsumerMutants.class.getName())
                .getConstructor()
                .newInstance();
    }

    /** Returns all violations if no mutant has the name. */
    @Override
    public List<String> apply(String name, Long seed) {
        Mutant mutant = ALL.get(name);
        replaced = mutant == null ? Map.of() : mutant.results();
        return new SimulationVerifier(SimulationSettings.CONSUMERS)
                .run(seed).violations().stream()
                        .filter(violation -> mutant == null || violation.kind() == mutant.kind())
                        .map(Violation::explanation)
                        .toList();
    }

    /** Tells a mutated method whether to return {@link #result}. */
    public static boolean isReplaced(String method) {
        return replaced.containsKey(method);
    }

    /** Returns the result of a mutated method. */
    public static Object result(String method, Object[] arguments) {
        return Objects.requireNonNull(replaced.get(method)).apply(arguments);
    }

    /** Computes the next time from the later of the stored time and the program's clock, and waits until that clock shows it. */
    private static Object timingByProgramClock(Object[] arguments) {
        var schedule = (Schedule) arguments[0];
        long now = (Long) arguments[2];
        long next = schedule.next(Instant.ofEpochMilli(Math.max((Long) arguments[1], now)))
                .toEpochMilli();
        long period = schedule.next(Instant.ofEpochMilli(next)).toEpochMilli() - next;
        try {
            Constructor<?> timing = Class.forName(TIMING).getDeclaredConstructor(long.class, long.class, long.class);
            timing.setAccessible(true);
            return timing.newInstance(next - period, next, next - now);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the mutant no longer fits " + TIMING, e);
        }
    }
}
