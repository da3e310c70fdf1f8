package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.grid.terminal.StatusLine;
import org.gridspace.grid.upload.UploadMonitor;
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
    void close_lastResultsCameInABurst_showsTheAverageRate() {
        var bar = new ProgressBar(line, false, "rendering");

        for (int done = 0; done <= 200; done++) {
            bar.update(meter.measure(done, 200, 39 * SECOND + done * SECOND / 200));
        }
        bar.close();

        assertThat(text.toString().lines()).endsWith("rendering [##########] 100 %  200 of 200  5.0/s  in 40 s");
    }

    @Test
    void update_largeCounts_abbreviatesThemAndNamesTheWorkers() {
        meter.recordWorker("a", "ash", SECOND);
        meter.recordWorker("b", "birch", SECOND);
        meter.recordWorker("a", "ash", 2 * SECOND);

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
    void stop_afterAFailure_namesItAndNoTimeLeft() {
        var bar = new ProgressBar(line, false, "x");

        bar.update(meter.measure(1, 10, SECOND));
        bar.stop(meter.measure(4, 10, 2 * SECOND), 1);

        assertThat(text.toString().lines())
                .singleElement()
                .asString()
                .contains("4 of 10", "1 failed", "stopped after 2 s")
                .doesNotContain("left");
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
        line.show(this, "bar");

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

    /** Returns the lines that a terminal shows for the text. */
    private List<String> screen() {
        List<StringBuilder> rows = new ArrayList<>(List.of(new StringBuilder()));
        int row = 0;
        int column = 0;
        for (char each : text.toString().replace("\u001b[A", "^").toCharArray()) {
            if (each == '^') {
                row--;
            } else if (each == '\r' || each == '\n') {
                column = 0;
                row += each == '\n' ? 1 : 0;
                rows.add(new StringBuilder());
            } else {
                rows.get(row).replace(column, column + 1, String.valueOf(each));
                column++;
            }
        }
        return rows.stream()
                .map(each -> each.toString().strip())
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private PrintStream program() {
        return new PrintStream(
                line.above(new OutputStream() {
                    @Override
                    public void write(int b) {
                        text.append((char) b);
                    }
                }),
                true,
                StandardCharsets.UTF_8);
    }

    @Test
    void show_programHasBegunALine_startsTheBarBelowIt() {
        program().print("round 2: ");

        line.show("a", "bar");

        assertThat(screen()).map(String::strip).containsExactly("round 2:", "bar");
    }

    @Test
    void above_programPrintsWhileTwoBarsRun_keepsEveryLineReadable() {
        PrintStream program = program();

        line.show("a", "first bar, at the start");
        line.show("b", "second bar");
        program.print("saved");
        line.show("a", "first bar");
        program.println(" 1");
        assertThat(screen()).containsExactly("saved 1", "first bar", "second bar");

        line.keep("b");
        program.println("saved 2");
        line.keep("a");
        program.println("end");
        assertThat(screen()).containsExactly("saved 1", "second bar", "saved 2", "first bar", "end");
    }

    @Test
    void update_longLabelOnANarrowTerminal_fitsAndKeepsTheTimeLeft() {
        new ProgressBar(line, true, "Resizing holiday pictures 2026", () -> 60).update(meter.measure(50, 100, SECOND));

        assertThat(screen())
                .singleElement()
                .asString()
                .hasSizeLessThan(60)
                .startsWith("Resizing")
                .endsWith("1 s left");
    }

    @Test
    void updateUpload_onAPipe_printsEveryTenSeconds() {
        var bar = new ProgressBar(line, false, "thumbnails");

        for (int second = 0; second < 25; second++) {
            bar.updateUpload("input photos", second, 25, Duration.ofSeconds(second));
        }

        assertThat(screen())
                .containsExactly("thumbnails: sending input photos, 40 %", "thumbnails: sending input photos, 80 %");
    }

    @Test
    void hiddenBar_leavesTheLineToAPrompt_andComesBack() {
        line.show(this, "first");

        line.setHidden(true);
        text.append("Password:");
        line.show(this, "second");
        assertThat(screen()).containsExactly("Password:");
        text.append(System.lineSeparator());
        line.setHidden(false);

        assertThat(screen()).containsExactly("Password:", "second");
    }

    @Test
    void report_afterALargeUpload_leavesTheTransferOutOfTheRate() throws IOException {
        List<Progress> reports = new ArrayList<>();
        var uploads = new UploadMonitor();
        var reporter = new ProgressReporter(ProgressOptions.NONE.withListener(reports::add), line, uploads);
        uploads.watch("input", out -> out.write(new byte[9 << 20])).to(OutputStream.nullOutputStream());
        long now = System.nanoTime();

        reporter.onBatch(0, now - 90_000 * SECOND, now - 1_000 * SECOND);
        reporter.report(1, 3);
        reporter.onBatch(1, now - 1_000 * SECOND, now);
        reporter.report(2, 3);

        assertThat(reports.get(0).timeLeft()).isEmpty();
        assertThat(reports.get(1).timeLeft().orElseThrow().toSeconds()).isBetween(999L, 1_200L);
    }
}
