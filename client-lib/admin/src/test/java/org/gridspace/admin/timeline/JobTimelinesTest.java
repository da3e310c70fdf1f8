package org.gridspace.admin.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.admin.timeline.SimulatedJob.ORIGIN;
import static org.gridspace.admin.timeline.SimulatedJob.job;
import static org.gridspace.job.TaskTiming.Outcome.RUNNING;
import static org.gridspace.job.TaskTiming.Outcome.THREW;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.gridspace.admin.finding.Finding;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.job.LogEntry;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.TimingReport;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests what is derived from the entries in a real space. */
class JobTimelinesTest {
    private static final String MARKUP = "<img src=x onerror='alert(1)'>\"{}&";
    private static final TaskStream.View WHOLE = new TaskStream.View(0, null, 1_000, 0);

    private static SpaceServer server;
    private static RemoteSpace space;

    private final JobTimelines timelines = new JobTimelines();
    private final TimelineReader reader = new TimelineReader(new JobTimeline(1_000));
    private long termMillis;

    @BeforeAll
    static void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("farm", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        space = new RemoteSpace(server.address());
    }

    @AfterAll
    static void stop() throws Exception {
        space.client().close();
        server.close();
    }

    private static void write(Object entry) {
        space.typed().write(entry, Duration.ofHours(1));
    }

    private static SimulatedJob written(SimulatedJob job) {
        write(job.details().toEntry());
        job.reports().forEach(report -> write(report.toEntry()));
        return job;
    }

    private static void log(SimulatedJob job, long first, String text) {
        LogEntry entry = LogEntry.template(job.id);
        entry.first = first;
        entry.text = text;
        write(entry);
    }

    /** Returns a job in which elm has reported at 9 s that it is running task 20. */
    private static SimulatedJob held() {
        return job().on("oak").run(20, 100).on("elm").as(RUNNING).run(1, 9_000);
    }

    /** Writes the report that follows that of {@link #held}. */
    private static void writeNext(SimulatedJob job, boolean isStopping) {
        TimingReport last = job.reports().get(1);
        write(new TimingReport(
                        job.id,
                        "elm",
                        "elm",
                        1,
                        0,
                        1,
                        ORIGIN + 9_500,
                        isStopping,
                        0,
                        0,
                        List.of(),
                        isStopping ? last.running() : List.of())
                .toEntry());
    }

    private List<Finding> adviceAt(SimulatedJob job, long millis) {
        reader.read(space, job.facts(), ORIGIN + millis, () -> termMillis);
        return AdviceRules.apply(job.facts(), reader.timeline());
    }

    @Test
    void advice_oneNamedStraggler_hasItsNameAndNoPlural() {
        SimulatedJob job = SimulatedJob.job().evenly(40, 100).on("oak").run(1, 3_000);
        JobTimeline timeline = job.timeline();
        timeline.add(new JobNames(0, Map.of(40, "element 137 (a.jpg)"), List.of(), Set.of()).toEntry(job.id, 1));

        Finding advice = StragglerRule.apply(job.facts(), timeline, false).orElseThrow();

        assertThat(advice.title()).contains("element 137 (a.jpg) on oak");
        assertThat(advice.evidence() + advice.remedy()).doesNotContain("these");
    }

    @Test
    void read_workerSilentWithRunningTask_isLostAndNoStraggler() {
        SimulatedJob job = written(held().open(5));

        assertThat(adviceAt(job, 14_000)).extracting(Finding::cause).containsExactly(Advice.STRAGGLERS);
        assertThat(adviceAt(job, 24_000))
                .singleElement()
                .satisfies(advice ->
                        assertThat(advice.title()).contains("elm", "killed").doesNotContain("again"))
                .satisfies(advice -> assertThat(advice.remedy()).contains("shared state", "idempotent()", "run again"));
        TaskStream.Worker elm =
                TaskStream.of(job.facts(), reader.timeline(), WHOLE).workers().get(1);
        assertThat(elm.lostAt()).isEqualTo(9_000);
        assertThat(elm.lanes().get(0).bars()).extracting(Bar::outcome).containsExactly(Bar.Outcome.LOST);
    }

    @Test
    void read_partnerOfAStalledTaskIsOnALostWorker_namesTheWaitFirst() {
        SimulatedJob job = written(held().on("ash").stalled().run(1, 29_000).open(1));

        List<Finding> advice = adviceAt(job, 30_000);

        assertThat(advice).extracting(Finding::cause).startsWith(Advice.PARTNER_MISSING, Advice.WORKER_LOST);
        assertThat(advice.get(0).title()).contains("blocked on shared state", "task 20 was lost", "elm");
    }

    @Test
    void read_workerSilentSinceARestartOfTheSpace_isNotLost() {
        termMillis = ORIGIN + 50_000;

        assertThat(adviceAt(written(held().open(5)), 55_000)).isEmpty();
    }

    @Test
    void read_taskTakenOverJustBeforeTheEnd_provesTheLossEarly() {
        SimulatedJob job = written(held().on("oak").run(72, 100).on("oak").repeat(20, 100));

        assertThat(adviceAt(job, 10_000)).isEmpty();
        assertThat(adviceAt(job, 12_500))
                .extracting(Finding::title)
                .singleElement()
                .asString()
                .contains("elm", "killed");
    }

    @Test
    void read_workerDisappearsAfterTheJob_givesNoAdvice() {
        assertThat(adviceAt(written(held()), 60_000)).isEmpty();
    }

