package org.gridspace.console.each;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Objects;
import org.gridspace.common.Texts;
import org.jspecify.annotations.Nullable;

/** Writes the job log and the messages of {@code each}. Confined to one thread. */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // a progress bar replaces the streams
public final class Report implements AutoCloseable {
    private static final int SIGNAL_BASE = 128;
    private static final int MAX_SIGNAL = 64;
    private static final int TERM = 15;

    private final String host;
    private final @Nullable String jobLog;
    private final boolean logsToOutput;
    private @Nullable OutputStream log;

    /**
     * @param jobLog the file of the job log, after a plus sign to append to it; {@code -} for standard output; or null for none
     * @param host what the job log says about the machine
     */
    public Report(@Nullable String jobLog, String host) {
        this.host = host;
        this.jobLog = jobLog;
        this.logsToOutput = "-".equals(jobLog);
    }

    /** Starts the job log. */
    void open() throws IOException {
        boolean appends = jobLog != null && jobLog.startsWith("+");
        log = jobLog == null || logsToOutput ? null : new FileOutputStream(jobLog.substring(appends ? 1 : 0), appends);
        if (!appends) {
            writeLog("Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand\n");
        }
    }

    /** Prints a line of Gridspace's own. */
    static void say(String text) {
        System.err.println("gridspace each: " + Texts.cleanedLines(text, text.length()));
    }

    /** @param code the exit code with which the command counts, which for a signal is 128 plus its number */
    void log(long number, String line, ShellCommand.Result result, int code) throws IOException {
        if (log == null && !logsToOutput) {
            return;
        }
        boolean isSignal = code > SIGNAL_BASE && code <= SIGNAL_BASE + MAX_SIGNAL;
        writeLog(String.format(
                Locale.ROOT,
                "%d\t%s\t%.3f\t%10.3f\t0\t%d\t%d\t%d\t%s\n",
                number,
                host,
                result.startMillis() / 1e3,
                result.ranMillis() / 1e3,
                result.out() == null ? 0 : result.out().size(),
                isSignal ? 0 : code,
                isSignal ? code - SIGNAL_BASE : code == ShellCommand.TIMED_OUT ? TERM : 0,
                line.replace('\n', '\0')));
    }

    private void writeLog(String line) throws IOException {
        if (log != null || logsToOutput) {
            Objects.requireNonNullElse(log, System.out).write(ShellText.encode(line));
        }
    }

    @Override
    public void close() throws IOException {
        System.out.flush();
        if (log != null) {
            log.close();
        }
    }
}
