package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressBarTest {
    private static final long SECOND = 1_000_000_000;

    private final StringBuilder text = new StringBuilder();
    private final StatusLine line = new StatusLine(text::append);
    private final ProgressMeter meter = new ProgressMeter(0);

    @Test
    void update_shortJobOnAPipe_printsOnlyTheLastLine() {
        var bar = new ProgressBar(line, false, "rendering");

        for (int done = 0; done <= 200; done++) {
            bar.update(meter.measure(done, 200, done * SECOND / 50));
        }
        bar.close();

        assertThat(text).hasToString("rendering [##########] 100 %  200 of 200  50/s  in 4 s" + System.lineSeparator());
    }

    @Test
    void update_longJobOnAPipe_printsEveryTenSecondsAndAtTheEnd() {
        var bar = new ProgressBar(line, false, "rendering");

        for (int second = 0; second <= 25; second++) {
            bar.update(meter.measure(8L * second, 200, second * SECOND));
        }
        bar.close();

        assertThat(text.toString().lines())
                .containsExactly(
                        "rendering [####......] 40 %  80 of 200  8.0/s  15 s left",
                        "rendering [########..] 80 %  160 of 200  8.0/s  5 s left",
                        "rendering [##########] 100 %  200 of 200  8.0/s  in 25 s");
    }

    @Test
    void update_largeCounts_abbreviatesThemAndNamesTheWorkers() {
        meter.recordWorker("a");
        meter.recordWorker("b");
        meter.recordWorker("a");

        new ProgressBar(line, false, "trials").update(meter.measure(42_000_000, 100_000_000, 20 * SECOND));

        assertThat(text.toString().lines())
                .containsExactly("trials [####......] 42 %  42M of 100M  2.1M/s  28 s left  2 workers");
    }

    @Test
    void update_unknownTotalOnAPipe_printsCountAndRateEveryTenSeconds() {
        var bar = new ProgressBar(line, false, "lines");

        for (int second = 0; second <= 24; second++) {
            bar.update(meter.measure(second / 2, -1, second * SECOND));
        }
        bar.close();

        assertThat(text.toString().lines())
                .containsExactly("lines 5 done  30/min", "lines 10 done  30/min", "lines 12 done  30/min");
    }

    @Test
    void update_onATerminal_drawsOverTheLineAtMostTenTimesASecond() {
        var bar = new ProgressBar(line, true, "x");

        bar.update(meter.measure(0, 4, 0));
        bar.update(meter.measure(1, 4, 1_000));
        bar.update(meter.measure(2, 4, SECOND));
        bar.update(meter.measure(4, 4, SECOND));
        bar.close();

        assertThat(text.toString().split("\r"))
                .containsExactly(
                        "",
                        "x [..........] 0 %  0 of 4",
                        "x [#####.....] 50 %  2 of 4  2.0/s  1 s left",
                        "x [##########] 100 %  4 of 4  4.0/s  in 1 s " + System.lineSeparator());
    }

    @Test
    void update_nothingToDo_printsNothing() {
        var bar = new ProgressBar(line, false, "x");

        bar.update(meter.measure(0, 0, 0));
        bar.close();

        assertThat(text).isEmpty();
    }

    @Test
    void print_whileABarIsShown_clearsAndRedrawsIt() {
        line.show("bar");

        line.print("output\n");

        assertThat(text).hasToString("\rbar\r   \routput\nbar");
    }

    @Test
    void measure_afterTheWorkHasSlowedDown_usesTheRecentRate() {
        meter.measure(9_000, 10_000, SECOND);
        for (int second = 2; second < 41; second++) {
            meter.measure(9_000 + 10L * (second - 1), 10_000, second * SECOND);
        }

        assertThat(meter.measure(9_400, 10_000, 41 * SECOND).timeLeft()).contains(Duration.ofSeconds(60));
    }
}
