package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.Attempt;
import org.gridspace.client.Claim;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.Reject;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.task.GridFile;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ends consuming programs while their handlers run. The space is in this process. */
class ConsumerExitIT {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Query<Work> WORK = Query.of(Work.class);

    @TempDir
    private Path folder;

    private TrackerServer tracker;
    private SpaceHost host;
    private TypedSpace space;
    private Launched program;

    record Work(String action, String signal) {}

    record Done(int attempt) {}

    /** Closes its grids in a shutdown hook, as a framework does with its beans. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program reports to the test on standard output
    static final class Program {
        private static final CountDownLatch CLOSED = new CountDownLatch(1);

        private Program() {}

        private static List<Done> handle(Work work) throws InterruptedException {
            System.err.println("started");
            if (work.action.equals("exit")) {
                System.exit(7);
            } else if (work.action.equals("reject")) {
                throw new Reject("no such customer");
            } else if (work.action.equals("fail")) {
                CLOSED.await();
                throw new IllegalStateException("the connection pool is closed");
            }
            while (!Files.exists(Path.of(work.signal))) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            if (work.action.equals("connect")) {
                Grid.connect(System.getProperty("shop")).close();
                GridFile.tempFolder();
            }
            return List.of(new Done(Attempt.current().number()));
        }

        public static void main(String[] args) throws InterruptedException {
            System.setProperty("shop", args[0]);
            Grid shop = Grid.connect(args[0]);
            Grid local = args[1].equals("pool")
                    ? Grid.local(LocalOptions.builder().workers(2).unconfined().build())
                    : shop;
            ConsumeOptions options = ConsumeOptions.builder()
                    .retry(Retry.attempts(2))
                    .onFailure(failure -> System.exit(9))
                    .build();
            EntryConsumer consumer = local == shop
                    ? shop.typedSpace().consume(Query.of(Work.class), options, Program::handle)
                    : local.executor("service")
                            .consume(shop.typedSpace(), Query.of(Work.class), options, Program::handle);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                CLOSED.countDown();
                local.close();
                consumer.close();
                System.out.println("closed " + consumer.state());
            }));
            System.out.println("READY now");
            consumer.await();
        }
    }

    @BeforeEach
    void start() throws Exception {
        tracker = TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("shop"), false, Identity.ANONYMOUS));
        host = SpaceHost.start(
                new SpaceHostConfig("shop", GridNetwork.loopback(Identity.ANONYMOUS, tracker.address()), 0));
        assertThat(host.awaitRegistered(LONG)).isTrue();
        space = new RemoteSpace(host.address(), null, Identity.ANONYMOUS).typed();
    }

    @AfterEach
    void stop() throws Exception {
        program.close();
        space.standard().client().close();
        host.close();
        tracker.close();
    }

    private void launch(String kind, String grace, String action) {
        program = Launched.program(
                folder,
                List.of("-Dgridspace.timeout.consumer-grace=" + grace, "-Djava.io.tmpdir=" + folder),
                Program.class,
                "jini://" + tracker.address() + "/shop",
                kind);
        program.awaitReady();
        space.write(new Work(action, folder.resolve("go").toString()), TypedSpace.FOREVER);
        await().until(() -> program.err().stream().anyMatch(line -> line.contains("started")));
    }

    private int nextAttempt() throws InterruptedException {
        try (Claim<Work> claim = space.claim(WORK, Retry.DEFAULT, LONG).orElseThrow()) {
            return claim.attempt();
        }
    }

    @ParameterizedTest
    @CsvSource({"threads, connect", "pool, wait"})
    void sigterm_whileAHandlerRuns_commitsItsResult(String kind, String action) throws Exception {
        launch(kind, "5m", action);

        program.signal("TERM");
        program.awaitErr("The consumer of " + Work.class.getName() + " waits up to 300 s");
        Files.createFile(folder.resolve("go"));

        program.awaitExit(LONG);
        assertThat(space.contents(Query.of(Done.class))).containsExactly(new Done(1));
        assertThat(program.out()).contains("closed STOPPED");
        assertThat(program.err())
                .filteredOn(line -> !line.endsWith("started"))
                .singleElement()
                .asString()
                .contains("1 entry");
    }

    @ParameterizedTest
    @CsvSource({
        "threads, 200ms, wait, gives up 1 entry",
        "pool, 200ms, wait, gives up 1 entry",
        "threads, 5m, fail, pool is closed"
    })
    void sigterm_handlerDoesNotSucceed_usesNoAttempt(String kind, String grace, String action, String message)
            throws Exception {
        launch(kind, grace, action);

        program.signal("TERM");

        program.awaitExit(LONG);
        assertThat(String.join("\n", program.err())).contains(message);
        assertThat(nextAttempt()).isEqualTo(1);
    }

    @Test
    void exit_byTheListenerOfAPool_commitsWhatIsStillRunning() throws Exception {
        launch("pool", "5m", "wait");

        space.write(new Work("reject", ""), TypedSpace.FOREVER);
        program.awaitErr("The consumer of " + Work.class.getName() + " waits up to 300 s");
        Files.createFile(folder.resolve("go"));

        assertThat(program.awaitExit(LONG)).isEqualTo(9);
        assertThat(space.contents(Query.of(Done.class))).containsExactly(new Done(1));
    }

    @Test
    void exit_byAHandler_usesAnAttemptAndDoesNotWaitForThatHandler() throws Exception {
        launch("threads", "1h", "exit");

        assertThat(program.awaitExit(LONG)).isEqualTo(7);
        assertThat(nextAttempt()).isEqualTo(2);
    }
}
