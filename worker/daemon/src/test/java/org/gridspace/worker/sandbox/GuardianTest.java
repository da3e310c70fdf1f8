package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardianTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path temporary;

    private Path folder;
    private Guardian guardian;
    private final List<Process> processes = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        folder = Files.createDirectory(temporary.resolve("gridspace-sandbox-1-2-3"));
        Files.writeString(folder.resolve("left"), "over");
        guardian = Guardian.of(folder);
    }

    @AfterEach
    void end() {
        guardian.close();
        processes.forEach(Process::destroyForcibly);
    }

    private Process marked(String mark) throws Exception {
        Process process = new ProcessBuilder("/bin/sh", "-c", "trap '' TERM; sleep 300; :", "sh", mark).start();
        processes.add(process);
        await().atMost(SOON).until(() -> !Marked.by(mark).isEmpty());
        return process;
    }

    @Test
    void close_always_killsWhatIsMarkedAndRemovesTheFolderAndEnds() throws Exception {
        long pid = guardian.pid();
        Process left = marked(guardian.mark(guardian.nextChild()));

        guardian.close();

        assertThat(left.waitFor(5, TimeUnit.SECONDS)).isTrue();
        assertThat(folder).doesNotExist();
        assertThat(ProcessHandle.of(pid).filter(ProcessHandle::isAlive)).isEmpty();
    }

    @Test
    void close_always_leavesEverybodyElseAlone() throws Exception {
        Process longerName = marked("-Dgridspace.sandbox=gridspace-sandbox-1-2-34:1:");
        Process otherName = marked("-Dgridspace.sandbox=gridspace-sandbox-1-2-4:1:");
        Process folderOnly = marked(folder.toString());

        guardian.close();

        assertThat(List.of(longerName, otherName, folderOnly)).allMatch(Process::isAlive);
    }

    @Test
    void kill_ofOneChild_leavesTheOthers() throws Exception {
        Process first = marked(guardian.mark(1));
        Process eleventh = marked(guardian.mark(11));

        guardian.kill(1);

        assertThat(first.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(eleventh.isAlive()).isTrue();
    }

    @Test
    void signals_sentToIt_areIgnored() throws Exception {
        await().atMost(SOON).until(() -> ignoresSignals(guardian.pid()));
        for (String signal : List.of("TERM", "INT", "HUP", "QUIT")) {
            new ProcessBuilder("kill", "-" + signal, Long.toString(guardian.pid()))
                    .start()
                    .waitFor();
        }
        Process left = marked(guardian.mark(1));

        guardian.kill(1);

        assertThat(left.waitFor(20, TimeUnit.SECONDS)).isTrue();
    }

    /** Whether it has come as far as its first line: proc(5), a mask of ignored signals, of which SIGTERM is number 15. */
    private static boolean ignoresSignals(long pid) throws Exception {
        return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                .filter(line -> line.startsWith("SigIgn:"))
                .anyMatch(line -> (Long.parseUnsignedLong(line.split("\\s+")[1], 16) >> 14 & 1) == 1);
    }

    @Test
    void session_always_isItsOwn() throws Exception {
        long self = ProcessHandle.current().pid();

        await().atMost(SOON).until(() -> !session(guardian.pid()).equals(session(self)));
    }

    /** Proc(5), {@code stat}, field 6. */
    private static String session(long pid) throws Exception {
        String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[3];
    }

    @Test
    void guardian_thatWasKilled_isReplacedAtOnce() throws Exception {
        long first = guardian.pid();
        ProcessHandle.of(first).orElseThrow().destroyForcibly();

        await().atMost(SOON).until(() -> guardian.pid() != first);
        Process left = marked(guardian.mark(1));
        guardian.kill(1);
        assertThat(left.waitFor(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void kill_withNobodyThere_hasAnotherGuardianDoIt() throws Exception {
        long first = guardian.pid();
        Process left = marked(guardian.mark(1));
        ProcessHandle.of(first).orElseThrow().destroyForcibly();
        await().atMost(SOON)
                .until(() ->
                        ProcessHandle.of(first).filter(ProcessHandle::isAlive).isEmpty());

        guardian.kill(1);

        assertThat(left.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(guardian.pid()).isNotEqualTo(first);
    }
}
