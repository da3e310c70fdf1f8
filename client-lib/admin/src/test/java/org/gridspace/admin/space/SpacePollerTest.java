package org.gridspace.admin.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.wait.BlockedRequestMonitor;
import org.gridspace.admin.wait.BlockedRequestSummary;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.common.DaemonThreads;
import org.gridspace.insight.Answer;
import org.gridspace.job.ControlEntry;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.Test;

class SpacePollerTest {
    /** An entry for which the test registers a listener. */
    public static class Bell implements Entry {
        private static final long serialVersionUID = 1L;
    }

    record Order(int number) {}

    private static SpaceServer shop() throws IOException {
        return SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
    }

    @Test
    void waits_thatWereNotLookedAt_areDoubtful() throws Exception {
        int beyond = 5;
        try (SpaceServer server = shop();
                SpaceClient client = SpaceClient.connect(server.address());
                var sight = new SpacePoller(
                        "shop", new SingleSpaceDirectory(server.address(), Identity.ANONYMOUS, List::of))) {
            assertThat(sight.refresh().figures().doubtful()).isZero();
            for (int i = 0; i < BlockedRequestMonitor.MAX_FETCHED + beyond; i++) {
                client.take(new Bell(), Long.MAX_VALUE);
            }
            client.take(new Bell(), 0).future().get();

            assertThat(sight.refresh().figures().doubtful()).isPositive();
            await().pollInterval(Duration.ofMillis(250))
                    .untilAsserted(() ->
                            assertThat(sight.refresh().figures().doubtful()).isEqualTo(beyond));
        }
    }

    @Test
    void waits_thatAreNewOrInternal_areNoDoubtAndInternalOnesComeLast() throws Exception {
        try (SpaceServer server = shop();
                SpaceClient client = SpaceClient.connect(server.address());
                var sight = new SpacePoller(
                        "shop", new SingleSpaceDirectory(server.address(), Identity.ANONYMOUS, List::of))) {
            client.take(new ControlEntry(), Long.MAX_VALUE);
            client.take(new Bell(), Long.MAX_VALUE);
            client.take(new Bell(), 0).future().get();

            assertThat(sight.refresh().doubts()).isEmpty();
            assertThat(sight.waits())
                    .extracting(BlockedRequestSummary::isRoutine)
                    .containsExactly(false, true);
            assertThat(sight.refresh().figures())
                    .extracting(SpaceOverview.Figures::waits, SpaceOverview.Figures::userWaits)
                    .containsExactly(2, 1);
        }
    }

    @Test
    void space_thatHasNeverAnswered_isLoadingButOneThatStopsIsNot() throws Exception {
        SpaceServer server = shop();
        try (var early = new SpacePoller(
                        "shop", new SingleSpaceDirectory(server.address(), Identity.ANONYMOUS, List::of));
                var late = new SpacePoller(
                        "shop", new SingleSpaceDirectory(server.address(), Identity.ANONYMOUS, List::of))) {
            assertThat(early.refresh().loading()).isFalse();
            server.close();

            assertThat(late.refresh().loading()).isTrue();
            assertThat(early.refresh().loading()).isFalse();
        }
    }

    /** Copies what one socket receives to another, but only while it gets a permit. */
    private static void forward(Socket from, Socket to, Semaphore open) {
        DaemonThreads.start("forwarder", () -> {
            try (from;
                    to) {
                var buffer = new byte[8_192];
                for (int count; (count = from.getInputStream().read(buffer)) > 0; open.release()) {
                    open.acquireUninterruptibly();
                    to.getOutputStream().write(buffer, 0, count);
                }
            } catch (IOException e) {
                return; // the test has ended
            }
        });
    }

    @Test
    void space_thatAnswersLate_keepsItsFiguresAndIsNotDown() throws Exception {
        var answers = new Semaphore(1);
        try (SpaceServer server = shop();
                var relay = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            SpaceAddress real = server.address();
            new RemoteSpace(real).typed().write(new Order(1), TypedSpace.FOREVER);
            var slow = new SpaceAddress(real.host(), relay.getLocalPort(), real.spaceId(), real.name());
            try (var sight = new SpacePoller("shop", new SingleSpaceDirectory(slow, Identity.ANONYMOUS, List::of))) {
                var first = CompletableFuture.supplyAsync(sight::refresh, poll -> DaemonThreads.start("poll", poll));
                Socket console = relay.accept();
                var space = new Socket(real.host(), real.port());
                forward(console, space, new Semaphore(1));
                forward(space, console, answers);
                assertThat(first.get().doubts()).isEmpty();

                answers.acquire();
                SpaceOverview late = sight.refresh();
                answers.release();

                assertThat(late.awayMillis()).isZero();
                assertThat(late.alerts()).isEmpty();
                assertThat(late.queues()).hasSize(1);
                assertThat(late.doubts()).singleElement().asString().contains("slowly");
                assertThat(sight.refresh().doubts()).isEmpty();
            }
        }
    }

