package org.gridspace.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests locks whose owner is another process, which reads its own lock file. */
class RenewedFileLockIT {
    private static final List<String> UNSHARE =
            List.of("unshare", "--user", "--map-root-user", "--pid", "--net", "--mount-proc", "--kill-child");

    @TempDir
    Path directory;

    private final List<Process> started = new ArrayList<>();
    private Path file;

    enum Place {
        BESIDE,
        CONTAINER
    }

    @BeforeEach
    void nameALongPath() throws IOException {
        file = Files.createDirectories(directory.resolve(("d".repeat(200) + "/").repeat(4)))
                .resolve("lock");
    }

    @AfterEach
    void killAll() {
        for (Process process : started) {
            List<ProcessHandle> children = process.children().toList();
            children.forEach(ProcessHandle::destroyForcibly); // unshare then exits, after its child
            if (children.isEmpty()) {
                process.destroyForcibly();
            }
            process.onExit().join();
        }
    }

    @ParameterizedTest
    @EnumSource
    void lock_whoseOwnerKeepsReadingIt_isRefusedUntilTheOwnerIsKilled(Place place) throws Exception {
        assertThat(ask(start(place), "lock", "keep reading")).isEqualTo("true");
        for (int i = 0; i < 5; i++) {
            assertThat(ExclusiveFileLock.isLocked(file)).isTrue();
            assertThat(ExclusiveFileLock.tryAcquireRenewed(file)).isEmpty();
        }

        killAll();

        assertThat(ExclusiveFileLock.isLocked(file)).isFalse();
        ExclusiveFileLock.tryAcquireRenewed(file).orElseThrow().close();
    }

    @ParameterizedTest
    @EnumSource
    void lock_ofThisProcessThatWasRead_isRefusedUntilItIsClosed(Place place) throws Exception {
        Process other = start(place);
        try (ExclusiveFileLock held = ExclusiveFileLock.tryAcquireRenewed(file).orElseThrow()) {
            assertThat(Files.readAllBytes(file)).isNotEmpty();
            assertThat(ask(other, "lock")).isEqualTo("false");
            assertThat(held.isLost()).isFalse();
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted()).isTrue();
        assertThat(file).hasContent(Long.toString(ProcessHandle.current().pid()));
        assertThat(ask(other, "lock")).isEqualTo("true");
    }

    @Test
    void lock_whoseOwnerIsSuspendedWhileReadingIt_isRefused() throws Exception {
        assumeTrue(Os.isLinux());
        Process owner = start(Place.BESIDE);
        assertThat(ask(owner, "lock", "keep reading")).isEqualTo("true");
        assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + owner.pid())
                        .start()
                        .waitFor())
                .isZero();

        assertThat(ExclusiveFileLock.tryAcquireRenewed(file)).isEmpty();
        assertThat(ExclusiveFileLock.describeOwner(file)).isEqualTo(" (pid " + owner.pid() + ")");
    }

    @Test
    void copy_ofALockedFile_isFree() throws Exception {
        assertThat(ask(start(Place.BESIDE), "lock")).isEqualTo("true");
        assertThat(ExclusiveFileLock.isLocked(Files.copy(file, directory.resolve("copy"))))
                .isFalse();
    }

    @Test
    void lock_thatWasRead_soonExcludesAnEarlierReleaseAgain() throws Exception {
        Process earlier = start(Place.BESIDE);
        try (ExclusiveFileLock held = ExclusiveFileLock.tryAcquireRenewed(file).orElseThrow()) {
            assertThat(Files.readAllBytes(file)).isNotEmpty();
            await().until(() -> ask(earlier, "test as before").equals("false"));
            assertThat(held.isLost()).isFalse();
        }
    }

    @Test
    void lock_ofAnEarlierRelease_isRefused() throws Exception {
        Files.createFile(file);
        assertThat(ask(start(Place.BESIDE), "lock as before")).isEqualTo("true");
        assertThat(ExclusiveFileLock.tryAcquireRenewed(file)).isEmpty();
    }

    @Test
    void lock_inAnotherClassLoader_isRefusedAfterItWasRead() throws Exception {
        URL[] classes = {locationOf(ExclusiveFileLock.class), locationOf(DaemonThreads.class)};
        try (ExclusiveFileLock held = ExclusiveFileLock.tryAcquireRenewed(file).orElseThrow();
                var loader = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            assertThat(Files.readAllBytes(file)).isNotEmpty();
            Object second = loader.loadClass(ExclusiveFileLock.class.getName())
                    .getMethod("tryAcquireRenewed", Path.class)
                    .invoke(null, file);
            assertThat(second).isEqualTo(Optional.empty());
            assertThat(held.isLost()).isFalse();
        }
    }

    @Test
    void onLoss_whenTheFileNamesAnotherProcess_isCalled_andClosingLeavesTheFileAlone() throws Exception {
        var lost = new CountDownLatch(1);
        try (ExclusiveFileLock held = ExclusiveFileLock.tryAcquireRenewed(file).orElseThrow()) {
            held.onLoss(lost::countDown);
            Files.writeString(file, "123456789012");
            assertThat(lost.await(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(file).hasContent("123456789012");
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private Process start(Place place) throws Exception {
        List<String> command = new ArrayList<>();
        if (place == Place.CONTAINER) {
            String probe = String.join(" ", UNSHARE) + " true";
            assumeTrue(new ProcessBuilder("sh", "-c", probe).start().waitFor() == 0, "needs user namespaces");
            command.addAll(UNSHARE);
        }
        command.add(Os.java(Path.of(System.getProperty("java.home"))).toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp"));
        command.addAll(List.of(System.getProperty("java.class.path"), Other.class.getName(), file.toString()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        started.add(process);
        assertThat(ask(process, "ready")).isEqualTo("true");
        return process;
    }

    /** Returns the answer to the last request, after checking that the others succeeded. */
    private static String ask(Process process, String... requests) throws IOException {
        String answer = "true";
        for (String request : requests) {
            assertThat(answer).isEqualTo("true");
            process.outputWriter(UTF_8).append(request).append('\n').flush();
            answer = process.inputReader(UTF_8).readLine();
        }
        return answer;
    }

    /** A process that uses a lock file as its standard input tells it to. */
    static final class Other {
        private static final List<Object> HELD = new ArrayList<>();

        private Other() {}

        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
        public static void main(String[] args) throws IOException {
            var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String request = requests.readLine(); request != null; request = requests.readLine()) {
                System.out.println(perform(request, Path.of(args[0])));
            }
        }

        private static boolean perform(String request, Path file) throws IOException {
            return switch (request) {
                case "lock" ->
                    ExclusiveFileLock.tryAcquireRenewed(file).map(HELD::add).isPresent();
                case "lock as before" -> {
                    FileChannel channel = FileChannel.open(file, WRITE);
                    yield HELD.add(channel) && channel.tryLock() != null;
                }
                case "test as before" -> {
                    try (FileChannel channel = FileChannel.open(file, WRITE)) {
                        yield channel.tryLock() != null;
                    }
                }
                case "keep reading" -> {
                    DaemonThreads.start("reader", () -> keepReading(file));
                    yield Files.readAllBytes(file).length > 0;
                }
                default -> true;
            };
        }

        private static void keepReading(Path file) {
            try {
                while (Files.readAllBytes(file).length > 0) {
                    Thread.onSpinWait();
                }
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
