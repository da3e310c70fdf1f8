package org.gridspace.admin.timeline;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.grid.naming.JobNames;

/** Writes a timeline in the Trace Event Format, with a process for each worker and a thread for each slot. */
final class ChromeTrace {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> PHASES = List.of("process start", "fetching", "running", "uploading");

    /** The number of attempts up to which phases are nested events. They are always in a bar's arguments. */
    private static final int MAX_NESTED = 20_000;

    /** The maximum number of threads for one slot. Events of a thread must not overlap, but summaries do. */
    private static final int MAX_TRACKS = 64;

    private final JsonGenerator out;
    private final boolean nestsPhases;
    private final JobNames names;
    private int process;
    private int threads = JobTimeline.MAX_WORKERS; // viewers expect thread IDs to differ from process IDs

    private ChromeTrace(JsonGenerator out, boolean nestsPhases, JobNames names) {
        this.names = names;
        this.out = out;
        this.nestsPhases = nestsPhases;
    }

    static byte[] of(JobFacts job, JobTimeline timeline) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeStartObject();
            out.writeObjectField(
                    "otherData", Map.of("job", job.name(), "id", job.job(), "notes", timeline.barNotes(job)));
            out.writeArrayFieldStart("traceEvents");
            var trace = new ChromeTrace(out, timeline.totals.attempts <= MAX_NESTED, timeline.names());
            for (WorkerTimeline worker : timeline.workers()) {
                trace.process++;
                trace.name("process_name", 0, worker.machine() + " (worker " + worker.shortId() + ")");
                for (int slot : worker.lanes.keySet()) {
                    trace.slot(slot, timeline.bars(worker, slot, job.isOpen()));
                }
            }
            out.writeEndArray();
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void slot(int slot, List<Bar> bars) throws IOException {
        List<Long> ends = new ArrayList<>();
        int firstThread = threads + 1;
        for (Bar bar : bars) {
            int track = 0;
            while (track < Math.min(ends.size(), MAX_TRACKS - 1) && ends.get(track) > micros(bar.start())) {
                track++;
            }
            int thread = firstThread + track;
            if (track == ends.size()) {
                ends.add(0L);
                threads++;
                name("thread_name", thread, "slot " + slot);
            }
            ends.set(track, micros(bar.end()));
            bar(thread, bar);
        }
    }

    private void bar(int thread, Bar bar) throws IOException {
        float[] phases = bar.phases();
        Map<String, Object> arguments = new LinkedHashMap<>();
        for (int i = 0; i < phases.length; i++) {
            if (phases[i] > 0) {
                arguments.put(PHASES.get(i) + " (ms)", Bar.rounded(phases[i]));
            }
        }
        String name = bar.count() == 1 ? names.ofTask(bar.task()) : bar.count() + " tasks";
        String outcome = bar.outcome().label();
        boolean hasReturned = bar.outcome() == Bar.Outcome.RETURNED;
        event(hasReturned ? name : name + " (" + outcome + ")", outcome, thread, bar.start(), bar.end(), arguments);
        double start = bar.start();
        for (int i = 0; nestsPhases && bar.count() == 1 && i < phases.length; i++) {
            double end = Math.min(bar.end(), start + phases[i]);
            if (micros(end) > micros(start)) {
                event(PHASES.get(i), "phase", thread, start, end, Map.of());
            }
            start = end;
        }
    }

    private void event(
            String name, String category, int thread, double start, double end, Map<String, Object> arguments)
            throws IOException {
        begin("X", name, thread);
        out.writeStringField("cat", category);
        out.writeNumberField("ts", micros(start));
        out.writeNumberField("dur", micros(end) - micros(start));
        out.writeObjectField("args", arguments);
        out.writeEndObject();
    }

    private void name(String kind, int thread, String name) throws IOException {
        begin("M", kind, thread);
        out.writeObjectField("args", Map.of("name", name));
        out.writeEndObject();
    }

    private void begin(String type, String name, int thread) throws IOException {
        out.writeStartObject();
        out.writeStringField("ph", type);
        out.writeStringField("name", name);
        out.writeNumberField("pid", process);
        out.writeNumberField("tid", thread);
    }

    private static long micros(double millis) {
        return Math.round(millis * 1e3);
    }
}
