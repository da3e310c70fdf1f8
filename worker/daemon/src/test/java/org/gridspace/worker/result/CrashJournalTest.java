package org.gridspace.worker.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.gridspace.worker.result.CrashJournal.Crash;
import org.gridspace.worker.result.CrashJournal.Tasks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashJournalTest {
    private static final UUID JOB = new UUID(1, 2);
    private static final Tasks TASK = new Tasks(JOB, 7, 1);

    @TempDir
    private Path folder;

    @TempDir
    private Path elsewhere;

    /** Leaves the files of a worker as they are after its process has ended abruptly. */
    private void crashDuring(Tasks... running) throws IOException {
        try (var journal = new CrashJournal(elsewhere, "boot", "victim")) {
            int finished = journal.begin(new Tasks(JOB, 99, 1));
            List.of(running).forEach(journal::begin);
            journal.end(finished);
            for (File file : elsewhere.toFile().listFiles()) {
                Files.copy(file.toPath(), folder.resolve(file.getName()));
            }
        }
    }

    private List<Crash> found(String boot) {
        try (var journal = new CrashJournal(folder, boot, "successor")) {
            return journal.findCrashes();
        }
    }

    @Test
    void findCrashes_afterACrashDuringOneTask_blamesItForEverySuccessor() throws IOException {
        crashDuring(TASK);
        assertThat(found("boot")).containsExactly(new Crash("victim", TASK, true));
        assertThat(found("boot")).containsExactly(new Crash("victim", TASK, true));
    }

    @Test
    void findCrashes_besideAnUntrustedTask_blamesNeither() throws IOException {
        crashDuring(TASK, Tasks.UNTRUSTED);
        assertThat(found("boot")).containsExactly(new Crash("victim", TASK, false));
    }

    @Test
    void findCrashes_duringTwoSubtasksOfOneTask_blamesNeither() throws IOException {
        crashDuring(new Tasks(JOB, 7, 1, 1), new Tasks(JOB, 7, 1, 2));
        assertThat(found("boot")).hasSize(2).noneMatch(Crash::ranAlone);
    }

    @Test
    void findCrashes_duringABatch_blamesNoTask() throws IOException {
        crashDuring(new Tasks(JOB, 7, 20));
        assertThat(found("boot")).singleElement().returns(false, Crash::ranAlone);
    }

    @Test
    void findCrashes_inAnAllocation_findsOnlyOneThatItsShellHasConfirmed() throws IOException {
        try (var journal = new CrashJournal(elsewhere, "boot", "victim", "gridspace-1")) {
            journal.begin(TASK);
            for (File file : elsewhere.toFile().listFiles()) {
                Files.copy(file.toPath(), folder.resolve(file.getName()));
            }
        }
        assertThat(found("boot")).isEmpty();

        Path left = folder.toFile()
                .listFiles((parent, name) -> name.endsWith(".gridspace-1"))[0]
                .toPath();
        Files.move(left, Path.of(left.toString().replace(".gridspace-1", ".running")));

        assertThat(found("boot")).containsExactly(new Crash("victim", TASK, true));
    }

    @Test
    void findCrashes_afterAReboot_findsNone() throws IOException {
        crashDuring(TASK);
        assertThat(found("next boot")).isEmpty();
    }

    @Test
    void findCrashes_workerThatIsAliveOrWasStopped_findsNone() {
        try (var journal = new CrashJournal(folder, "boot", "other")) {
            journal.begin(TASK);
            assertThat(found("boot")).isEmpty();
        }
        assertThat(found("boot")).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }
}
