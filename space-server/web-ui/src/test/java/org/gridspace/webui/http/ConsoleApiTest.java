package org.gridspace.webui.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpMethod;
import java.io.File;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.access.Right;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.timeline.JobTimelines;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceQueries;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.webui.ServedSpace;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Goes over the table of routes. */
class ConsoleApiTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final UUID JOB = new UUID(1, 2);
    private static final String BODY = "{\"entries\": [99], \"rate\": \"5/s\"}";
    private static final BrowserLogin GUEST =
            new BrowserLogin(new Member("lab", "ken", Set.of(Role.USER), "ken"), true, () -> false);

    private static SpaceServer space;
    private static SpaceClient client;
    private static ScheduledExecutorService timer;
    private static LiveViewPublisher publisher;
    private static ConsoleApi api;

    @BeforeAll
    static void start() throws Exception {
        space = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClient.connect(space.address());
        var job = new JobSpecEntry();
        job.job = JOB;
        job.name = "render";
        client.write(job, 3_600_000).get();
        StatusEntry status = StatusEntry.template(JOB);
        status.client = SpaceQueries.ownName();
        client.write(status, 3_600_000).get();
        var directory = new ServedSpace(space);
        timer = Executors.newSingleThreadScheduledExecutor();
        publisher = new LiveViewPublisher(directory, new GridMonitor(directory, JobAdvisor.NONE, PATIENCE), timer);
        api = new ConsoleApi(publisher, new JobTimelines(), Identity.ANONYMOUS);
        await().atMost(PATIENCE).until(() -> !publisher.grid().view().jobs().isEmpty());
    }

    @AfterAll
    static void end() {
        timer.shutdownNow();
        publisher.close();
        client.close();
        space.close();
    }

    static Stream<Named<ApiRoute>> routesWithRights() {
        return api.routes().stream()
                .filter(route -> !route.rights().isEmpty())
                .map(route -> Named.of(nameOf(route), route));
    }

    private static String nameOf(ApiRoute route) {
        return route.method() + " /api/" + route.pattern();
    }

    private static String pathOf(ApiRoute route) {
        return route.pattern()
                .replace("{space}", "shop")
                .replace("{job}", JOB.toString())
                .replaceAll("\\{\\w+}", "99");
    }

    /** Returns how a request fails for a guest with the given rights, or null if it succeeds. */
    private static @Nullable Throwable failureOf(ApiRoute route, Set<Right> rights) throws Exception {
        String granted = rights.stream().map(Right::toString).collect(Collectors.joining(" "));
        client.queries()
                .access("role admin everything *\nken " + granted + " *")
                .get();
        List<String> path = List.of(pathOf(route).split("/"));
        assertThat(api.find(route.method(), path)).containsSame(route);
        var request = new ApiRequest(route.match(path).orElseThrow(), Map.of(), ConsoleApi.JSON.readTree(BODY), GUEST);
        Throwable failure = catchThrowable(() -> api.answer(route, request).get());
        return failure instanceof ExecutionException ? failure.getCause() : failure;
    }

    @ParameterizedTest
    @MethodSource("routesWithRights")
    void route_withoutOneOfItsRights_isRefused(ApiRoute route) throws Exception {
        for (Right missing : route.rights()) {
            Throwable failure = failureOf(route, EnumSet.complementOf(EnumSet.of(missing)));

            if (missing == Right.READ && route.pattern().startsWith("jobs/")) {
                assertThat(failure).hasMessageContaining("no job with that ID");
            } else {
                assertThat(failure).isInstanceOf(PolicyDenied.class).hasMessageContaining("'" + missing + "'");
            }
        }
    }

    /** The job is left alone, because the other tests need it. */
    @Test
    void changeOfASpace_withOnlyItsRights_isNotDenied() throws Exception {
        for (ApiRoute route : api.routes()) {
            if (route.changes() && route.pattern().startsWith("spaces/")) {
                assertThat(failureOf(route, route.rights()) instanceof PolicyDenied)
                        .as(nameOf(route))
                        .isFalse();
            }
        }
    }

    @Test
    void post_withoutALogin_isRefusedUnlessItOnlyReads() throws Exception {
        var browser = HttpClient.newHttpClient();
        var allowed = new ArrayList<String>();
        try (var console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(space), Identity.ANONYMOUS)) {
            for (ApiRoute route : api.routes()) {
                HttpRequest request = HttpRequest.newBuilder(console.uri().resolve("/api/" + pathOf(route)))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(BODY))
                        .build();
                if (route.method().equals(HttpMethod.POST)
                        && browser.send(request, HttpResponse.BodyHandlers.discarding())
                                        .statusCode()
                                != 403) {
                    allowed.add(route.pattern());
                }
            }
        }

        assertThat(allowed)
                .containsExactlyInAnyOrder(
                        "filters", "spaces/{space}/entries", "spaces/{space}/stories", "spaces/{space}/why");
    }

    @Test
    void finding_hasTheMembersOfItsSchema() throws Exception {
        JsonNode schema = ConsoleApi.JSON
                .readTree(new File("web/public/openapi.json"))
                .at("/components/schemas/Finding/properties");
        JsonNode finding = ConsoleApi.JSON.valueToTree(Finding.of(Finding.OK, "", ""));

        assertThat(finding.properties()).map(Map.Entry::getKey).containsExactlyInAnyOrderElementsOf(schema::fieldNames);
    }

    @Test
    void routes_areThoseOfTheOpenApiDescription() throws Exception {
        var described = new ArrayList<String>();
        JsonNode paths =
                ConsoleApi.JSON.readTree(new File("web/public/openapi.json")).path("paths");
        for (Map.Entry<String, JsonNode> path : paths.properties()) {
            path.getValue()
                    .fieldNames()
                    .forEachRemaining(method -> described.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey()));
        }
        described.removeAll(List.of(
                "GET /metrics",
                "GET /api/live",
                "GET /api/me",
                "POST /api/unlock",
                "POST /api/logout",
                "POST /api/link"));

        assertThat(api.routes()).map(ConsoleApiTest::nameOf).containsExactlyInAnyOrderElementsOf(described);
    }
}
