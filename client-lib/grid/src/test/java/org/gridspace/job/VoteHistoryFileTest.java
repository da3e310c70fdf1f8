package org.gridspace.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.gridspace.keys.Identity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which records follow from stored votes. */
class VoteHistoryFileTest {
    private static final long WEEK = Duration.ofDays(7).toMillis();

    private VoteHistoryFile file;

    @BeforeEach
    void chooseFile(@TempDir Path folder) {
        file = new VoteHistoryFile(folder.resolve("shares/votes.txt"));
    }

    private void outvote(int times, String owner, String by, String run, String job) throws IOException {
        var result = new VoteHistory.Outvoted(0, owner, List.of(by.split(" ")), false, run, job);
        file.update(0, votes -> Collections.nCopies(times, result).forEach(votes::add));
    }

    private List<String> records(long nowMillis) throws IOException {
        return file.read(nowMillis).records().stream()
                .map(each -> each.owner() + " " + each.agreed() + ":" + each.outvoted()
                        + (each.excluded() ? " excluded" : ""))
                .toList();
    }

    @Test
    void exclusion_always_needsTwoRuns() throws IOException {
        outvote(9, "liar", "ann bob", "1", "the search");
        assertThat(records(0)).containsExactly("liar 0:9");

        outvote(1, "liar", "ann bob", "2", "the search");
        assertThat(records(0)).containsExactly("liar 0:10 excluded");
    }

    @Test
    void exclusion_ofAnOwnerWithRareErrors_doesNotHappen() throws IOException {
        file.update(0, votes -> votes.addAgreed("old", 2_000));
        outvote(2, "old", "ann bob", "1", "search");
        outvote(2, "old", "ann bob", "2", "search");

        assertThat(records(0)).containsExactly("old 2000:4");
    }

    @Test
    void record_withTime_fadesAndLeavesTheFile() throws IOException {
        file.update(0, votes -> votes.addAgreed("liar", 8));
        outvote(2, "liar", "ann bob", "1", "search");
        outvote(2, "liar", "ann bob", "2", "search");

        file.update(WEEK / 2, _ -> {});
        assertThat(records(WEEK)).containsExactly("liar 4:2");
        assertThat(records(5 * WEEK)).isEmpty();
        file.update(8 * WEEK, _ -> {});
        assertThat(file.path()).isEmptyFile();
    }

    @Test
    void job_whoseResultsVary_spoilsNoRecordAndClearsNoLiar() throws IOException {
        outvote(1, "liar", "ann bob", "1", "search");
        outvote(3, "ann", "bob cy", "2", "dice");
        outvote(1, "bob", "ann cy", "3", "dice");
        outvote(3, "ann", "bob cy", "4", "dice");

        assertThat(records(0)).containsExactly("liar 0:1");
    }

    @Test
    void forget_always_changesNoOtherRecord() throws IOException {
        outvote(1, "liar", "ann bob", "1", "search");
        outvote(1, "ann", "bob cy", "2", "dice");
        outvote(1, "bob", "ann cy", "2", "dice");
        outvote(1, "ann", "bob cy", "3", "sums");

        file.update(0, votes -> votes.forget("ann"));

        assertThat(records(0)).containsExactly("liar 0:1");
    }

    @Test
    void update_bySeveralWritersAtOnce_losesNothing() throws Exception {
        Callable<VoteHistory> writer =
                () -> new VoteHistoryFile(file.path()).update(0, votes -> votes.addAgreed("ann", 1));
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (Future<VoteHistory> each : threads.invokeAll(Collections.nCopies(40, writer))) {
                each.get();
            }
        }

        assertThat(records(0)).containsExactly("ann 40:0");
    }

    @Test
    void read_withDamagedLines_keepsTheOthers() throws IOException {
        outvote(1, "liar", "ann bob", "1", "search");
        Files.write(file.path(), new byte[] {-1, 0, '\n'}, StandardOpenOption.APPEND);
        Files.writeString(file.path(), "agreed 0 ann NaN\noutvoted 0 ann", StandardOpenOption.APPEND);

        assertThat(records(0)).containsExactly("liar 0:1");
    }

    @Test
    void grid_withoutCredentials_hasNoRecords() {
        assertThat(VoteHistoryFile.of(Identity.ANONYMOUS)).isEmpty();
    }
}
