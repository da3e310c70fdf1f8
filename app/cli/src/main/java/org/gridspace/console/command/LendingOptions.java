package org.gridspace.console.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gridspace.worker.Lending;
import org.gridspace.worker.idle.Hours;
import org.gridspace.worker.idle.When;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** On which terms a machine is lent. */
final class LendingOptions {
    private static final String ALWAYS = "always";
    private static final String IDLE = "idle";
    private static final long USUAL_AFTER_MILLIS = 60_000;
    private static final double USUAL_LOAD = 0.5;

    @Option(
            names = "--share",
            paramLabel = "OWNER=WEIGHT",
            description =
                    "How much processor time an owner gets beside others, as a whole number; may be repeated. `gridspace shares` names owners. Default: 1 each.")
    private Map<String, Integer> weights = new LinkedHashMap<>();

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            split = ",",
            description = "What this machine has that jobs may need, such as gpu; may be repeated.")
    private List<String> labels = new ArrayList<>();

    @Option(
            names = "--when",
            paramLabel = "always|idle",
            description =
                    "When to run tasks: idle is while nobody uses the machine, at the lowest priority. Default: always.")
    private String when = ALWAYS;

    @Option(
            names = "--idle-after",
            paramLabel = "TIME",
            converter = Milliseconds.class,
            description = "For how long nobody must have used the machine. Default: 1m.")
    private @Nullable Long afterMillis;

    @Option(
            names = "--idle-load",
            paramLabel = "N",
            description =
                    "From how many processors that other programs keep busy the machine counts as used. Default: 0.5.")
    private @Nullable Double load;

    @Option(
            names = "--on-battery",
            paramLabel = "true|false",
            arity = "0..1",
            fallbackValue = "true",
            description =
                    "Whether to run tasks while the machine is on its battery. Default: false with --when idle, else true.")
    private @Nullable Boolean onBattery;

    @Option(
            names = "--hours",
            paramLabel = "FROM-TO",
            description = "At which hours of the day to run tasks, such as 19:30-07:00. Default: all.")
    private @Nullable String hours;

    Lending lending() {
        boolean isIdle = when.equals(IDLE);
        if (!isIdle && !when.equals(ALWAYS)) {
            throw Misuse.of("--when " + when + ": always or idle");
        } else if (!isIdle && (afterMillis != null || load != null)) {
            throw Misuse.of("--idle-after and --idle-load are for --when idle");
        }
        Hours daily = hours == null
                ? Hours.ALL
                : Misuse.checking("--hours", Hours::parse).apply(hours);
        Duration after = Duration.ofMillis(Objects.requireNonNullElse(afterMillis, USUAL_AFTER_MILLIS));
        return Misuse.told(() -> new Lending(
                weights,
                Set.copyOf(labels),
                new When(
                        isIdle,
                        after,
                        Objects.requireNonNullElse(load, USUAL_LOAD),
                        Objects.requireNonNullElse(onBattery, !isIdle),
                        daily)));
    }
}
