package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ExclusiveFileLockTest {
    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void name() {
        file = directory.resolve("lock");
    }

    /** The operating system's lock belongs to the process, and closing any channel of the file releases it. */
    @Test
    void of_claimedByThisProcess_isRefusedAndKeepsOthersOut() throws Exception {
        try (ExclusiveFileLock first = ExclusiveFileLock.tryAcquire(file).orElseThrow()) {
            assertThat(ExclusiveFileLock.tryAcquire(file)).isEmpty();
            assertThat(ExclusiveFileLock.isLocked(file)).isTrue();
            assertThat(ExclusiveFileLock.describeOwner(file)).contains(" (pid ");
            assertThat(claimElsewhere()).isEqualTo("taken");
        }
    }

    @Test
    void of_underAnotherName_isRefused() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        try (ExclusiveFileLock first = ExclusiveFileLock.tryAcquire(file).orElseThrow()) {
            assertThat(ExclusiveFileLock.tryAcquire(link.resolve("lock"))).isEmpty();
        }
    }

    @Test
    void close_letsOthersIn() throws Exception {
        ExclusiveFileLock.tryAcquire(file).orElseThrow().close();
        assertThat(ExclusiveFileLock.isLocked(file)).isFalse();
        assertThat(claimElsewhere()).isEqualTo("free");
    }

    /** After a power cut, the kernel gives out the same IDs again, to processes and threads alike. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void tryAcquireRenewed_whenTheLastOwnersIdIsAThreadOfThisProcess_succeeds() throws Exception {
        String link = Files.readSymbolicLink(Path.of("/proc/thread-self")).toString();
        long thread = Long.parseLong(link.substring(link.lastIndexOf('/') + 1));
        Files.writeString(file, new LockOwner(thread, LockOwner.thisProcess().namespace(), "1").text());

        try (ExclusiveFileLock held = ExclusiveFileLock.tryAcquireRenewed(file).orElseThrow()) {
            assertThat(held.isLost()).isFalse();
        }
    }

    private String claimElsewhere() throws IOException, InterruptedException {
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName(),
                        file.toString())
                .inheritIO()
                .start();
        return switch (other.waitFor()) {
            case Other.FREE -> "free";
            case Other.TAKEN -> "taken";
            default -> "failed";
        };
    }

    /** A separate process whose exit code reports whether it could lock a file. */
    static final class Other {
        static final int FREE = 10;
        static final int TAKEN = 11;

        private Other() {}

        public static void main(String[] args) throws IOException {
            System.exit(ExclusiveFileLock.tryAcquire(Path.of(args[0])).isPresent() ? FREE : TAKEN);
        }
    }
}
