package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class WorkerLogFormatterTest {
    private static LogRecord record(Level level, String text) {
        var record = new LogRecord(level, text);
        record.setLoggerName("org.gridspace.worker.slot.Slot");
        return record;
    }

    @Test
    void format_ofALine_beginsWithTheLevelWhateverTheLanguage() {
        assertThat(new WorkerLogFormatter().format(record(Level.WARNING, "no {0} here")))
                .isEqualTo("WARNING org.gridspace.worker.slot.Slot: no {0} here" + System.lineSeparator());
    }

    @Test
    void format_ofAFailure_hasItsStackTrace() {
        LogRecord record = record(Level.SEVERE, "failed");
        record.setThrown(new IllegalStateException("why"));
        assertThat(new WorkerLogFormatter().format(record))
                .startsWith("SEVERE org.gridspace.worker.slot.Slot: failed")
                .contains("IllegalStateException: why", "\tat org.gridspace.worker.WorkerLogFormatterTest");
    }

    @Test
    void level_ofTheNamesThatTheCommandLineHas_isThatOfTheJdk() {
        assertThat(WorkerLogFormatter.level("INFO")).isEqualTo(Level.INFO);
        assertThat(WorkerLogFormatter.level("warn")).isEqualTo(Level.WARNING);
        assertThat(WorkerLogFormatter.level("ERROR")).isEqualTo(Level.SEVERE);
        assertThat(WorkerLogFormatter.level("OFF")).isEqualTo(Level.OFF);
    }
}
