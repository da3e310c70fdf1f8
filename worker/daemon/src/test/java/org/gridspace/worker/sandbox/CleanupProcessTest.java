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

class CleanupProcessTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path temporary;

    private Path folder;
    private CleanupProcess cleanupProcess;
    private final List<Process> processes = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        folder = Files.createDirectory(temporary.resolve("gridspace-sandbox-1-2-3"));
        Files.writeString(folder.resolve("left"), "over");
        cleanupProcess = CleanupProcess.of(folder);
    }

    @AfterEach
    void end() {
        cleanupProcess.close();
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
        long pid = cleanupProcess.pid();
        Process left = marked(cleanupProcess.mark(cleanupProcess.nextChild()));

        cleanupProcess.close();

        assertThat(left.waitFor(5, TimeUnit.SECONDS)).isTrue();
        assertThat(folder).doesNotExist();
        assertThat(ProcessHandle.of(pid).filter(ProcessHandle::isAlive)).isEmpty();
    }

    @Test
    void close_whileTheFolderIsBeingCreated_removesIt() throws Exception {
        Files.move(folder, temporary.resolve("." + folder.getFileName()));

        cleanupProcess.close();

        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void close_always_leavesEverybodyElseAlone() throws Exception {
        Process longerName = marked("-Dgridspace.sandbox=gridspace-sandbox-1-2-34:1:");
        Process otherName = marked("-Dgridspace.sandbox=gridspace-sandbox-1-2-4:1:");
        Process folderOnly = marked(folder.toString());

        cleanupProcess.close();

        assertThat(List.of(longerName, otherName, folderOnly)).allMatch(Process::isAlive);
    }

    @Test
    void kill_ofOneChild_leavesTheOthers() throws Exception {
        Process first = marked(cleanupProcess.mark(1));
        Process eleventh = marked(cleanupProcess.mark(11));

        cleanupProcess.kill(1);

        assertThat(first.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(eleventh.isAlive()).isTrue();
    }

    @Test
    void signals_sentToIt_areIgnored() throws Exception {
        await().atMost(SOON).until(() -> ignoresSignals(cleanupProcess.pid()));
        for (String signal : List.of("TERM", "INT", "HUP", "QUIT")) {
            new ProcessBuilder("kill", "-" + signal, Long.toString(cleanupProcess.pid()))
                    .start()
                    .waitFor();
        }
        Process left = marked(cleanupProcess.mark(1));

        cleanupProcess.kill(1);

        assertThat(left.waitFor(20, TimeUnit.SECONDS)).isTrue();
    }

    /** Returns whether the script has run its first line, which ignores SIGTERM (15). See {@code SigIgn} in proc(5). */
    private static boolean ignoresSignals(long pid) throws Exception {
        return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                .filter(line -> line.startsWith("SigIgn:"))
                .anyMatch(line -> (Long.parseUnsignedLong(line.split("\\s+")[1], 16) >> 14 & 1) == 1);
    }

    @Test
    void session_always_isItsOwn() throws Exception {
        long self = ProcessHandle.current().pid();

        await().atMost(SOON).until(() -> !session(cleanupProcess.pid()).equals(session(self)));
    }

    /** Returns the session ID of a process: field 6 of {@code stat} in proc(5). */
    private static String session(long pid) throws Exception {
        String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[3];
    }

    @Test
    void guardian_thatWasKilled_isReplacedAtOnce() throws Exception {
        long first = cleanupProcess.pid();
        ProcessHandle.of(first).orElseThrow().destroyForcibly();

        await().atMost(SOON).until(() -> cleanupProcess.pid() != first);
        Process left = marked(cleanupProcess.mark(1));
        cleanupProcess.kill(1);
        assertThat(left.waitFor(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void kill_withNobodyThere_hasAnotherGuardianDoIt() throws Exception {
        long first = cleanupProcess.pid();
        Process left = marked(cleanupProcess.mark(1));
        ProcessHandle.of(first).orElseThrow().destroyForcibly();
        await().atMost(SOON)
                .until(() ->
                        ProcessHandle.of(first).filter(ProcessHandle::isAlive).isEmpty());

        cleanupProcess.kill(1);

        assertThat(left.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(cleanupProcess.pid()).isNotEqualTo(first);
    }
}
