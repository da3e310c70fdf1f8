package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class CpuTimeReaderTest {
    @Test
    void nanos_runningProcess_agreesWithTheJdk() throws IOException {
        Process busy = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
        try {
            await().until(() -> nanosOf(busy) > 0);
            long before = nanosOf(busy);

            long read = new CpuTimeReader(busy.toHandle(), false).nanos();

            assertThat(read).isBetween(before, nanosOf(busy));
        } finally {
            busy.destroyForcibly();
        }
    }

    @Test
    void nanos_measuredBeforeTheLauncherHadAChild_countsTheChildOnceStarted() throws IOException {
        Process launcher = new ProcessBuilder("sh", "-c", "read line; while :; do :; done & wait").start();
        try {
            var reader = new CpuTimeReader(launcher.toHandle(), false);
            assertThat(reader.processes()).hasSize(1);
            launcher.getOutputStream().close();
            await().until(() -> launcher.children().findAny().isPresent());

            reader.started();

            await().until(() -> reader.nanos() > nanosOf(launcher));
        } finally {
            launcher.descendants().forEach(ProcessHandle::destroyForcibly);
            launcher.destroyForcibly();
        }
    }

    private static long nanosOf(Process process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }
}
