package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlGroupTest {
    @TempDir
    private Path root;

    private void write(String file, String line) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), line + "\n");
    }

    @Test
    void limits_ofAContainer_areReadAtTheTop() throws IOException {
        write("proc/self/cgroup", "0::/");
        write("sys/fs/cgroup/memory.max", "6442450944");
        write("sys/fs/cgroup/cpu.max", "150000 100000");

        assertThat(new ControlGroup(root).memoryBytes()).isEqualTo(6L << 30);
        assertThat(new ControlGroup(root).processors()).isEqualTo(2);
    }

    @Test
    void obtainableBytes_withZfs_includesItsCacheAboveTheMinimum() throws IOException {
        write("proc/meminfo", "MemAvailable:    2 kB");
        write("proc/spl/kstat/zfs/arcstats", "c_min        4    1000\nsize         4    9000\nhdr_size     4    70");

        assertThat(new ControlGroup(root).obtainableBytes()).isEqualTo(2_048 + 8_000);
    }

    @Test
    void limits_ofNestedGroups_areTheLowest() throws IOException {
        write("proc/self/cgroup", "0::/pod/container");
        write("sys/fs/cgroup/pod/memory.max", "1000");
        write("sys/fs/cgroup/pod/cpu.max", "max 100000");
        write("sys/fs/cgroup/pod/container/memory.max", "max");
        write("sys/fs/cgroup/pod/container/cpu.max", "10000 100000");

        assertThat(new ControlGroup(root).memoryBytes()).isEqualTo(1000);
        assertThat(new ControlGroup(root).processors()).isEqualTo(1);
    }

    @Test
    void maxProcesses_ofGroupsAndKernel_isTheLowest() throws IOException {
        write("proc/self/cgroup", "0::/user/node");
        write("proc/sys/kernel/pid_max", "32768");
        write("proc/sys/kernel/threads-max", "9000");
        write("sys/fs/cgroup/user/node/pids.max", "max");
        assertThat(new ControlGroup(root).maxProcesses()).isEqualTo(9000);

        write("sys/fs/cgroup/user/pids.max", "3000");
        assertThat(new ControlGroup(root).maxProcesses()).isEqualTo(3000);
    }

    @Test
    void limits_withoutControlGroups_areAbsent() {
        assertThat(new ControlGroup(root).memoryBytes()).isEqualTo(Long.MAX_VALUE);
        assertThat(new ControlGroup(root).processors()).isEqualTo(Integer.MAX_VALUE);
    }
}
