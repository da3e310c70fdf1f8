package org.gridspace.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import javax.net.SocketFactory;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Role;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.webui.GridSpaceDirectory;
import org.gridspace.webui.http.ConsoleServer;
import org.gridspace.webui.http.MetricsServer;
import org.gridspace.webui.http.MetricsToken;
import org.gridspace.webui.metrics.HostMetrics;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests who may scrape a console and a host in a secured grid. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecuredMetricsTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final String BEARER = "Authorization: Bearer " + TOKEN + "\r\n";
    private static final String ENTRIES = "gridspace_space_entries{space=\"render\"}";
    private static final String FORBIDDEN = "HTTP/1.1 403";
    private static final SocketFactory PLAIN = SocketFactory.getDefault();

    private SecuredGrid grid;
    private URI console;
    private List<URI> servers;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        grid = new SecuredGrid("lab", folder);
        MetricsToken token = MetricsToken.in(Files.writeString(folder.resolve("token"), TOKEN));
        GridNetwork network = grid.network(grid.admin());
        SpaceHost host = grid.closing(SpaceHost.start(new SpaceHostConfig("render", network, 0)));
        var spaces = new HostMetrics();
        MetricsServer own = grid.closing(MetricsServer.start(
                GridNetwork.LOOPBACK,
                0,
                grid.admin(),
                token,
                (scrape, reader) -> spaces.report(scrape, host.localReplicas(), reader)));
        console = grid.closing(ConsoleServer.start(
                        GridNetwork.LOOPBACK, 0, new GridSpaceDirectory(network), grid.admin(), token))
                .uri();
        servers = List.of(console, own.uri());
        await().atMost(SecuredGrid.TIMEOUT)
                .until(() -> get(PLAIN, console, "/metrics", BEARER).contains(ENTRIES));
    }

    @AfterAll
    void stop() throws Exception {
        grid.close();
    }

    private SocketFactory member(String name, Role role) throws Exception {
        return Objects.requireNonNull(Identity.load(grid.issue(name, role)).credentials())
                .context()
                .getSocketFactory();
    }

    private static String get(SocketFactory sockets, URI server, String path, String headers) throws IOException {
        try (Socket socket = sockets.createSocket(server.getHost(), server.getPort())) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: " + server.getAuthority() + "\r\n" + headers
                    + "Connection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void scrape_withoutCertificateOrToken_isRefusedEvenOnLoopback() throws Exception {
        for (URI server : servers) {
            assertThat(get(PLAIN, server, "/metrics", "")).startsWith(FORBIDDEN).contains("certificate", "token");
        }
    }

    @Test
    void scrape_asAMember_showsOnlyTheSpacesThatItMayRead() throws Exception {
        SocketFactory user = member("ada", Role.USER);
        SocketFactory lender = member("attic", Role.LENDER);
        for (URI server : servers) {
            await().atMost(SecuredGrid.TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(get(user, server, "/metrics", "")).contains(ENTRIES));
            assertThat(get(lender, server, "/metrics", ""))
                    .startsWith("HTTP/1.1 200")
                    .doesNotContain("space=");
        }
    }

    @Test
    void scrape_asARevokedMember_isRefused() throws Exception {
        SocketFactory revoked = member("bob", Role.USER);
        grid.revoke("bob");
        for (URI server : servers) {
            assertThat(get(revoked, server, "/metrics", ""))
                    .startsWith(FORBIDDEN)
                    .contains("bob is revoked");
        }
    }

    @Test
    void scrape_ofAnyProcess_hasTheExpiryOfItsCertificate() throws Exception {
        double expiry = Objects.requireNonNull(grid.admin().credentials())
                .certificate()
                .getNotAfter()
                .toInstant()
                .getEpochSecond();

        for (URI server : servers) {
            assertThat(get(PLAIN, server, "/metrics", BEARER))
                    .contains("gridspace_certificate_expiry_timestamp_seconds " + expiry);
        }
    }

    @Test
    void token_always_allowsOnlyTheMetrics() throws Exception {
        assertThat(get(PLAIN, servers.get(1), "/metrics", BEARER)).startsWith("HTTP/1.1 200");
        assertThat(get(PLAIN, console, "/api/spaces", BEARER)).startsWith(FORBIDDEN);
    }
}
