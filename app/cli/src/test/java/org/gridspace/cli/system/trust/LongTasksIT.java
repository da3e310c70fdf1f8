package org.gridspace.cli.system.trust;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Survey;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.OwnerRecord;
import org.gridspace.job.VoteHistoryFile;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.JobSpace;
import org.gridspace.task.TaskProgress;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.MachineSharingSettings;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.idle.DailyTimeWindow;
import org.gridspace.worker.idle.RunConditions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests tasks that need longer than their lenders allow, in a secured grid. The full size is {@code -Dgridspace.test.seconds=20
 * -Dgridspace.test.limits=15}: tasks of five minutes, with 20 s for each attempt.
 */
class LongTasksIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final int LIMIT_SECONDS = Integer.getInteger("gridspace.test.seconds", 8);
    private static final int STEPS_PER_LIMIT = 80;
    private static final int STEPS = STEPS_PER_LIMIT * Integer.getInteger("gridspace.test.limits", 3);
    private static final HostPort TRACKER = new HostPort("10.0.0.1", 4160);
    private static final String SPACE_URL = "jini://" + TRACKER + "/search";
    private static final String POLICY = """
            grant {
                permission org.gridspace.policy.SandboxPermission "everythingInside";
                permission org.gridspace.policy.ResourcePermission "memory", "%dm";
                permission org.gridspace.policy.ResourcePermission "wall-time", "%ds";
            };
            """;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    private final Map<String, List<String>> machineOf = new HashMap<>();

    @TempDir
    private Path folder;

    private CertificateAuthority authority;
    private TrackerServer tracker;

    /** The code that runs in the lenders' sandboxes. */
    static final class Tasks {
        private Tasks() {}

        /** Reports and saves the number of its attempts, and returns that number if it is the last one. */
        static GridCallable<Integer> endingInAttempt(int last) {
            return () -> {
                JobSpace job = JobSpace.current();
                int attempt = job.<Integer>restore().orElse(0) + 1;
                job.checkpoint(attempt);
                job.progress(0, "attempt " + attempt);
                if (attempt < last) {
                    new CountDownLatch(1).await();
                }
                return attempt;
            };
        }

        static GridCallable<Object> stuckAtACheckpoint() {
            return () -> {
                JobSpace.current().checkpoint("the same");
                new CountDownLatch(1).await();
                return null;
            };
        }

        static GridFunction<Integer, Integer> restoringOr() {
            return element -> {
                int value = JobSpace.current().<Integer>restore().orElse(element);
                JobSpace.current().checkpoint(value);
                return value;
            };
        }
    }

    /** A program that searches under a quorum, and prints the checksum. Lenders differ in their heaps, and the smallest lies. */
    static final class Search {
        static final int TASKS = 3;
        static final int LIARS_MEBIBYTES = 96;

        private record State(long lender, int step, long sum) implements Serializable {}

        private record Part(int seed, int steps, long stepMillis) implements GridCallable<Long> {
            @Override
            public Long call() throws InterruptedException {
                JobSpace job = JobSpace.current();
                long lender = Runtime.getRuntime().maxMemory() >> 20;
                boolean lies = lender < 3 * LIARS_MEBIBYTES / 2;
                State state = job.<State>restore().orElse(new State(lender, 0, seed));
                if (state.lender != lender) {
                    job.progress(0, "foreign checkpoint");
                }
                while (state.step < steps) {
                    job.progress(0, (lies ? "liar " : "honest ") + lender + " " + seed + " " + state.step);
                    new CountDownLatch(1).await(stepMillis, MILLISECONDS); // stands for the work
                    state = new State(lender, state.step + 1, next(state.sum) + (lies ? 1 : 0));
                    job.checkpoint(state);
                }
                return state.sum;
            }
        }

        static long next(long sum) {
            return new SplittableRandom(sum).nextLong();
        }

        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads this line
        public static void main(String[] args) {
            JobOptions options = JobOptions.builder().quorum(2).cache("search").build();
            try (Grid grid = Grid.connect(args[0]);
                    GridExecutor pool = grid.executor("search", options)) {
                IntFunction<GridFuture<Long>> submit =
                        seed -> pool.submit(new Part(seed, Integer.parseInt(args[1]), Long.parseLong(args[2])));
                List<GridFuture<Long>> first =
                        IntStream.range(0, TASKS - 1).mapToObj(submit).toList();
                long sum = first.stream().mapToLong(GridFuture::join).sum();
                System.out.println(sum + submit.apply(TASKS - 1).join()); // so a whole task follows the first votes
            }
        }
    }

    /** A program that prints the notes with which tasks begin their steps. */
    static final class Observer {
        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads these lines
        public static void main(String[] args) throws Exception {
            try (Grid grid = Grid.connect(args[0])) {
                new Survey(((RemoteSpace) grid.space()).client())
                        .<TaskProgress>watchEntries(
                                List.of(Query.like(new TaskProgress())),
                                each -> System.out.println(each.note),
                                () -> {})
                        .get();
                System.out.println("READY observer");
                new CountDownLatch(1).await();
            }
        }
    }

    private void startInProcess() throws Exception {
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        Identity admin = Identity.of(authority.own());
        tracker = closing(TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("lab"), false, admin), authority));
        SpaceHost host = closing(
                SpaceHost.start(new SpaceHostConfig("search", GridNetwork.loopback(admin, tracker.address()), 0)));
        assertThat(host.awaitRegistered(LONG)).isTrue();
    }

    @AfterEach
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    private Path issue(String member, Role role) throws Exception {
        authority.exportCredentials(
                new Member("lab", member, Set.of(role), member),
                new CredentialsDirectory(folder.resolve(member)),
                new HostPort(tracker.address().host(), tracker.address().port()));
        return folder.resolve(member);
    }

    private Path policy(String name, int heapMebibytes) throws Exception {
        return Files.writeString(folder.resolve(name + ".policy"), POLICY.formatted(heapMebibytes, LIMIT_SECONDS));
    }

    private WorkerConfig lender(String name, int heapMebibytes) throws Exception {
        GridNetwork network = GridNetwork.loopback(Identity.load(issue(name, Role.LENDER)), tracker.address());
        return WorkerConfig.of(network, policy(name, heapMebibytes)).withSlots(1);
    }

    private Grid connect(String member, Role role) throws Exception {
        return closing(Grid.connect(
                "jini://" + tracker.address() + "/search",
                ConnectOptions.builder()
                        .credentials(issue(member, role))
                        .timeout(LONG)
                        .build()));
    }

    private GridExecutor job(Grid grid, JobOptions.Builder options) {
        GridExecutor pool = closing(grid.executor("long", options.anyWorker().build()));
        open.push(pool::shutdownNow);
        return pool;
    }

    @Test
    void timeLimit_failsOnlyATaskWithoutANewCheckpoint() throws Exception {
        startInProcess();
        WorkerNode attic = closing(WorkerNode.start(lender("attic", 256)));
        GridExecutor pool = job(connect("ada", Role.USER), JobOptions.builder());

        assertThat(pool.submit(Tasks.endingInAttempt(3)).get(5, MINUTES)).isEqualTo(3);
        assertThat(attic.stats().failed()).isZero();
        assertThatThrownBy(() -> pool.submit(Tasks.stuckAtACheckpoint()).get(5, MINUTES))
                .hasCauseInstanceOf(TaskFailed.class)
                .hasMessageContainingAll("wall-time", "new checkpoint");
    }

    @Test
    void element_ofABatch_neverRestoresTheCheckpointOfAnother() throws Exception {
        startInProcess();
        closing(WorkerNode.start(lender("attic", 256)));
        GridExecutor pool = job(connect("ada", Role.USER), JobOptions.builder());

        assertThat(pool.map(List.of(1, 2, 3), Tasks.restoringOr()).batch(3).toList())
                .containsExactly(1, 2, 3);
    }

    @Test
    void endlessTask_leavesTheSlotToOtherOwners_andStopsAfterTheLendersHours() throws Exception {
        startInProcess();
        WorkerConfig attic = lender("attic", 256);
        WorkerNode allDay = closing(WorkerNode.start(attic));
        GridFuture<Integer> endless =
                job(connect("ada", Role.USER), JobOptions.builder()).submit(Tasks.endingInAttempt(Integer.MAX_VALUE));
        await().atMost(LONG).until(() -> endless.progress().isPresent());

        GridExecutor other = job(connect("bob", Role.USER), JobOptions.builder());
        assertThat(other.submit(Tasks.endingInAttempt(1)).get(5, MINUTES)).isOne();

        allDay.close();
        WorkerNode evening = holdingATaskInItsLastSeconds(attic, 3L * LIMIT_SECONDS);
        await().atMost(LONG)
                .during(Duration.ofSeconds(LIMIT_SECONDS))
                .until(() ->
                        !evening.suspensionReason().isEmpty() && evening.stats().inHand() == 0);
        assertThat(endless.isDone()).isFalse();
    }

    /** Starts a lender whose hours end soon, and waits until it has a task. If they end before that, it gets more time. */
    private WorkerNode holdingATaskInItsLastSeconds(WorkerConfig config, long seconds) throws Exception {
        LocalDateTime end = LocalDateTime.now(Clock.systemDefaultZone()).plusSeconds(seconds);
        var hours = new DailyTimeWindow(end.toLocalTime().minusHours(1), end.toLocalTime());
        WorkerNode lender = closing(WorkerNode.start(config.withLending(new MachineSharingSettings(
                Map.of(), Set.of(), new RunConditions(false, Duration.ZERO, 1, true, hours)))));
        long held = await().atMost(LONG)
                .until(
                        () -> (long) lender.stats().inHand(),
                        count -> count > 0
                                || LocalDateTime.now(Clock.systemDefaultZone()).isAfter(end));
        if (held > 0) {
            return lender;
        }
        lender.close();
        return holdingATaskInItsLastSeconds(config, 2 * seconds);
    }

    /** Starts a tracker and a space on a simulated network, in which the lender "cellar" is behind a NAT router. */
    private void startOnMachines() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make networks");
        Machines machines = closing(new Machines());
        for (String name : List.of("admin", "attic", "liar", "router", "cellar")) {
            machineOf.put(name, machines.add());
        }
        Machines.bridge(machineOf.get("admin"), "lan", TRACKER.host());
        int number = 2;
        for (String name : List.of("attic", "liar", "router")) {
            Machines.plug(machineOf.get("admin"), "lan", machineOf.get(name), "10.0.0." + number++);
        }
        Machines.hide(machineOf.get("router"), machineOf.get("cellar"));
        machineOf.put("ada", machineOf.get("admin"));

        var keys = new KeyFolders(folder);
        keys.found();
        keys.join("ada", Set.of(Role.USER), TRACKER);
        for (String name : List.of("attic", "liar", "cellar")) {
            keys.join(name, Set.of(Role.LENDER), TRACKER);
        }
        start("admin", null, "tracker", "--host", TRACKER.host()).awaitReady();
        start("admin", null, "space", "search", "--host", TRACKER.host()).awaitReady();
    }

    /** Starts a test program on a member's machine, or a command if {@code main} is null. */
    private Launched start(String member, Class<?> main, String... args) {
        List<String> options = List.of(
                "-Dgridspace.keys=" + folder.resolve(member),
                "-Dgridspace.home=" + folder.resolve(member + "-home"),
                "-Dgridspace.cache.directory=" + folder.resolve(member + "-cache"));
        return closing(Launched.on(machineOf.get(member), folder, options, main, args));
    }

    private Launched lend(String name, int heapMebibytes) throws Exception {
        return start(name, null, "node", "--slots=1", "--policy=" + policy(name, heapMebibytes));
    }

    private void order(String lender, String command) throws Exception {
        Launched order = start(lender, null, "node", command);
        assertThat(order.awaitExit(LONG)).as("%s", order.err()).isZero();
    }

    private Launched search() {
        return start(
                "ada",
                Search.class,
                SPACE_URL,
                String.valueOf(STEPS),
                String.valueOf(1_000 * LIMIT_SECONDS / STEPS_PER_LIMIT));
    }

    private static List<String> honest(List<String> steps) {
        return steps.stream().filter(step -> step.startsWith("honest")).toList();
    }

    private static void awaitMoreHonest(List<String> steps, int count) {
        int before = honest(steps).size();
        await().atMost(LONG).until(() -> honest(steps).size() >= before + count);
    }

    private static List<String> outvotedAt(Path keys) throws Exception {
        return VoteHistoryFile.recordsOf(Identity.load(keys)).stream()
                .filter(each -> each.outvoted() > 0)
                .map(OwnerRecord::owner)
                .toList();
    }

    @Test
    @Timeout(value = 40, unit = MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // for the full size
    void quorum_withNat_aLiar_absentLenders_andAKilledMaster_givesTheChecksumOfThreads() throws Exception {
        startOnMachines();
        Launched observer = start("admin", Observer.class, SPACE_URL);
        Launched cellar = lend("cellar", 384);
        List.of(observer, cellar, lend("attic", 256), lend("liar", Search.LIARS_MEBIBYTES))
                .forEach(Launched::awaitReady);
        List<String> steps = observer.out();
        Path ada = folder.resolve("ada");
        Launched killed = search();

        awaitMoreHonest(steps, STEPS / 2);
        cellar.signal("TERM");
        cellar.awaitExit(LONG);
        awaitMoreHonest(steps, STEPS * 2 / 5); // two minutes at the full size
        lend("cellar", 384).awaitReady();
        order("attic", "pause");
        awaitMoreHonest(steps, STEPS / 5);
        order("attic", "resume");
        await().atMost(Launched.LONGEST).until(() -> !outvotedAt(ada).isEmpty());
        awaitMoreHonest(steps, STEPS); // more than may be repeated, and at most half of what is left
        killed.kill();
        killed.awaitExit(LONG);
        assertThat(killed.out()).isEmpty();
        Launched resumed = search();

        assertThat(resumed.awaitExit(Launched.LONGEST)).as("%s", resumed.err()).isZero();
        long checksum = LongStream.range(0, Search.TASKS)
                .parallel()
                .map(seed -> LongStream.iterate(seed, Search::next)
                        .skip(STEPS)
                        .findFirst()
                        .orElseThrow())
                .sum();
        assertThat(resumed.out()).containsExactly(String.valueOf(checksum));
        assertThat(steps).anyMatch(step -> step.startsWith("liar")).doesNotContain("foreign checkpoint");
        assertThat(outvotedAt(ada)).containsExactly("liar");
        assertThat(resumed.err())
                .filteredOn(line -> line.contains("treated as outvoted from the start"))
                .singleElement()
                .asString()
                .contains("liar: ");
        int needed = 2 * Search.TASKS * STEPS;
        assertThat(Set.copyOf(honest(steps)).size()).isEqualTo(needed);
        assertThat(honest(steps).size() - needed).as("repeated steps").isLessThanOrEqualTo(needed / 10);
    }
}
