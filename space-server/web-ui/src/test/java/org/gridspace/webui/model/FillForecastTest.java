package org.gridspace.webui.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FillForecastTest {
    private static final long MB = 1 << 20;

    private final FillForecast forecast = new FillForecast();
    private long nowMillis;

    private static SpaceOverview.ClassFigures sized(String name, long bytes) {
        return new SpaceOverview.ClassFigures(1, name, "acme." + name, 1, 0, 0, 0, bytes, 0, 0, "", false);
    }

    /** Polls every 20 seconds a space with 100 MB of heap or 1,000 MB of disk for pages, and returns the last forecast. */
    private Optional<SpaceOverview.Notice> afterPages(boolean areOnDisk, long... sizes) {
        Optional<SpaceOverview.Notice> last = Optional.empty();
        for (long size : sizes) {
            nowMillis += 20_000;
            long heap = 60 * MB + (areOnDisk ? 0 : size);
            long disk = areOnDisk ? 1_200 * MB : 0;
            var figures = new SpaceOverview.Figures(
                    0, 0, 0, 0, 0, 0, heap, 160 * MB, Math.max(0, disk - size), disk, disk / 6, 0, 0, 0, 0, 0, 0, 0);
            last = forecast.update(
                    "docs", nowMillis, heap, figures, List.of(sized("Document", 60 * MB), sized("Page", size)));
        }
        return last;
    }

    @Test
    void steadyGrowth_namesTheGrowingClassAndTheTime_untilItEnds() {
        assertThat(afterPages(false, 4 * MB, 6 * MB, 8 * MB, 10 * MB).orElseThrow())
                .isInstanceOf(SpaceOverview.Alert.class)
                .asString()
                .contains("docs", "15 min", "Page", "6.0 MB a minute", "90 MB of heap");
        assertThat(afterPages(false, 10 * MB)).isEmpty();
    }

    @Test
    void burst_causesNoForecast() {
        assertThat(afterPages(false, 0, 0, 50 * MB, 80 * MB)).isEmpty();
    }

    @Test
    void entriesOnDisk_fillTheDiskUpToItsReserve_whichIsOnlyADoubtWhileFarAway() {
        assertThat(afterPages(true, 94 * MB, 96 * MB, 98 * MB, 100 * MB).orElseThrow())
                .isInstanceOf(SpaceOverview.Doubt.class)
                .asString()
                .contains("2 h 30 min", "900 MB of disk");
    }

    @Test
    void durableSpace_whileItsFirstLargeEntriesStayInTheHeap_isNotExpectedToFillTheHeap() {
        var figures = new SpaceOverview.Figures(
                0, 0, 0, 0, 0, 0, 40 * MB, 128 * MB, 90_000 * MB, 99_000 * MB, 256 * MB, 0, 0, 0, 0, 0, 0, 0);

        for (long size = MB; size < 40 * MB; size += MB) {
            nowMillis += 20_000;
            assertThat(forecast.update("docs", nowMillis, size, figures, List.of(sized("Page", size)))
                            .isPresent())
                    .as("with %d MB in the heap", size / MB)
                    .isEqualTo(size >= 32 * MB);
        }
    }

    @Test
    void spaceThatIsFull_getsNoForecast() {
        assertThat(afterPages(false, 70 * MB, 80 * MB, 90 * MB, 100 * MB)).isEmpty();
    }
}
