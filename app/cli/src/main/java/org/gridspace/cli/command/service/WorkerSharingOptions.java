package org.gridspace.cli.command.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gridspace.cli.command.MillisecondsConverter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.common.ByteSizes;
import org.gridspace.worker.MachineSharingSettings;
import org.gridspace.worker.idle.DailyTimeWindow;
import org.gridspace.worker.idle.RunConditions;
import org.gridspace.worker.peer.PeerSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Declares the options that control when a worker runs tasks and how it shares the machine among owners. */
final class WorkerSharingOptions {
    private static final String ALWAYS = "always";
    private static final String IDLE = "idle";
    private static final String UNLIMITED = "unlimited";
    private static final long MIN_UPLOAD_RATE = 64 << 10;
    private static final long DEFAULT_IDLE_AFTER_MILLIS = 60_000;
    private static final double DEFAULT_IDLE_LOAD = 0.5;

    @Option(
            names = "--share",
            paramLabel = "OWNER=WEIGHT",
            description = "Share of CPU time that an owner gets relative to other owners, as"
                    + " an integer weight; may be repeated. `gridspace shares` lists"
                    + " the owners. Default: 1 for each owner.")
    private Map<String, Integer> weights = new LinkedHashMap<>();

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            split = ",",
            description = "Label for a capability of this machine that jobs can require,"
                    + " such as gpu; may be repeated. Default: none.")
    private List<String> labels = new ArrayList<>();

    @Option(
            names = "--when",
            paramLabel = "always|idle",
            description = "When to run tasks. With idle, tasks run at the lowest priority and only"
                    + " while the machine is not in use. Default: always.")
    private String when = ALWAYS;

    @Option(
            names = "--idle-after",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            description = "Duration for which the machine must be unused before it counts as idle, such as 90s or"
                    + " 5m. Requires --when idle. Default: 1m.")
    private @Nullable Long afterMillis;

    @Option(
            names = "--idle-load",
            paramLabel = "N",
            description = "CPU load from other programs, in cores, at which the machine counts"
                    + " as in use. Requires --when idle. Default: 0.5.")
    private @Nullable Double load;

    @Option(
            names = "--on-battery",
            paramLabel = "true|false",
            arity = "0..1",
            fallbackValue = "true",
            description = "Whether to run tasks while the machine is on battery power."
                    + " Default: false with --when idle, otherwise true.")
    private @Nullable Boolean onBattery;

    @Option(
            names = "--hours",
            paramLabel = "FROM-TO",
            description = "Time of day during which to run tasks, such as 19:30-07:00. Default: all day.")
    private @Nullable String hours;

    @Option(
            names = "--upload",
            paramLabel = "none|lan|all",
            description = "Workers to which this worker uploads the code and inputs of the jobs that it runs. With lan,"
                    + " only workers on the local network get them. The worker downloads from other workers in any"
                    + " case. Default: lan.")
    private String upload = PeerSettings.DEFAULT.upload().toString();

    @Option(
            names = "--upload-rate",
            paramLabel = "SIZE|unlimited",
            description = "Maximum data per second to upload to other workers, such as 512kb or 10mb; a bare number"
                    + " means bytes. Default: unlimited.")
    private String uploadRate = UNLIMITED;

    MachineSharingSettings lending() {
        boolean isIdle = when.equals(IDLE);
        if (!isIdle && !when.equals(ALWAYS)) {
            throw UsageErrors.of("--when " + when + ": must be always or idle");
        } else if (!isIdle && (afterMillis != null || load != null)) {
            throw UsageErrors.of("--idle-after and --idle-load require --when idle");
        }
        DailyTimeWindow daily = hours == null
                ? DailyTimeWindow.ALL
                : UsageErrors.checking("--hours", DailyTimeWindow::parse).apply(hours);
        Duration after = Duration.ofMillis(Objects.requireNonNullElse(afterMillis, DEFAULT_IDLE_AFTER_MILLIS));
        PeerSettings uploads = uploads();
        return UsageErrors.validate(() -> new MachineSharingSettings(
                weights,
                Set.copyOf(labels),
                new RunConditions(
                        isIdle,
                        after,
                        Objects.requireNonNullElse(load, DEFAULT_IDLE_LOAD),
                        Objects.requireNonNullElse(onBattery, !isIdle),
                        daily),
                uploads));
    }

    private PeerSettings uploads() {
        PeerSettings.Upload to = Arrays.stream(PeerSettings.Upload.values())
                .filter(each -> each.toString().equals(upload))
                .findAny()
                .orElseThrow(() -> UsageErrors.of("--upload " + upload + ": must be none, lan or all"));
        if (uploadRate.equals(UNLIMITED)) {
            return new PeerSettings(to, 0);
        }
        long rate = UsageErrors.checking("--upload-rate", ByteSizes::parse).apply(uploadRate);
        if (rate < MIN_UPLOAD_RATE) {
            throw UsageErrors.of("--upload-rate " + uploadRate + ": must be at least " + (MIN_UPLOAD_RATE >> 10)
                    + "kb, or unlimited; to upload nothing, use --upload none");
        }
        return new PeerSettings(to, rate);
    }
}