    @Test
    void read_workerStoppedInOrder_isNotLost() {
        SimulatedJob job = written(held().open(5));
        writeNext(job, true);

        assertThat(adviceAt(job, 60_000)).isEmpty();
    }

    @Test
    void read_lastReportArrivedLate_isFoundBeforeALossIsClaimed() {
        SimulatedJob job = written(held().open(5));
        adviceAt(job, 20_000);
        writeNext(job, false);

        assertThat(adviceAt(job, 30_000)).isEmpty();
    }

    @Test
    void read_reportsRemovedWhileNobodyLooked_claimsNoLoss() throws Exception {
        SimulatedJob job = written(held().open(5));
        adviceAt(job, 10_000);
        space.typed().takeAll(Query.of(TimingEntry.class).where("ofJob").is(job.id), 100, Duration.ZERO);

        assertThat(adviceAt(job, 600_000)).isEmpty();
    }

    @Test
    void read_repeatedlyWithMalformedEntry_countsEachTimingOnce() {
        SimulatedJob job = written(job().on("elm").run(1_000, 20).open(0));
        TimingEntry malformed = job.reports().get(0).toEntry();
        malformed.data = new byte[] {-1, -1, -1};
        write(malformed);

        for (long millis = 0; millis < 30_000; millis += 2_000) {
            adviceAt(job, millis);
        }

        assertThat(reader.timeline().totals.attempts).isEqualTo(1_000);
        assertThat(reader.timeline().gaps(job.facts()))
                .singleElement()
                .asString()
                .contains("Malformed");
    }

    @Test
    void stream_jobWithoutTimings_saysSo() {
        TaskStream stream = timelines.stream(space, job().facts(), WHOLE);

        assertThat(stream.workers()).isEmpty();
        assertThat(stream.notes().toString()).contains("no timings");
    }

    @Test
    void output_overlappingEntries_isATailThatSaysWhatIsMissing() {
        SimulatedJob job = job();
        log(job, 5, "1 w one\n2 w two\n");
        log(job, 5, "1 w one\n2 w two\n12 w three\n1 w \u001b" + "x".repeat(5_000) + "\n");

        JobOutputTail all = timelines.output(space, job.facts(), null, 3);

        assertThat(all.lines())
                .extracting(JobOutputTail.Line::text)
                .containsExactly("two", "three", "?" + "x".repeat(999));
        assertThat(all.notes().toString()).contains("1 earlier line", "5 lines", "cut off");
        assertThat(timelines.output(space, job.facts(), 1, 9).lines()).hasSize(2);
    }

    @Test
    void report_markupInEveryText_staysTextAndLoadsNothing() {
        SimulatedJob job = written(job().named(MARKUP)
                .evenly(20, 50)
                .on(MARKUP)
                .as(THREW)
                .run(9, 1)
                .failure(MARKUP, 9, MARKUP));
        log(job, 0, "1 <b> " + MARKUP + "\n");

        String html = new String(
                timelines.report(space, job.facts(), timelines.advice(space, job.facts())), StandardCharsets.UTF_8);

        assertThat(html)
                .contains("Tasks fail only on one machine, &#60;img", "<svg", "9 × java.io.IOException", "[1 @&#60;b");
        assertThat(html).doesNotContain("<img", "<b>", "<script", "http:", "https:", "href", "url(");
        assertThat(job.facts().fileName()).matches("img-src-x-onerror-alert-1-[0-9a-f]{8}");
    }

    @Test
    void trace_finishedJob_hasAnEventForEachTaskWithNestedPhases() throws Exception {
        SimulatedJob job = written(job().named(MARKUP).evenly(10, 50));

        JsonNode trace = new ObjectMapper().readTree(timelines.trace(space, job.facts()));

        assertThat(trace.at("/otherData/job").asText()).isEqualTo(MARKUP);
        assertThat(trace.get("traceEvents"))
                .filteredOn(event -> event.get("name").asText().startsWith("task "))
                .hasSize(10);
        assertThat(trace.get("traceEvents"))
                .filteredOn(event -> event.get("name").asText().equals("process start"))
                .extracting(event -> event.get("dur").asLong())
                .containsExactly(1_500_000L, 1_500_000L);
    }

    private String report() throws Exception {
        return new String(
                timelines.report(space, written(job().evenly(10, 50)).facts(), List.of()), StandardCharsets.UTF_8);
    }

    @Test
    void report_spaceClockDiffers_statesTheStartByTheProgramsClock() throws Exception {
        assertThat(report()).contains("started at 1970-01-02T00:00:00Z");
    }

    @Test
    void report_phases_haveTheColorsOfTheConsole() throws Exception {
        String html = report();
        String phases = Files.readString(SourceCheckout.file("space-server/web-ui/web/src/lib/timings.ts"));
        assertThat(Pattern.compile("key: '(\\w+)Millis'.*color: '(\\w+)'")
                        .matcher(phases)
                        .results())
                .hasSize(4)
                .allMatch(phase -> html.contains("." + phase.group(1) + " { --c: var(--" + phase.group(2) + ") }"));
        String styles = Files.readString(SourceCheckout.file("space-server/web-ui/web/src/style.css"));
        assertThat(Pattern.compile("--(gray|c[124]|red|pale|line2): #\\w+")
                        .matcher(styles)
                        .results())
                .hasSize(14)
                .allMatch(color -> html.contains(color.group()));
    }
}
