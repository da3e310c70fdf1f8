package org.gridspace.cli.command.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.UUID;
import org.gridspace.job.LogEntry;
import org.junit.jupiter.api.Test;

class JobLogPrinterTest {
    private final StringWriter text = new StringWriter();

    private static LogEntry entry(long first, String lines) {
        LogEntry entry = LogEntry.template(new UUID(0, 1));
        entry.first = first;
        entry.text = lines;
        return entry;
    }

    private JobLogPrinter lines(boolean json, Integer task) {
        return new JobLogPrinter(new PrintWriter(text), json, "render", task);
    }

    @Test
    void print_entriesWithLinesInCommon_printsEachOnce() {
        JobLogPrinter lines = lines(false, null);
        assertThat(lines.print(entry(0, "0 abc one\n"))).isZero();
        assertThat(lines.print(entry(0, "0 abc one\n7 def two  words\n"))).isZero();
        assertThat(lines.print(entry(5, "7 def six\n"))).isEqualTo(3);
        assertThat(text.toString().lines())
                .containsExactly("[render 0 @abc] one", "[render 7 @def] two  words", "[render 7 @def] six");
    }

    @Test
    void print_stacksThatTheConsoleHasRequested_leavesThemOut() {
        lines(false, null).print(entry(0, "0 abc Gridspace stack -10001 at A\n0 abc Gridspace stack 5 at B\n"));
        assertThat(text.toString().lines()).containsExactly("[render 0 @abc] Gridspace stack 5 at B");
    }

    @Test
    void print_ofOneTask_leavesOthersOut() {
        lines(true, 7).print(entry(0, "0 abc one\n7 def \u001b[31mred\n77 def no\n"));
        assertThat(text.toString().lines()).containsExactly("{\"task\":7,\"worker\":\"def\",\"line\":\"?[31mred\"}");
    }
}
