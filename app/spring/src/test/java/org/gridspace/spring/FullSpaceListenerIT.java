package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.gridspace.client.Claim;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.failure.RequestDenied;
import org.gridspace.grid.Grid;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.ShortLivedJvm;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;

/** Starts an application on a space that the results of an earlier stage have filled. */
class FullSpaceListenerIT {
    private static final Query<Step> STEPS = Query.of(Step.class);

    record Upload(int number) {}

    record Page(byte[] data) {}

    record Step(int number) {}

    record Report(long due) {}

    static class Stage {
        private final TypedSpace space;

        Stage(TypedSpace space) {
            this.space = space;
            space.schedule("report", Schedule.every(Duration.ofDays(1)), due -> new Report(due.toEpochMilli()));
            space.limit(Step.class, 100, Duration.ofSeconds(1));
        }

        @SpaceListener
        void handle(Step step) {
            assertThat(space.contents(Query.of(Report.class))).as("in %s", step).isEmpty();
        }
    }

    @Test
    @SuppressWarnings("try") // The application only has to run.
    void application_onAFullSpace_startsAndDrainsIt() throws Exception {
        onAFullSpace((uri, space) -> {
            try (var context = Applications.of(Stage.class)
                    .properties("gridspace.uri=" + uri)
                    .run()) {
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> space.count(STEPS).total() == 0);
                assertThat(space.unschedule("report")).isTrue();
            }
        });
    }

    @Test
    void outbox_onAFullSpace_makesRoomWithALaterRemoval() throws Exception {
        onAFullSpace((uri, space) -> {
            try (var context = Applications.of(SpaceOutboxTest.Service.class)
                    .properties("gridspace.uri=" + uri, "gridspace.outbox.enabled=true")
                    .run()) {
                SpaceOutbox outbox = context.getBean(SpaceOutbox.class);
                outbox.write(new Page(new byte[100_000]));
                outbox.remove(Query.of(Page.class));
                outbox.write(new Report(1));

                await().atMost(Duration.ofSeconds(60))
                        .until(() -> space.count(Query.of(Report.class)).total() == 1);
                assertThat(space.count(Query.of(Page.class)).total()).isZero();
            }
        });
    }

    @SuppressWarnings("try") // The tracker only has to run.
    private static void onAFullSpace(BiConsumer<String, TypedSpace> test) throws Exception {
        int port = PortReservations.reserve();
        List<String> groups = List.of(UUID.randomUUID().toString());
        String uri = "jini://127.0.0.1:" + port + "/shop";
        try (TrackerServer tracker = TrackerServer.start(new TrackerConfig(
                GridNetwork.LOOPBACK, port, 0, null, groups, false, Identity.ANONYMOUS.asPrivate()))) {
            Process host = startHost(port);
            try (Grid grid = Grid.connect(uri, Duration.ofSeconds(60))) {
                TypedSpace space = grid.typedSpace();
                space.writeAll(IntStream.range(0, 10).mapToObj(Step::new).toList(), TypedSpace.FOREVER);
                fill(space);
                test.accept(uri, space);
            } finally {
                host.destroyForcibly().waitFor();
            }
        }
    }

    private static Process startHost(int trackerPort) throws IOException {
        List<String> command = new ArrayList<>(ShortLivedJvm.command());
        command.addAll(List.of("-Xmx64m", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Host.class.getName(), "127.0.0.1:" + trackerPort));
        return new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static void fill(TypedSpace space) throws InterruptedException {
        space.writeAll(IntStream.range(0, 2_000).mapToObj(Upload::new).toList(), TypedSpace.FOREVER);
        for (int bytes = 100_000; bytes >= 100; ) {
            try (Claim<Upload> claim = space.claim(Query.of(Upload.class), Retry.DEFAULT, Duration.ZERO)
                    .orElseThrow()) {
                claim.commit(List.of(new Page(new byte[bytes])));
            } catch (RequestDenied e) {
                assertThat(e).hasMessageContaining("the space is full");
                bytes /= 10;
            }
        }
    }

    /** Hosts the space until its standard input ends. */
    static final class Host {
        private Host() {}

        public static void main(String[] args) throws Exception {
            GridNetwork network = GridNetwork.loopback(Identity.ANONYMOUS, TrackerAddress.parse(args[0]));
            SpaceHost host = SpaceHost.start(new SpaceHostConfig("shop", network, 0));
            while (System.in.read() >= 0) {
                // Waits for the test to end.
            }
            host.close();
        }
    }
}
