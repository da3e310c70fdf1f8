package org.gridspace.benchmarks.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class CpuTimeSampleTest {
    @Test
    void millisSince_threadThatHasExited_countsItsTime() throws Exception {
        List<Long> self = List.of(ProcessHandle.current().pid());
        var thread = new Thread(() -> {
            while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < TimeUnit.MILLISECONDS.toNanos(300)) {
                Thread.onSpinWait();
            }
        });
        CpuTimeSample before = CpuTimeSample.of(self);
        thread.start();
        thread.join();
        assertThat(CpuTimeSample.of(self).millisSince(before)).isGreaterThan(250);
    }
}
