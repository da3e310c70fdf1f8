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

    private static long nanosOf(Process process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }
}
