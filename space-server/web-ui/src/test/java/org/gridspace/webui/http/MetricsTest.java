package org.gridspace.webui.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.job.JobNeeds;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.webui.ServedSpace;
import org.gridspace.webui.metrics.HostMetrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code /metrics} of a console and of a host, in a grid without credentials. */
class MetricsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String NAME = "a\"} 1\\n <é>";
    private static final String LABEL = "space=\"a\\\"} 1\\\\n <é>\"";
    private static final String TOKEN = "0123456789abcdef";
    private static final String OK = "HTTP/1.1 200";
    private static final String FORBIDDEN = "HTTP/1.1 403";
    private static final String LOCAL = "Host: localhost";

    @TempDir
    private Path folder;

    private volatile SpaceServer space;

    @BeforeEach
    void startSpace() throws IOException {
        space = SpaceServer.start(
                new SpaceServerConfig(NAME, "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
    }

    @AfterEach
    void stopSpace() {
        space.close();
    }

    private void write(int entries) throws Exception {
        try (SpaceClient client = SpaceClient.connect(space.address())) {
            for (int i = 0; i < entries; i++) {
                client.write(new ConsoleServerTest.Note("note"), Long.MAX_VALUE).get();
            }
        }
    }

    private MetricsServer host(MetricsToken token) throws IOException {
        var spaces = new HostMetrics();
        return MetricsServer.start(
                "127.0.0.1",
                0,
                Identity.ANONYMOUS,
                token,
                (scrape, reader) -> spaces.report(scrape, space.replicas(), reader));
    }

    private static String send(URI server, String request, String... headers) throws IOException {
        try (var socket = new Socket(server.getHost(), server.getPort())) {
            String text = request + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(text.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String scrape(URI server, String... headers) throws IOException {
        return send(server, "GET /metrics", headers.length == 0 ? new String[] {LOCAL} : headers);
    }

    @Test
    void host_withDelayedAndDeadEntries_countsThem() throws Exception {
        write(1);
        var remote = new RemoteSpace(space.address());
        try (MetricsServer host = host(null);
                var console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(space), Identity.ANONYMOUS)) {
            TypedSpace typed = remote.typed();
            typed.claim(Query.of(ConsoleServerTest.Note.class), Retry.attempts(1), PATIENCE)
                    .orElseThrow()
                    .reject("illegible");
            for (int i = 0; i < 2; i++) {
                typed.writeAfter(new ConsoleServerTest.Note("later"), Duration.ofHours(1), TypedSpace.FOREVER);
            }

            assertThat(scrape(host.uri()))
                    .contains(
                            "gridspace_space_entries{" + LABEL + "} 3.0",
                            "gridspace_space_delayed_entries{" + LABEL + "} 2.0",
                            "gridspace_space_dead_entries{" + LABEL + "} 1.0");
            String note = "{class=\"" + ConsoleServerTest.Note.class.getName() + "\"," + LABEL;
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(scrape(console.uri()))
                            .contains(
                                    "gridspace_class_entries" + note + ",state=\"held\"} 0.0",
                                    "gridspace_class_entries" + note + ",state=\"delayed\"} 2.0",
                                    "gridspace_class_entries" + note + ",state=\"dead\"} 1.0",
                                    "gridspace_class_account_entries" + note + ",state=\"dead\"} 1.0",
                                    "gridspace_class_problem{cause=\"dead\"," + note.substring(1) + "} 1.0",
                                    "gridspace_class_oldest_ready_age_seconds" + note + "} 0.0",
                                    "gridspace_class_consumers" + note + "} 1.0"));
        } finally {
            remote.client().close();
        }
    }

    @Test
    void console_spaceStops_reportsOnlyThatItIsDown() throws Exception {
        write(3);
        try (var console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(space), Identity.ANONYMOUS)) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(scrape(console.uri()))
                            .contains(
                                    "text/plain; version=0.0.4",
                                    "\ngridspace_space_up{" + LABEL + "} 1.0\n",
                                    "\ngridspace_space_sessions_aside{" + LABEL + "} 0.0\n",
                                    "\ngridspace_space_entries{" + LABEL + "} 3.0\n",
                                    "\ngridspace_tasks{" + LABEL + ",state=\"waiting\"} 0.0\n")
                            .doesNotContain("gridspace_space_disk", "gridspace_space_replica"));

            space.close();

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(scrape(console.uri()).lines())
                            .filteredOn(line -> line.contains("space=\""))
                            .containsExactly("gridspace_space_up{" + LABEL + "} 0.0"));
        }
    }

    @Test
    void console_workers_areCountedWithoutTheirNames() throws Exception {
        List<GridWorker> workers = List.of(
                GridWorker.of("elm:1", Map.of("slots", "4")),
                GridWorker.of("oak:1", Map.of("slots", "2", JobNeeds.RESTING, "it is paused")),
                GridWorker.of("yew:1", Map.of("slots", "8")));
        try (var console =
                ConsoleServer.start("127.0.0.1", 0, new ServedSpace(space, List.of(), workers), Identity.ANONYMOUS)) {
            assertThat(scrape(console.uri()))
                    .contains(
                            "gridspace_slots{state=\"free\"} 0.0",
                            "gridspace_slots{state=\"paused\"} 2.0",
                            "gridspace_slots{state=\"unknown\"} 12.0",
                            "gridspace_workers{state=\"paused\"} 1.0")
                    .doesNotContain("elm", "oak", "yew");
        }
    }

    @Test
    void host_spaceRestarts_keepsCounting() throws Exception {
        String writes = "gridspace_space_operations_total{kind=\"write\"," + LABEL + "} ";
        try (MetricsServer host = host(null)) {
            assertThat(scrape(host.uri())).contains(writes + "0.0", "gridspace_space_leader{" + LABEL + "} 1.0");
            write(3);
            assertThat(scrape(host.uri())).contains(writes + "3.0");

            space.close();
            assertThat(scrape(host.uri())).startsWith(OK).doesNotContain("gridspace_space_");
            startSpace();
            write(2);

            assertThat(scrape(host.uri())).contains(writes + "5.0", "gridspace_space_entries{" + LABEL + "} 2.0");
        }
    }

    @Test
    void scrape_withoutAToken_acceptsAddressesButNoOtherSites() throws Exception {
        try (var console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(space), Identity.ANONYMOUS);
                MetricsServer host = host(null)) {
            for (URI server : List.of(console.uri(), host.uri())) {
                for (String name : List.of(server.getAuthority(), "127.0.0.2:9000", "[::1]:9000", "LOCALHOST:1")) {
                    assertThat(scrape(server, "Host: " + name)).as(name).startsWith(OK);
                }
                assertThat(scrape(server, "Host: other.example")).startsWith(FORBIDDEN);
                assertThat(scrape(server, "Host: 127.0.0.1.other.example")).startsWith(FORBIDDEN);
                assertThat(scrape(server, LOCAL, "Origin: http://other.example"))
                        .startsWith(FORBIDDEN);
                assertThat(send(server, "POST /metrics", LOCAL)).startsWith("HTTP/1.1 405");
            }
            assertThat(send(host.uri(), "GET /api/spaces", LOCAL)).startsWith("HTTP/1.1 404");
        }
    }

    @Test
    void scrape_tokenIsSet_needsTheCurrentTokenAndAcceptsAnyHostName() throws Exception {
        Path file = Files.writeString(folder.resolve("token"), TOKEN + "\n");
        String bearer = "Authorization: Bearer " + TOKEN;
        try (MetricsServer host = host(MetricsToken.in(file))) {
            assertThat(scrape(host.uri())).startsWith(FORBIDDEN).contains("--metrics-token");
            assertThat(scrape(host.uri(), "Host: node.example", bearer)).startsWith(OK);

            Files.writeString(file, TOKEN + "2");
            assertThat(scrape(host.uri(), LOCAL, bearer)).startsWith(FORBIDDEN);
            assertThat(scrape(host.uri(), LOCAL, bearer + "2")).startsWith(OK);

            Files.writeString(file, "");
            assertThat(scrape(host.uri(), LOCAL, "Authorization: Bearer ")).startsWith(FORBIDDEN);
            assertThat(scrape(host.uri(), LOCAL, bearer + "2")).startsWith(FORBIDDEN);
        }
    }

    @Test
    void authorize_otherMachineWithoutAToken_isRefused() throws Exception {
        var request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/metrics");
        request.headers().set("Host", "localhost");

        assertThatThrownBy(() ->
                        new ScrapeAuthenticator(null, null, "0.0.0.0", false).authorize(request, false, null, null))
                .hasMessageContaining("--metrics-token");
    }

    @Test
    void authorize_tokenWithoutRequiredTls_isRefused() throws Exception {
        var request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/metrics");
        request.headers().set("Authorization", "Bearer " + TOKEN);
        MetricsToken token = MetricsToken.in(Files.writeString(folder.resolve("token"), TOKEN));

        assertThatThrownBy(() ->
                        new ScrapeAuthenticator(null, token, "0.0.0.0", true).authorize(request, true, null, null))
                .hasMessageContaining("HTTPS");
    }

    @Test
    void token_missingOrShort_isRejectedWithoutShowingIt() throws Exception {
        Path file = folder.resolve("token");
        assertThatThrownBy(() -> MetricsToken.in(file)).hasMessageContaining("not found");
        Files.writeString(file, "secret");
        assertThatThrownBy(() -> MetricsToken.in(file))
                .hasMessageContaining("16")
                .hasMessageNotContaining("secret");
    }
}