    @Test
    void waitInVain_ofUnknownAge_isAnAlert() {
        var figures = new Answer.Figures(1, 1, 0, 0, 0, 0, 0, 1, 1, 0, 0, List.of());
        var line =
                new BlockedRequestSummary(7, 1, "billing", "take Bell", -1, -1, Finding.BAD, "No such class.", false);
        assertThat(SpaceAlerts.of("shop", figures, SpaceReplicas.NONE, List.of(line), List.of(), List.of()))
                .extracting(Finding::more)
                .containsExactly("billing is waiting for a match and has no timeout.");
    }

    @Test
    void replicaThatLacksDiskSpace_isAnAlertWithTheSizes_insteadOfItsSilence() {
        var figures = new Answer.Figures(1, 1, 0, 0, 0, 0, 0, 1, 1, 0, 0, List.of());
        var hosts = List.of(
                new SpaceOverview.Host("pike", "h:1", "leads", true, 0, 0, 0, ""),
                new SpaceOverview.Host("carp", "h:2", "follows", true, 0, 0, 0, ""),
                new SpaceOverview.Host("tench", "h:3", "lacks disk space", true, 20_000, 0, 0, "it needs 60 MB"));

        assertThat(SpaceAlerts.of("shop", figures, new SpaceReplicas(hosts, 0), List.of(), List.of(), List.of()))
                .singleElement()
                .matches(alert -> alert.level().equals(Finding.BAD))
                .extracting(Finding::title)
                .asString()
                .contains("tench", "60 MB");
    }

    @Test
    void hostThatCouldNotJoin_doesNotCountTowardTheMajority() {
        var figures = new Answer.Figures(1, 1, 0, 0, 0, 0, 0, 1, 1, 0, 0, List.of());
        var hosts = List.of(
                new SpaceOverview.Host("pike", "h:1", "leads", true, 0, 0, 0, ""),
                new SpaceOverview.Host("carp", "h:2", "follows", true, 0, 0, 0, ""),
                new SpaceOverview.Host("perch", "h:3", "follows", true, 0, 0, 0, ""),
                new SpaceOverview.Host("tench", "h:4", "lacks disk space", false, 20_000, 0, 0, "it needs 60 MB"));

        assertThat(SpaceAlerts.of("shop", figures, new SpaceReplicas(hosts, 0), List.of(), List.of(), List.of()))
                .singleElement()
                .matches(alert -> alert.level().equals(Finding.WARN))
                .asString()
                .contains("tench")
                .doesNotContain("fewer host failures");
    }

    @Test
    void consumerThatStepsAside_isAnAlertUntilItIsClosed() throws Exception {
        Query<Order> orders = Query.of(Order.class);
        try (SpaceServer server = shop();
                var sight = new SpacePoller(
                        "shop", new SingleSpaceDirectory(server.address(), Identity.ANONYMOUS, List::of))) {
            SpaceAddress address = server.address();
            TypedSpace space = new RemoteSpace(address).typed();
            // Another address gives a session of its own, as another program has.
            var other = new SpaceAddress("localhost", address.port(), address.spaceId(), address.name());
            Callable<Boolean> isReported = () -> sight.refresh().alerts().stream()
                    .anyMatch(alert -> alert.title().matches("A consumer of Order in .* has stepped aside.")
                            && alert.evidence().contains("bad release"));
            EntryConsumer healthy = space.consume(orders, 1, order -> List.of());
            EntryConsumer broken = new RemoteSpace(other).typed().consume(orders, 1, order -> {
                throw new IllegalStateException("bad release");
            });
            try (healthy) {
                try (broken) {
                    await().atMost(Duration.ofMinutes(1)).until(() -> {
                        space.writeAll(List.of(new Order(1), new Order(2), new Order(3)), TypedSpace.FOREVER);
                        return isReported.call();
                    });
                    assertThat(sight.sessionsAside()).isOne();
                }
                await().until(isReported, reported -> !reported);
                assertThat(sight.sessionsAside()).isZero();
            }
        }
    }

    @Test
    void listenerThatFails_isAnAlert() throws Exception {
        try (SpaceServer server = shop();
                var sight = new SpacePoller(
                        "shop", new SingleSpaceDirectory(server.address(), Identity.ANONYMOUS, List::of))) {
            var space = new RemoteSpace(server.address());
            space.notify(
                    new Bell(),
                    null,
                    event -> {
                        throw new IllegalStateException("deaf");
                    },
                    Lease.FOREVER,
                    null);
            space.write(new Bell(), null, Lease.FOREVER);
            await().untilAsserted(() -> assertThat(sight.refresh().alerts())
                    .extracting(Finding::title)
                    .anyMatch(says -> says.startsWith("1 listener of ") && says.endsWith(" is failing.")));
        }
    }
}
