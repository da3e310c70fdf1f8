package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.gridspace.disk.ControlGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadSamplerTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path root;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    /** Returns the seconds of an hour in which a load with the given course is published. */
    private List<Integer> published(IntUnaryOperator percentAtSecond) {
        var sampler = new LoadSampler(new ControlGroup(root), 0);
        return IntStream.iterate(5, second -> second <= 3_600, second -> second + 5)
                .filter(second -> sampler.offer(
                        new LoadSampler.Load(percentAtSecond.applyAsInt(second), 4, 100 + second % 7, 1_000),
                        second * SECOND))
                .boxed()
                .toList();
    }

    @Test
    void offer_idleMachine_publishesOnce() {
        assertThat(published(second -> second % 7)).containsExactly(5);
    }

    @Test
    void offer_workBeginsAndEnds_publishesBothAtOnce() {
        assertThat(published(second -> second >= 20 && second < 40 ? 97 : 2)).containsExactly(5, 20, 40);
    }

    @Test
    void offer_restlessMachine_publishesOnceAMinute() {
        assertThat(published(second -> second % 100)).hasSizeBetween(60, 65);
    }

    @Test
    void sample_inAContainer_comparesItsUsageWithItsLimits() throws IOException {
        write("proc/meminfo", "MemTotal:  64000000 kB\nMemFree:  1000 kB\nMemAvailable:  32000000 kB");
        write("proc/self/cgroup", "0::/pod/worker");
        write("sys/fs/cgroup/pod/cpu.max", "50000 100000");
        write("sys/fs/cgroup/pod/cpu.stat", "usage_usec 7000000");
        write("sys/fs/cgroup/pod/memory.max", "200000000");
        write("sys/fs/cgroup/pod/memory.current", "150000000");
        write("sys/fs/cgroup/pod/memory.stat", "active_file 1\ninactive_file 30000000");
        var sampler = new LoadSampler(new ControlGroup(root), 0);
        assertThat(sampler.sample(SECOND)).isFalse();
        write("sys/fs/cgroup/pod/cpu.stat", "usage_usec 9000000");

        assertThat(sampler.sample(6 * SECOND)).isTrue();

        assertThat(sampler.attribute()).isEqualTo("80% of 1 cores, 120/200 MB");
    }
}
