package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads mock {@code /proc} directories, for states that a Java task cannot produce without native code. */
class ProcessMemoryTest {
    @TempDir
    private Path process;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(process.resolve(name).getParent());
        Files.writeString(process.resolve(name), text);
    }

    @Test
    void privateBytes_nameThatLooksLikeAField_countsTheRealFields() throws IOException {
        write("status", "Name:\tRssAnon: 1 kB\nRssAnon:\t  1000 kB\nVmPTE:\t 20 kB\nVmSwap:\t 300 kB\n");
        assertThat(new ProcessMemory(process).privateBytes()).isEqualTo(1_320 << 10);
    }

    @Test
    void privateBytes_firstThreadHasExited_failsInsteadOfReportingNothing() throws IOException {
        write("status", "Name:\tjava\nState:\tZ (zombie)\n");
        assertThatIOException().isThrownBy(new ProcessMemory(process)::privateBytes);
    }

    @Test
    void sharedBytes_pagesMappedManyTimes_countOnce() throws IOException {
        write("status", "RssShmem:\t 900000 kB\n");
        write("smaps_rollup", "Pss_Shmem:      16 kB\n");
        assertThat(new ProcessMemory(process).sharedBytes()).isEqualTo(16 << 10);
    }

    @Test
    void kernelBytes_unixSocketsWithoutDescriptors_countOnlyInANetworkOfItsOwn() throws IOException {
        Files.createDirectory(process.resolve("fd"));
        write("net/unix", "Num RefCount\n" + "0000: 00000003 00000000 00000000 0001 03  4711\n".repeat(1_002));
        assertThat(new ProcessMemory(process).kernelBytes(true, Long.MAX_VALUE)).isGreaterThan(100L << 20);
        assertThat(new ProcessMemory(process).kernelBytes(false, Long.MAX_VALUE))
                .isZero();
    }

    @Test
    void visibleKernelBytes_countsEveryDescriptorAsAPipe() throws IOException {
        for (int i = 0; i < 16; i++) {
            write("fd/" + i, "");
        }
        assertThat(new ProcessMemory(process).visibleKernelBytes(true)).isEqualTo(1 << 20);
    }

    @Test
    void isExiting_firstThreadHasExited_dependsOnTheOtherThreads() throws IOException {
        write("task/1/status", "State:\tZ (zombie)\n");
        write("task/2/status", "State:\tR (running)\n");
        assertThat(new ProcessMemory(process).isExiting()).isTrue();

        write("task/3/status", "State:\tR (running)\nRssAnon:\t 1000 kB\n");
        assertThat(new ProcessMemory(process).isExiting()).isFalse();
    }
}
