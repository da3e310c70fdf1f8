package org.gridspace.admin.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.gridspace.admin.finding.Finding;
import org.junit.jupiter.api.Test;

class FillForecastTest {
    private static final long MB = 1 << 20;

    private final FillForecast forecast = new FillForecast();
    private long nowMillis;
    private long pollMillis = 20_000;
    private int copies = 1;
    private Set<String> troubled = Set.of();
    private boolean isFull;

    private static SpaceOverview.ClassFigures sized(String name, long bytes) {
        return new SpaceOverview.ClassFigures(1, name, "acme." + name, 1, 0, 0, 0, bytes, "", false);
    }

    /** Polls a space with 100 MB of heap or 1,000 MB of disk for pages, and returns the last forecast. */
    private Optional<Finding> afterPages(boolean areOnDisk, long... sizes) {
        Optional<Finding> last = Optional.empty();
        for (long size : sizes) {
            nowMillis += pollMillis;
            long heap = 60 * MB + (areOnDisk ? 0 : size);
            long disk = areOnDisk ? 1_200 * MB : 0;
            long free = Math.max(0, disk - copies * size);
            var figures = new SpaceOverview.Figures(
                    0, 0, 0, 0, 0, 0, heap, 160 * MB, free, disk, disk / 6, 0, 0, 0, 0, 0, 0, 0);
            forecast.add(
                    nowMillis, heap, free, List.of(sized("Document", 60 * MB), sized("Page", size)), troubled, isFull);
            last = forecast.of("docs", figures);
        }
        return last;
    }

    @Test
    void steadyGrowth_namesTheGrowingClassAndTheTime_untilItEnds() {
        assertThat(afterPages(false, 2 * MB, 4 * MB, 6 * MB, 8 * MB))
                .as("in the minute that a queue's own problem needs")
                .isEmpty();
        assertThat(afterPages(false, 10 * MB).orElseThrow())
                .isInstanceOf(Finding.class)
                .asString()
                .contains("docs", "15 min", "Page", "6.0 MB a minute", "90 MB of heap");
        assertThat(afterPages(false, 10 * MB)).isEmpty();
    }

    @Test
    void burst_causesNoForecast() {
        assertThat(afterPages(false, 0, 0, 0, 0, 80 * MB)).isEmpty();
    }

    @Test
    void entriesOnDisk_fillTheDiskUpToItsReserve_whichIsOnlyADoubtWhileFarAway() {
        assertThat(afterPages(true, 92 * MB, 94 * MB, 96 * MB, 98 * MB, 100 * MB)
                        .orElseThrow())
                .isInstanceOf(Finding.class)
                .asString()
                .contains("2 h 30 min", "900 MB of disk");
    }

    @Test
    void suddenFlood_isForecastAfterTwentySeconds_ifItFillsTheDiskWithinMinutes() {
        pollMillis = 10_000;
        assertThat(afterPages(true, 0, 0, 0, 0, 0, 0, 10 * MB, 20 * MB)).isEmpty();

        assertThat(afterPages(true, 120 * MB, 220 * MB).orElseThrow())
                .asString()
                .contains("1 min if Page", "of disk");
    }

    @Test
    void backlog_thatBeginsToDrain_getsNoForecast() {
        pollMillis = 1_000;
        assertThat(afterPages(
                        true, LongStream.range(800, 870).map(size -> size * MB).toArray()))
                .isPresent();

        assertThat(afterPages(true, 865 * MB, 860 * MB, 855 * MB, 850 * MB)).isEmpty();
    }

    @Test
    void backlog_whoseProblemHasEnded_getsAForecastOnlyIfItGrowsFurther() {
        troubled = Set.of("acme.Page");
        assertThat(afterPages(false, 2 * MB, 4 * MB, 6 * MB, 8 * MB, 10 * MB)).isPresent();

        troubled = Set.of();
        assertThat(afterPages(false, 12 * MB)).isEmpty();
        assertThat(afterPages(false, 14 * MB, 16 * MB, 18 * MB, 20 * MB)).isPresent();
    }

    @Test
    void growth_beforeTheSpaceWasFull_causesNoForecast() {
        assertThat(afterPages(false, 2 * MB, 4 * MB, 6 * MB, 8 * MB, 10 * MB)).isPresent();

        isFull = true;
        afterPages(false, 12 * MB);
        isFull = false;

        assertThat(afterPages(false, 14 * MB)).isEmpty();
    }

    @Test
    void suddenFlood_countsItsCopyInTheLog() {
        pollMillis = 10_000;
        copies = 2;

        assertThat(afterPages(true, 0, 20 * MB, 40 * MB, 60 * MB).orElseThrow())
                .asString()
                .contains("4 min if Page", "240 MB a minute");
    }

    @Test
    void tinyClass_isNotBlamedForOtherGrowthOfTheHeap() {
        for (long poll = 1; poll < 6; poll++) {
            var classes = List.of(sized("Document", poll * 1_000), sized("Page", poll % 2 * MB));
            forecast.add(poll * 20_000, poll * MB, 0, classes, troubled, false);
        }

        var figures = new SpaceOverview.Figures(0, 0, 0, 0, 0, 0, 60 * MB, 160 * MB, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        assertThat(forecast.of("docs", figures)).isEmpty();
    }

    @Test
    void spaceThatIsFull_getsNoForecast() {
        assertThat(afterPages(false, 60 * MB, 70 * MB, 80 * MB, 90 * MB, 100 * MB))
                .isEmpty();
    }
}
