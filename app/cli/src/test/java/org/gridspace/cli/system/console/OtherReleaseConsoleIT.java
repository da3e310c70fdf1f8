package org.gridspace.cli.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a console and a host of different releases, as they meet during a rolling upgrade. */
@Timeout(1_800) // may have to build the previous release first
class OtherReleaseConsoleIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<Launched> all = new ArrayList<>();
    private String tracker = "";
    private URI console;

    @BeforeEach
    void startTracker() {
        all.add(Launched.gridspace("tracker", "--port", "0", "--http", "0"));
        tracker = all.getFirst().awaitReady().get(3).substring("jini://".length());
    }

    @AfterEach
    void stop() {
        all.forEach(Launched::close);
    }

    private Launched start(Path dist, String command) {
        Launched launched = Launched.gridspaceOn(
                dist.resolve("lib") + "/*", List.of(), (command + " --tracker " + tracker).split(" "));
        all.add(launched);
        return launched;
    }

    /** Starts a host with one entry and a console, and returns the host. */
    private Launched startGrid(Path ofHost, Path ofConsole) throws InterruptedException {
        Launched host = start(ofHost, "space shop");
        host.awaitReady();
        assertThat(start(ofHost, "write shop Order id=int:7").awaitExit(PATIENCE))
                .isZero();
        console = URI.create(start(ofConsole, "console --http 0").awaitReady().get(3));
        return host;
    }

    private HttpResponse<String> get(String path) throws Exception {
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(
                    HttpRequest.newBuilder(console.resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void previousConsole_onACurrentHost_isRefusedAndDoesNoHarm() throws Exception {
        Launched host = startGrid(Launched.DIST, PreviousRelease.dist());

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(get("/api/grid").body()).contains("start it with the current jars"));
        Launched queues = start(PreviousRelease.dist(), "queues shop");
        assertThat(queues.awaitExit(PATIENCE)).isNotZero();
        assertThat(queues.err()).anyMatch(line -> line.contains("start it with the current jars"));

        Launched take = start(Launched.DIST, "take shop Order id=7");
        assertThat(take.awaitExit(PATIENCE)).as("%s", take.err()).isZero();
        assertThat(host.err()).noneMatch(line -> line.contains("WARN") || line.contains("ERROR"));
    }

    @Test
    void currentConsole_onAPreviousHost_reportsARefusalAndNoOutage() throws Exception {
        startGrid(PreviousRelease.dist(), Launched.DIST);

        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(get("/api/grid").body()).contains("query-refused", "upgrade the hosts"));
        assertThat(get("/metrics").body()).contains("gridspace_space_up{space=\"shop\"} 1");
        HttpResponse<String> entry = get("/api/spaces/shop/entries/1");
        assertThat(entry.statusCode()).isEqualTo(409);
        assertThat(entry.body()).contains("upgrade the hosts");

        Launched queues = start(Launched.DIST, "queues shop");
        assertThat(queues.awaitExit(PATIENCE)).isOne();
        assertThat(queues.err()).anyMatch(line -> line.contains("upgrade the hosts"));
    }
}
