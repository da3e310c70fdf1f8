package org.gridspace.console.each;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Objects;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/** Prints the output of commands, each in one piece, and writes the job log. Confined to one thread. */
@SuppressWarnings(
        "checkstyle:RegexpSinglelineJava") // the output of commands is bytes, and a progress bar replaces the streams
public final class Report implements AutoCloseable {
    private static final int SIGNAL_BASE = 128;
    private static final int MAX_SIGNAL = 64;
    private static final int TERM = 15;

    private final boolean isTagged;
    private final String host;
    private final @Nullable OutputStream log;
    private final boolean logsToOutput;

    /** The reader of the output has gone, as after {@code | head}. */
    static final class ClosedOutputException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * @param jobLog the file of the job log, after a plus sign to append to it; {@code -} for standard output; or null for none
     * @param host what the job log says about the machine
     */
    public Report(boolean isTagged, @Nullable String jobLog, String host) throws IOException {
        this.isTagged = isTagged;
        this.host = host;
        this.logsToOutput = "-".equals(jobLog);
        boolean appends = jobLog != null && jobLog.startsWith("+");
        this.log = jobLog == null || logsToOutput
                ? null
                : new FileOutputStream(jobLog.substring(appends ? 1 : 0), appends);
        if (!appends) {
            writeLog("Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand\n");
        }
    }

    /** Prints a line of Gridspace's own. */
    static void say(String text) {
        System.err.println("gridspace each: " + DeathCertificate.cleanedLines(text, text.length()));
    }

    void print(EachRun.Started command, ShellCommand.Result result) throws IOException {
        print(result.out(), command, System.out);
        print(result.err(), command, System.err);
    }

    void printLine(EachRun.Started command) throws IOException {
        print(new ByteArrayInputStream(ShellText.encode(command.line() + "\n")), command, System.out);
    }

    private void print(@Nullable GridFile file, EachRun.Started command, PrintStream to) throws IOException {
        if (file != null) {
            try (InputStream in = file.open()) {
                print(in, command, to);
            }
            file.release();
        }
    }

    private void print(InputStream in, EachRun.Started command, PrintStream to) throws IOException {
        if (isTagged) {
            byte[] tag = ShellText.encode(String.join(" ", command.arguments()) + "\t");
            var out = new BufferedOutputStream(to);
            for (int last = '\n', next = in.read(); next >= 0; last = next, next = in.read()) {
                if (last == '\n') {
                    out.write(tag);
                }
                out.write(next);
            }
            out.flush();
        } else {
            in.transferTo(to);
        }
        if (to.checkError()) {
            throw new ClosedOutputException();
        }
    }

    /** @param code the exit code with which the command counts, which for a signal is 128 plus its number */
    void log(EachRun.Started command, ShellCommand.Result result, int code) throws IOException {
        if (log == null && !logsToOutput) {
            return;
        }
        boolean isSignal = code > SIGNAL_BASE && code <= SIGNAL_BASE + MAX_SIGNAL;
        writeLog(String.format(
                Locale.ROOT,
                "%d\t%s\t%.3f\t%10.3f\t0\t%d\t%d\t%d\t%s\n",
                command.number(),
                host,
                result.startMillis() / 1e3,
                result.ranMillis() / 1e3,
                result.out() == null ? 0 : result.out().size(),
                isSignal ? 0 : code,
                isSignal ? code - SIGNAL_BASE : code == ShellCommand.TIMED_OUT ? TERM : 0,
                command.line().replace('\n', '\0')));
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
