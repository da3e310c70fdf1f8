package org.gridspace.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.gridspace.disk.Os;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the checks of free disk space, which precede each stored value, do not read the table of mounts. */
class FreeSpaceCostTest {
    private static final Path COUNTERS = Path.of("/proc/thread-self/io");
    private static final int CALLS = 100;

    @TempDir
    private Path root;

    /** Returns the number of system calls with which this thread has read files. */
    private static long reads() throws IOException {
        return Long.parseLong(Files.readString(COUNTERS).replaceAll("(?s).*syscr: (\\d+).*", "$1"));
    }

    private static long readsOfRepeating(Callable<?> call) throws Exception {
        assumeTrue(Files.isReadable(COUNTERS));
        call.call(); // these two load classes
        reads();
        long before = reads();
        for (int i = 0; i < CALLS; i++) {
            call.call();
        }
        return reads() - before;
    }

    @Test
    void usableBytes_repeatedly_readsNoFile() throws Exception {
        assertThat(readsOfRepeating(() -> Os.usableBytes(root))).isLessThan(CALLS);
    }

    @Test
    void usableBytes_missingFolder_throws() {
        assertThatThrownBy(() -> Os.usableBytes(root.resolve("missing"))).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void isUsable_foldersOfTwoJobsInTurn_readsNoFile() throws Exception {
        Path one = Files.createDirectory(root.resolve("one"));
        Path other = Files.createDirectory(root.resolve("other"));

        assertThat(readsOfRepeating(() -> ResultFolder.isUsable(one) == ResultFolder.isUsable(other)))
                .isLessThan(CALLS);
    }
}
