package org.gridspace.worker.idle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleTest {
    private static final RunConditions IDLE =
            new RunConditions(true, Duration.ofMinutes(1), 0.5, false, DailyTimeWindow.ALL);
    private static final long NOW = 1_800_000_000_000L;

    @TempDir
    private Path root;

    private static IdleEvaluator.Observation load(double processors) {
        return new IdleEvaluator.Observation(processors, Long.MAX_VALUE, false, LocalTime.NOON);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    @Test
    void of_loadThatComesAndGoes_leavesAtOnceAndReturnsOnlyAfterAMinuteOfLess() {
        var evaluator = new IdleEvaluator(IDLE, 0);
        assertThat(evaluator.of(load(2), 1_000)).isPresent();
        assertThat(evaluator.of(load(0), 3_000)).isEmpty();
        assertThat(evaluator.of(load(0.4), 4_000)).isEmpty();
        assertThat(evaluator.of(load(0.6), 5_000)).get().asString().contains("other programs");
        assertThat(evaluator.of(load(0.4), 64_000)).isPresent();
        assertThat(evaluator.of(load(0.2), 123_000)).isPresent();
        assertThat(evaluator.of(load(0.2), 125_000)).isEmpty();
    }

    @Test
    void of_inputBatteryAndHours_eachKeepTasksAway() {
        var nights = new IdleEvaluator(
                new RunConditions(true, Duration.ofMinutes(1), 0.5, false, DailyTimeWindow.parse("19:30-7")), 0);
        LocalTime night = LocalTime.of(2, 0);
        assertThat(nights.of(new IdleEvaluator.Observation(0, 61_000, false, night), 9_000))
                .isEmpty();
        assertThat(nights.of(new IdleEvaluator.Observation(0, 59_000, false, night), 9_000))
                .contains("somebody is using the machine");
        assertThat(nights.of(new IdleEvaluator.Observation(0, 61_000, true, night), 9_000))
                .get()
                .asString()
                .contains("battery");
        assertThat(nights.of(new IdleEvaluator.Observation(0, 61_000, false, LocalTime.of(7, 0)), 9_000))
                .get()
                .asString()
                .contains("19:30-07:00");
        assertThatThrownBy(() -> DailyTimeWindow.parse("25-3")).hasMessageContaining("19:30-07:00");
    }

    @Test
    void look_atLinuxsCounters_leavesOutThisProcessAndWhatIsNice() throws IOException {
        long[] own = {0};
        var load = new CpuLoadSampler(root, () -> own[0]);
        write("proc/stat", "cpu  1000 0 0 0\n");
        load.sample(0);
        write("proc/stat", "cpu  1090 800 0 0\n");
        own[0] = 200;
        assertThat(load.sample(1_000)).isEqualTo(0.7);
    }

    @Test
    void lastMillis_terminalsAndDesktops_isTheLatestOfAll() throws IOException {
        Map<String, String> says = new HashMap<>();
        var inputs = new UserActivityProbe(root, command -> says.getOrDefault(command.get(0), ""), true);
        assertThat(inputs.lastMillis(NOW)).isZero();
        Files.setAttribute(write("dev/pts/ptmx", ""), "lastAccessTime", FileTime.fromMillis(NOW));
        Files.setAttribute(write("dev/tty2", ""), "lastAccessTime", FileTime.fromMillis(NOW - 90_000));
        Files.setAttribute(write("dev/pts/3", ""), "lastAccessTime", FileTime.fromMillis(NOW - 70_000));
        assertThat(inputs.lastMillis(NOW)).isEqualTo(NOW - 70_000);

        write("run/systemd/sessions/2", "TYPE=wayland\nCLASS=user\n");
        says.put("loginctl", "IdleHint=no\n");
        assertThat(inputs.lastMillis(NOW + 1_000)).isEqualTo(NOW + 1_000);
        says.put("loginctl", "IdleHint=yes\n");
        assertThat(inputs.lastMillis(NOW + 5_000)).isEqualTo(NOW + 1_000);
        says.put("xprintidle", "250\n");
        assertThat(inputs.lastMillis(NOW + 9_000)).isEqualTo(NOW + 8_750);
    }

    @ParameterizedTest
    @CsvSource({
        "LockedHint=yes, Active=yes, false",
        "LockedHint=no, Active=no, false",
        "LockedHint=no, Active=yes, true"
    })
    void lastMillis_desktopThatIsNeverIdle_isInUseOnlyWhileUnlockedAndInFront(
            String locked, String active, boolean isUsed) throws IOException {
        write("run/systemd/sessions/2", "TYPE=x11\nCLASS=user\n");
        var inputs = new UserActivityProbe(root, command -> String.join("\n", "IdleHint=no", locked, active), false);
        assertThat(inputs.lastMillis(NOW)).isEqualTo(isUsed ? NOW : 0);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1799999000000000, false"})
    void start_desktopInUse_saysWhetherItHasNeverReportedIdleness(long since, boolean isSilent) throws Exception {
        write("proc/stat", "cpu  1000 0 0 0\n");
        write("run/systemd/sessions/2", "TYPE=wayland\nCLASS=user\n");
        var reason = new CompletableFuture<String>();
        try (var monitor = new IdleMonitor(IDLE, root, command -> "IdleHint=no\nIdleSinceHint=" + since)) {
            monitor.start(reason::complete);
            assertThat(reason.get(1, TimeUnit.MINUTES)).contains("somebody is using");
            assertThat(reason.get().contains("never reported")).isEqualTo(isSilent);
        }
    }

    @Test
    void isOnBattery_onlyAMousesDrains_isFalse() throws IOException {
        var inputs = new UserActivityProbe(root, command -> "", false);
        write("sys/class/power_supply/mouse/status", "Discharging\n");
        write("sys/class/power_supply/mouse/scope", "Device\n");
        assertThat(inputs.isOnBattery()).isFalse();
        write("sys/class/power_supply/BAT0/status", "Discharging\n");
        assertThat(inputs.isOnBattery()).isTrue();
    }
}
