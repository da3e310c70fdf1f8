package org.gridspace.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.gridspace.common.Texts;
import org.gridspace.job.TaskTiming.Outcome;
import org.gridspace.job.TaskTiming.Phases;
import org.gridspace.job.TaskTiming.Usage;

/**
 * The content of a {@link TimingEntry}. A worker's reports for a job form a series, in which the finished attempts are
 * numbered from 0. A report may repeat the attempts of the previous one, which the worker then removes. A number that no
 * report contains belongs to an attempt whose timing was lost or removed. Immutable.
 *
 * @param machine the name of the worker's machine, as the worker claims
 * @param slots the number of the worker's slots
 * @param series identifies the series; a worker starts a new one after a minute without tasks of the job
 * @param sequence the number of this report in its series, from 0
 * @param writtenMillis the time of writing by the space's clock
 * @param isStopping whether the worker is shutting down in order
 * @param dropped the number of finished attempts of the series so far that did not fit or that the space refused
 * @param first the number of the first element of {@code finished}
 * @param running the attempts that occupy a slot. If there are any, the next report follows within {@link
 *     #REFRESH_MILLIS}, unless the worker is killed, frozen or cut off
 */
@Internal
public record TimingReport(
        UUID job,
        String worker,
        String machine,
        int slots,
        int series,
        int sequence,
        long writtenMillis,
        boolean isStopping,
        long dropped,
        long first,
        List<TaskTiming> finished,
        List<TaskTiming> running) {
    /** The time after which a worker repeats a report that lists running attempts. */
    public static final long REFRESH_MILLIS = 5_000;

    /** The maximum length of a worker's ID or a machine's name. */
    public static final int MAX_NAME = 100;

    /** The highest slot number. */
    public static final int MAX_SLOT = 8_191;

    private static final int MAX_TASKS = 1 << 24;
    private static final int MIN_TIMING_BYTES = 20;
    private static final int SUBTASK = 1;
    private static final int COLD = 2;
    private static final int STALLED = 4;
    private static final Outcome[] OUTCOMES = Outcome.values();

    /** Copies the lists. */
    public TimingReport {
        finished = List.copyOf(finished);
        running = List.copyOf(running);
    }

    /** Encodes this report. The result is valid only if its data has at most {@link TimingEntry#MAX_BYTES} bytes. */
    public TimingEntry toEntry() {
        var out = new ReportEncoding.Writer();
        out.text(machine, MAX_NAME);
        out.number(Math.min(MAX_SLOT, slots));
        out.number(series);
        out.number(sequence);
        out.flag(isStopping);
        out.amount(dropped);
        out.amount(first);
        write(finished, out);
        write(running, out);
        TimingEntry entry = TimingEntry.template(job);
        entry.worker = worker;
        entry.writtenMillis = writtenMillis;
        entry.data = out.toByteArray();
        return entry;
    }

    private void write(List<TaskTiming> timings, ReportEncoding.Writer out) {
        out.number(timings.size());
        for (TaskTiming timing : timings) {
            out.number(Math.min(MAX_SLOT, timing.slot()));
            out.number(Math.max(0, timing.task()));
            out.number(timing.tasks());
            out.number(timing.attempts());
            out.u8((timing.isSubtask() ? SUBTASK : 0)
                    | (timing.isCold() ? COLD : 0)
                    | (timing.isStalled() ? STALLED : 0));
            out.constant(timing.outcome());
            out.amountOrUnknown(timing.queuedMillis());
            out.difference(writtenMillis * 1_000 - timing.startMicros());
            out.amount(timing.endMicros() - timing.startMicros());
            write(timing.phases(), out);
            write(timing.usage(), out);
            out.number(timing.histogram().size());
            timing.histogram().forEach(out::number);
        }
    }

    private static void write(Phases phases, ReportEncoding.Writer out) {
        out.amount(phases.waitMicros());
        out.amount(phases.processMicros());
        out.amount(phases.codeMicros());
        out.amount(phases.inputMicros());
        out.amount(phases.runMicros());
        out.amount(phases.uploadMicros());
        out.amount(phases.commitMicros());
    }

    private static void write(Usage usage, ReportEncoding.Writer out) {
        out.amountOrUnknown(usage.taskMicros());
        out.amountOrUnknown(usage.cpuMicros());
        out.amountOrUnknown(usage.peakBytes());
        out.amount(usage.taskBytes());
        out.amount(usage.resultBytes());
    }

    /** Decodes an entry, whose content is untrusted. Returns empty if it is malformed. */
    public static Optional<TimingReport> of(TimingEntry entry) {
        if (entry.ofJob == null || entry.worker == null || entry.writtenMillis == null || entry.data == null) {
            return Optional.empty();
        }
        try {
            var in = new ReportEncoding.Reader(entry.data, TimingEntry.MAX_BYTES);
            long writtenMillis = in.within(entry.writtenMillis, 0, ReportEncoding.MAX_TIME_MILLIS);
            var report = new TimingReport(
                    entry.ofJob,
                    Texts.cleaned(entry.worker, MAX_NAME),
                    in.line(MAX_NAME),
                    in.number(MAX_SLOT, "slots"),
                    in.integer(),
                    in.integer(),
                    writtenMillis,
                    in.flag(),
                    in.amount(),
                    in.amount(),
                    timings(in, writtenMillis, false),
                    timings(in, writtenMillis, true));
            in.finish();
            return Optional.of(report);
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    private static List<TaskTiming> timings(ReportEncoding.Reader in, long writtenMillis, boolean areRunning)
            throws IOException {
        List<TaskTiming> timings = new ArrayList<>();
        for (int left = in.count(Integer.MAX_VALUE, MIN_TIMING_BYTES, "timings"); left > 0; left--) {
            TaskTiming timing = timing(in, writtenMillis);
            if (areRunning != (timing.outcome() == Outcome.RUNNING)) {
                throw in.malformed("an attempt is in the wrong list");
            }
            timings.add(timing);
        }
        return timings;
    }

    private static TaskTiming timing(ReportEncoding.Reader in, long writtenMillis) throws IOException {
        int slot = in.number(MAX_SLOT, "slot");
        int task = in.integer();
        int tasks = (int) in.within(in.number(), 1, MAX_TASKS);
        int attempts = in.number(tasks, "attempts");
        int flags = in.u8();
        Outcome outcome = in.constant(OUTCOMES);
        long queuedMillis = in.amountOrUnknown();
        long startMicros = writtenMillis * 1_000 - in.difference();
        long endMicros = startMicros + in.amount();
        var phases =
                new Phases(in.amount(), in.amount(), in.amount(), in.amount(), in.amount(), in.amount(), in.amount());
        var usage =
                new Usage(in.amountOrUnknown(), in.amountOrUnknown(), in.amountOrUnknown(), in.amount(), in.amount());
        List<Integer> histogram = new ArrayList<>();
        int uncounted = tasks;
        for (int left = in.count(attempts == 0 ? 0 : TaskTiming.BUCKETS, 1, "histogram"); left > 0; left--) {
            int count = in.number(uncounted, "tasks in a histogram");
            uncounted -= count;
            histogram.add(count);
        }
        return new TaskTiming(
                slot,
                task,
                tasks,
                attempts,
                (flags & SUBTASK) != 0,
                (flags & COLD) != 0,
                (flags & STALLED) != 0,
                outcome,
                queuedMillis,
                startMicros,
                endMicros,
                phases,
                usage,
                histogram);
    }
}
