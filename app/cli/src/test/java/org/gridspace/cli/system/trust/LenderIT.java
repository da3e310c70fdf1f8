package org.gridspace.cli.system.trust;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.gridspace.cli.Ran;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobIds;
import org.gridspace.job.LogEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.TimingReport;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.keys.Role;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobBound;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.testkit.BuiltDistribution;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.GridSpaceDirectory;
import org.gridspace.webui.http.ConsoleLoginLink;
import org.gridspace.webui.http.ConsoleServer;
import org.gridspace.wire.WireLimits;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Tests a secured grid with the default access rules, in which all workers are lenders. Only sandboxes are processes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LenderIT {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private Path folder;
    private CertificateAuthority authority;
    private TrackerServer tracker;

    private ConsoleServer console;
    private Grid ada;

    /** The application entry with which a task reports that it is running. */
    public static class Started extends JobBound {
        private static final long serialVersionUID = 1L;

        public String what;

        static Started of(String what) {
            var entry = new Started();
            entry.what = what;
            return entry;
        }
    }

    /** The code that runs in the lenders' sandboxes. */
    static final class Tasks {
        private Tasks() {}

        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the task's output is under test
        static GridCallable<String> usingEverything(GridAtomicLong counter) {
            return () -> {
                JobSpace space = JobSpace.current();
                System.out.println("printed by the task");
                space.progress(0.5, "half");
                space.checkpoint("first");
                space.checkpoint("saved");
                space.shared("best", 1).update(best -> best + 1);
                counter.incrementAndGet();
                Subtask<Integer> part = space.submit(() -> {
                    JobSpace.current().write(Started.of("subtask"), Duration.ofMinutes(5));
                    return 42;
                });
                space.take(Started.of("subtask"), Duration.ofMinutes(5)).orElseThrow(); // so that it runs elsewhere
                return Files.readString(space.input("text")) + " "
                        + space.<String>restore().orElseThrow() + " "
                        + space.shared("best", 0).get() + " " + part.get();
            };
        }

        static GridCallable<SummaryStatistics> statistics() {
            return () -> {
                var statistics = new SummaryStatistics();
                statistics.addValue(2);
                statistics.addValue(4);
                return statistics;
            };
        }

        static GridCallable<String> properties() {
            return () -> System.getProperty("lender.test.size") + " " + System.getProperty("lender.test.password");
        }

        static GridCallable<byte[]> large() {
            return () -> new byte[9 << 20];
        }

        static GridCallable<Integer> square(int number) {
            return () -> number * number;
        }

        /** Every 250th task uses the space, which splits its batch. */
        static GridCallable<Integer> sometimesReporting(int number) {
            return () -> {
                if (number % 250 == 249) {
                    JobSpace.current().progress(1, "done");
                }
                return number;
            };
        }

        static GridCallable<Object> endless() {
            return () -> {
                JobSpace.current().write(Started.of("endless"), Duration.ofMinutes(5));
                return JobSpace.current().take(Started.of("never"), Duration.ofHours(1));
            };
        }
    }

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        Identity admin = Identity.of(authority.own());
        tracker = closing(TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("lab"), false, admin), authority));
        SpaceHost host = closing(SpaceHost.start(new SpaceHostConfig("render", network(admin), 0)));
        assertThat(host.awaitRegistered(LONG)).isTrue();
        console = closing(ConsoleServer.start(GridNetwork.LOOPBACK, 0, new GridSpaceDirectory(network(admin)), admin));
        Path policy = BuiltDistribution.FOLDER.resolve("policy/worker.policy");
        for (String lender : List.of("attic", "cellar")) {
            GridNetwork network = network(Identity.load(issue(lender, Role.LENDER)));
            closing(WorkerNode.start(WorkerConfig.of(network, policy).withSlots(1)));
        }
        issue("office", Role.WORKER);
        ada = closing(Grid.connect(
                "jini://" + tracker.address() + "/render",
                ConnectOptions.builder()
                        .credentials(issue("ada", Role.USER))
                        .timeout(LONG)
                        .build()));
    }

    @AfterAll
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    private GridNetwork network(Identity identity) {
        return GridNetwork.loopback(identity, tracker.address());
    }

    private Path issue(String member, Role role) throws Exception {
        authority.exportCredentials(
                new Member("lab", member, Set.of(role), member),
                new CredentialsDirectory(folder.resolve(member)),
                new HostPort(tracker.address().host(), tracker.address().port()));
        return folder.resolve(member);
    }

    private Ran command(String member, String line) {
        String before = System.setProperty(
                ProcessCredentials.PROPERTY, folder.resolve(member).toString());
        ProcessCredentials.reset();
        try {
            return Ran.gridspace((line + " --tracker " + tracker.address()).split(" "));
        } finally {
            if (before == null) {
                System.clearProperty(ProcessCredentials.PROPERTY);
            } else {
                System.setProperty(ProcessCredentials.PROPERTY, before);
            }
            ProcessCredentials.reset();
        }
    }

    @Test
    void batches_runAndAreSplitOnLenders() throws Exception {
        try (GridExecutor pool =
                ada.executor("batches", JobOptions.builder().anyWorker().build())) {
            List<Integer> numbers = IntStream.range(0, 1_000).boxed().toList();
            List<GridFuture<Integer>> futures = numbers.stream()
                    .map(number -> pool.submit(Tasks.sometimesReporting(number)))
                    .toList();

            assertThat(futures).map(GridFuture::join).isEqualTo(numbers);
            assertThat(ada.typedSpace().read(Query.like(TimingEntry.template(pool.jobId())), LONG))
                    .flatMap(TimingReport::of)
                    .isPresent();
        }
    }

    @Test
    void task_usesEverythingThatItsJobOffers() throws Exception {
        Path input = Files.writeString(folder.resolve("input.txt"), "input");
        GridAtomicLong counter = ada.atomicLong("counter");
        var logOfJob = new LogEntry();
        try (GridExecutor pool = ada.executor(
                "everything",
                JobOptions.builder().anyWorker().input("text", input).build())) {
            assertThat(pool.submit(Tasks.usingEverything(counter)).get(5, MINUTES))
                    .isEqualTo("input saved 2 42");
            assertThat(counter.get()).isEqualTo(1);
            var job = new JobEntry();
            job.name = "everything";
            logOfJob.job = ((JobEntry) ada.space().read(job, null, LONG.toMillis())).job;
            assertThat(pool.submit(Tasks.large()).get(5, MINUTES)).hasSize(9 << 20);
        }
        var log = (LogEntry) ada.space().read(logOfJob, null, LONG.toMillis());
        assertThat(log.text).contains("printed by the task");
    }

    @Test
    @SetSystemProperty(key = "lender.test.size", value = "512")
    @SetSystemProperty(key = "lender.test.password", value = "MOCK")
    void lender_returnsALibraryObject_andGetsNoSecret() throws Exception {
        try (GridExecutor pool =
                ada.executor("library", JobOptions.builder().anyWorker().build())) {
            assertThat(pool.submit(Tasks.statistics()).get(5, MINUTES).getMean())
                    .isEqualTo(3);
            assertThat(pool.submit(Tasks.properties()).get(5, MINUTES)).isEqualTo("512 null");
        }
    }

    @Test
    void largeResult_ofALender_isDeletedOnceItHasBeenRead() throws Exception {
        var stored = BlobClient.referenceOnly();
        stored.write(new byte[WireLimits.CHUNK_BYTES]);
        BlobReference zeros = stored.finish();
        try (GridExecutor pool =
                ada.executor("frames", JobOptions.builder().anyWorker().build())) {
            assertThat(pool.submit(Tasks.large()).get(5, MINUTES)).hasSize(9 << 20);

            await().until(() ->
                    !((RemoteSpace) ada.space()).client().blobClient().renew(zeros));
        }
    }

    @Test
    void quorum_isReachedByTwoLenders() throws Exception {
        try (GridExecutor pool =
                ada.executor("quorum", JobOptions.builder().quorum(2).build())) {
            assertThat(pool.submit(Tasks.square(5)).get(5, MINUTES)).isEqualTo(25);
            assertThat(pool.submit(Tasks.statistics()).get(5, MINUTES).getMean())
                    .isEqualTo(3);
            assertThat(pool.submit(Tasks.large()).get(5, MINUTES)).hasSize(9 << 20);
        }
    }

    @Test
    void runningJob_canBeCancelledOnlyByItsOwner() throws Exception {
        GridExecutor pool =
                closing(ada.executor("endless", JobOptions.builder().anyWorker().build()));
        open.push(pool::shutdownNow);
        Future<Object> task = pool.submit(Tasks.endless());
        assertThat(ada.space().read(Started.of("endless"), null, LONG.toMillis()))
                .isNotNull();

        commandsAreDenied();
        consoleIsDenied();
        assertThat(task).isNotDone();

        Ran cancel = command("ada", "cancel endless --space render --timeout 2m");
        assertThat(cancel.exitCode()).as(cancel.err()).isZero();
        assertThat(pool.awaitTermination(5, MINUTES)).isTrue();
        assertThat(task).isCancelled();
    }

    private void commandsAreDenied() {
        String started = Started.class.getName();
        for (String line : List.of(
                "read render " + TaskResultEntry.class.getName(),
                "read render " + started,
                "take render " + started,
                "write render " + started + " what=string:never",
                "logs endless --space render",
                "cancel endless --space render")) {
            Ran ran = command("attic", line);
            assertThat(ran.exitCode()).as("%s: %s", line, ran.err()).isEqualTo(6);
            assertThat(ran.out()).isEmpty();
        }
        Ran byWorker = command("office", "cancel endless --space render");
        assertThat(byWorker.exitCode()).as(byWorker.err()).isEqualTo(6);
        assertThat(byWorker.err()).contains("belongs to another owner");
    }

    private void consoleIsDenied() throws Exception {
        long entry = writeJobEntry();
        String write = "{\"class\":\"" + ControlEntry.class.getName() + "\",\"values\":{\"kind\":\"cancel-job\"}}";
        Browser lender = logIn("attic");
        for (String path :
                List.of("entries", "stories", "write", "entries/" + entry + "/take", "entries/" + entry + "/renew")) {
            assertThat(lender.post("/api/spaces/render/" + path, write)).contains("403", "lacks the right 'read'");
        }
        Browser worker = logIn("office");
        assertThat(worker.post("/api/spaces/render/stories", "{}")).contains("200", "Without the right 'administer'");
        assertThat(worker.post("/api/spaces/render/write", write)).contains("403", "lacks the right 'administer'");
        for (String action : List.of("/take", "/renew")) {
            assertThat(worker.post("/api/spaces/render/entries/" + entry + action, "{}"))
                    .contains("403", "lacks the right 'administer'");
        }
    }

    /** Writes an entry of one of ada's jobs and returns its ID. Tries again if another entry was written meanwhile. */
    private long writeJobEntry() throws Exception {
        SpaceClient client = ((RemoteSpace) ada.space()).client();
        while (true) {
            long before = lastEntry(client);
            client.write(ControlEntry.sendOutput(JobIds.bind(UUID.randomUUID(), "ada")), LONG.toMillis())
                    .get();
            if (lastEntry(client) == before + 1) {
                return before + 1;
            }
        }
    }

    private static long lastEntry(SpaceClient client) throws Exception {
        return client.queries()
                .look(new Question.Figures(), Answer.Figures.class)
                .get()
                .lastEntry();
    }

    private Browser logIn(String member) throws Exception {
        URI link = ConsoleLoginLink.from(
                        URI.create("https://" + console.uri().getAuthority()),
                        Identity.load(folder.resolve(member)).credentials())
                .link();
        var browser = new Browser(
                link, HttpClient.newBuilder().cookieHandler(new CookieManager()).build());
        assertThat(browser.post(
                        "/api/unlock", "{\"key\":\"" + link.getFragment().substring(2) + "\"}"))
                .startsWith("200");
        return browser;
    }

    private record Browser(URI link, HttpClient client) {
        /** Returns the status code, followed by the body of the response. */
        String post(String path, String body) throws IOException, InterruptedException {
            HttpRequest request = HttpRequest.newBuilder(link.resolve(path))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }

    private static JobOptions.Builder cachedIn(Path cache, int run) throws Exception {
        Path place = cache.resolve("run" + run); // this process reuses nothing from a folder that it has written
        if (run > 1) {
            Files.move(cache.resolve("run" + (run - 1)), place);
        }
        System.setProperty("gridspace.cache.directory", place.toString());
        return JobOptions.builder().anyWorker().cache("lent");
    }

    @Test
    @SetSystemProperty(key = "gridspace.cache.directory", value = "") // restores it afterwards
    void cachedResult_ofALender_staysUntrusted(@TempDir Path cache) throws Exception {
        try (GridExecutor pool = ada.executor("first", cachedIn(cache, 1).build())) {
            pool.submit(Tasks.statistics()).get(5, MINUTES);
        }
        try (GridExecutor pool = ada.executor("again", cachedIn(cache, 2).build())) {
            GridFuture<SummaryStatistics> reused = pool.submit(Tasks.statistics());
            assertThat(reused.get().getMean()).isEqualTo(3);
            assertThat(reused.worker()).isEmpty();
        }
        try (GridExecutor pool =
                ada.executor("small", cachedIn(cache, 3).acceptResultSize("100").build())) {
            assertThatThrownBy(pool.submit(Tasks.statistics())::get).hasMessageContaining("not trusted");
        }
        try (GridExecutor pool =
                ada.executor("strict", cachedIn(cache, 4).trustedWorkersOnly().build())) {
            assertThat(pool.submit(Tasks.statistics()).cancel(true)).isTrue();
        }
    }
}
