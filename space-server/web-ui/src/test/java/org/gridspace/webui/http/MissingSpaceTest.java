package org.gridspace.webui.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.grid.GridOverview;
import org.gridspace.admin.grid.KnownSpaces;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.queue.QueuePast;
import org.gridspace.admin.queue.QueueSummary;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.admin.timeline.JobTimelines;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.webui.metrics.GridMetrics;
import org.gridspace.webui.metrics.Scrape;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a console reports about a space whose host has died, and that no tracker lists any more. */
class MissingSpaceTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String DOWN = "gridspace_space_up{space=\"shop\"} 0.0";

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<LiveViewPublisher> consoles = new ArrayList<>();
    private volatile List<SpaceDirectory.Registration> registered = List.of();
    private volatile SpaceServer server;
    private Path file;

    record Order(int id) {}

    private final class Directory implements SpaceDirectory {
        @Override
        public List<String> names() {
            return registered.stream().map(Registration::name).toList();
        }

        @Override
        public List<Registration> registrations() {
            return registered;
        }

        @Override
        public SpaceClient connect(String name) throws IOException {
            if (!names().contains(name)) {
                throw new IOException("not registered");
            }
            return SpaceClient.connect(server.address());
        }

        @Override
        public List<GridWorker> workers() {
            return List.of();
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        file = folder.resolve("consoles").resolve("grid");
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
    }

    @AfterEach
    void end() {
        timer.shutdownNow();
        consoles.forEach(LiveViewPublisher::close);
        server.close();
    }

    private void register(String name, boolean isDurable, boolean isDeliberate) {
        registered =
                List.of(new SpaceDirectory.Registration(name, server.address().spaceId(), isDurable, isDeliberate));
    }

    private LiveViewPublisher console() {
        var directory = new Directory();
        var console = new LiveViewPublisher(
                directory, new GridMonitor(directory, JobAdvisor.NONE, KnownSpaces.in(file)), timer);
        consoles.add(console);
        return console;
    }

    /** Starts a console at which nobody looks, and ends the space as soon as that console knows it. */
    private LiveViewPublisher consoleThatLosesTheSpace() {
        LiveViewPublisher console = console();
        await().atMost(PATIENCE).until(() -> console.grid().knownNames().contains("shop"));
        server.close();
        registered = List.of();
        return console;
    }

    private static String metrics(LiveViewPublisher console, Role role) throws IOException {
        var scrape = new Scrape();
        GridOverview view = new ConsoleApi(console, new JobTimelines(), Identity.ANONYMOUS)
                .grid()
                .visibleTo(guest(role));
        GridMetrics.report(scrape, console.grid(), view);
        return new String(scrape.text(), StandardCharsets.UTF_8);
    }

    private static BrowserLogin guest(Role role) {
        return new BrowserLogin(new Member("lab", "ken", Set.of(role), "ken"), true, () -> false);
    }

    private static void dismiss(LiveViewPublisher console, Role role) throws IOException {
        new SpaceApi(console)
                .dismiss(new ApiRequest(Map.of("space", "shop"), Map.of(), MissingNode.getInstance(), guest(role)));
    }

    @Test
    void spaceOfANode_withAQueue_staysWithItsLastFiguresUntilAnAdministratorDismissesIt() throws Exception {
        var remote = new RemoteSpace(server.address(), null, Identity.ANONYMOUS);
        remote.typed().write(new Order(1), TypedSpace.FOREVER);
        remote.client().close();
        register("shop", false, false);
        LiveViewPublisher console = consoleThatLosesTheSpace();

        await().atMost(PATIENCE).until(() -> metrics(console, Role.USER).contains(DOWN));
        GridOverview view = console.grid().view();
        assertThat(view.problems()).singleElement().asString().contains("shop is not responding");
        assertThat(view.spaces()).singleElement().satisfies(space -> {
            assertThat(space.missing()).isTrue();
            assertThat(space.answeredMillis()).isPositive();
            assertThat(space.queues()).extracting(QueueSummary::ready).containsExactly(1L);
        });
        assertThat(file).doesNotExist();

        assertThatThrownBy(() -> dismiss(console, Role.USER)).isInstanceOf(PolicyDenied.class);
        dismiss(console, Role.ADMIN);
        await().atMost(PATIENCE).until(() -> console.grid().view().spaces().isEmpty());
        assertThat(metrics(console, Role.USER)).doesNotContain("shop");
    }

    @Test
    void durableSpace_thatIsDestroyedWhileNobodyLooks_isForgotten() {
        register("shop", true, true);
        LiveViewPublisher console = console();
        await().atMost(PATIENCE).until(() -> console.grid().knownNames().contains("shop"));

        server.announceDestruction(server.address().spaceId());
        server.close();
        registered = List.of();

        await().atMost(PATIENCE).until(() -> console.grid().view().spaces().isEmpty());
        assertThat(console.grid().view().problems()).isEmpty();
        assertThat(console().grid().knownNames()).isEmpty();
    }

    @Test
    void space_thatIsDestroyedAndRestored_isNeverDown_andItsSuccessorInheritsNoPast() throws Exception {
        try (SpaceClient client = SpaceClient.connect(server.address())) {
            TypedSpace space = SpaceClients.typed(client);
            space.write(new Order(1), TypedSpace.FOREVER);
            space.claim(Query.of(Order.class), Retry.DEFAULT, PATIENCE)
                    .orElseThrow()
                    .reject("a secret");
        }
        register("shop", true, true);
        GridMonitor monitor = console().grid();
        await().atMost(PATIENCE).until(() -> !monitor.view().problems().isEmpty());
        assertThat(pastOfOrders(monitor).problems()).hasSize(1);

        server.announceDestruction(server.address().spaceId());
        await().atMost(PATIENCE).until(() -> viewWithoutOutage(monitor).spaces().isEmpty());
        server.close();
        monitor.poller("shop").refresh(); // as the space's own page does
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        register("shop", true, true);

        await().atMost(PATIENCE)
                .until(() -> viewWithoutOutage(monitor).spaces().stream().anyMatch(each -> each.awayMillis() == 0));
        assertThat(pastOfOrders(monitor).problems()).isEmpty();
        assertThat(pastOfOrders(monitor).points()).isEmpty();
    }

    private static GridOverview viewWithoutOutage(GridMonitor monitor) {
        GridOverview view = monitor.view();
        assertThat(view.problems()).noneMatch(problem -> problem.title().contains("not responding"));
        return view;
    }

    private static QueuePast.Chart pastOfOrders(GridMonitor monitor) {
        return monitor.poller("shop").past().of(Order.class.getName(), QueuePast.Range.DAY, System.currentTimeMillis());
    }

    @Test
    void durableSpace_afterARestartOfTheConsole_isDownForThoseWhoMayReadIt() throws Exception {
        register("shop", true, true);
        consoleThatLosesTheSpace().close();

        LiveViewPublisher restarted = console();
        await().atMost(PATIENCE).until(() -> metrics(restarted, Role.USER).contains(DOWN));
        assertThat(metrics(restarted, Role.LENDER)).doesNotContain("shop");

        dismiss(restarted, Role.ADMIN);
        assertThat(console().grid().knownNames()).isEmpty();
    }

    @Test
    void dismiss_ofARegisteredSpace_isRefused() {
        register("shop", true, true);

        assertThatThrownBy(() -> dismiss(console(), Role.ADMIN)).hasMessageContaining("still registered");
    }

    @Test
    void spaceOfANode_thatNobodyUses_isNotMissed() {
        register("shop", true, false);
        GridMonitor monitor = console().grid();
        await().atMost(PATIENCE).until(() -> monitor.view().spaces().get(0).answeredMillis() > 0);
        registered = List.of();

        await().atMost(PATIENCE).until(() -> monitor.view().spaces().isEmpty());
    }

    @Test
    void space_thatIsRenamed_isNotMissedUnderItsOldName() {
        register("shop", true, true);
        GridMonitor monitor = console().grid();
        await().atMost(PATIENCE).until(() -> monitor.knownNames().contains("shop"));
        register("store", true, true);

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(monitor.view().spaces())
                        .extracting(GridOverview.Space::name)
                        .containsExactly("store"));
    }

    @Test
    void file_thatIsDamaged_doesNotStopTheConsole() throws Exception {
        Files.createDirectories(file.getParent());
        for (String damaged : List.of("", "null", "[null]", "[{\"name\": \"shop\"}]", "[{")) {
            Files.writeString(file, damaged);

            assertThat(console().grid().knownNames()).isEmpty();
        }
    }
}
