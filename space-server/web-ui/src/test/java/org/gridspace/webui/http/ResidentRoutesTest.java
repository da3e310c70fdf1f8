package org.gridspace.webui.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;
import org.gridspace.client.RemoteSpace;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.HostedGrid;
import org.gridspace.job.ResidentReport;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.webui.ServedSpace;
import org.junit.jupiter.api.Test;

class ResidentRoutesTest {
    @Test
    void timings_ofAMasterWithoutWorkers_listItsResidents() throws Exception {
        var config = new SpaceServerConfig("farm", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard());
        try (SpaceServer server = SpaceServer.start(config);
                ConsoleServer console =
                        ConsoleServer.start("127.0.0.1", 0, new ServedSpace(server), Identity.ANONYMOUS);
                HostedGrid grid = HostedGrid.around(new RemoteSpace(server.address()), (code, program) -> {});
                HttpClient browser = HttpClient.newHttpClient()) {
            GridExecutor pool = grid.executor("heat");
            try {
                for (int i = 0; i < 60; i++) {
                    pool.resident(() -> 1);
                }
                URI route = console.uri().resolve("/api/jobs/" + pool.jobId() + "/timings");

                JsonNode residents = await().atMost(Duration.ofMinutes(1))
                        .until(
                                () -> get(browser, route).path("residents"),
                                all -> all.path("total").asInt() == 60);

                assertThat(residents.get("listed")).hasSize(ResidentReport.MAX_LISTED);
                assertThat(residents.at("/listed/0/name").asText()).isEqualTo("resident 0");
                assertThat(residents.at("/listed/0/place").asText()).isEqualTo("waiting for a worker");
                assertThat(residents.at("/listed/0/waitingCalls").asInt()).isEqualTo(1);
                assertThat(residents.at("/notes/0").asText()).contains("of 60", "60 waiting calls");
            } finally {
                pool.shutdownNow();
            }
        }
    }

    private static JsonNode get(HttpClient browser, URI route) throws Exception {
        var request = HttpRequest.newBuilder(route).build();
        return new ObjectMapper()
                .readTree(browser.send(request, HttpResponse.BodyHandlers.ofString())
                        .body());
    }
}
