package org.gridspace.admin.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.insight.Answer;
import org.junit.jupiter.api.Test;

class SpaceAccountTest {
    private static Finding ofFullDisk(long largestBytes) {
        return of(new Answer.Shortage(true, false, true, "it has 1 MB free"), largestBytes);
    }

    private static Finding of(Answer.Shortage shortage, long largestBytes) {
        return SpaceAccount.of(
                        new CommandHints("shop", ""),
                        new Answer.Accounts(1, 0, 0, List.of(), 0, shortage, "acme.Order", largestBytes))
                .problems()
                .get(0);
    }

    @Test
    void fullHeap_always_namesTheClassAndTheHeapsOption() {
        assertThat(of(new Answer.Shortage(true, false, false, "it is at its limit"), 300 << 10))
                .asString()
                .contains("refuses writes; Order", "300 KB", "in the heap: it is at its limit", "-Xmx");
    }

    @Test
    void fullDisk_thatRefusesResults_saysSo() {
        assertThat(of(new Answer.Shortage(true, true, true, "it has 1 MB free"), 0))
                .asString()
                .contains("refuses writes and results", "it has 1 MB free");
    }

    @Test
    void fullDisk_withABacklog_namesItsClass() {
        assertThat(ofFullDisk(200_000_000)).asString().contains("Order takes the most room", "Take or remove entries");
    }

    @Test
    void fullDisk_withHardlyAnyEntries_blamesNoClass() {
        assertThat(ofFullDisk(1_900))
                .asString()
                .contains("Make room on that disk")
                .doesNotContain("Order", "remove");
    }
}
