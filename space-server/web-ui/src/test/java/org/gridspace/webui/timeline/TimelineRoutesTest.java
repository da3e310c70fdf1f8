package org.gridspace.webui.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.gridspace.job.TaskTiming.Outcome.THREW;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.client.RemoteSpace;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.job.StatusEntry;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.webui.ServedSpace;
import org.gridspace.webui.http.ConsoleServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the routes below that of a finished job whose tasks have failed on one machine. */
class TimelineRoutesTest {
    private static final SimulatedJob JOB =
            SimulatedJob.job().evenly(20, 50).on("ash").as(THREW).run(9, 1).failure("ash", 9, "no file");
    private static final HttpClient BROWSER = HttpClient.newHttpClient();

    private static SpaceServer server;
    private static RemoteSpace space;
    private static ConsoleServer console;

    @BeforeAll
    static void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("farm", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        space = new RemoteSpace(server.address());
        StatusEntry status = StatusEntry.template(JOB.id);
        status.name = "a\"; b\r\n../ü";
        status.submitted = 29;
        status.returned = 20;
        status.failed = 9;
        status.over = true;
        space.typed().writeAll(List.of(status, JOB.details().toEntry()), Duration.ofHours(1));
        var names = new JobNames(5, Map.of(3, "command 4 (<b>)"), List.of(List.of("element 77 (a.jpg)")), Set.of(3));
        space.typed().write(names.toEntry(JOB.id, 1), Duration.ofHours(1));
        space.typed().writeAll(JOB.reports().stream().map(its -> its.toEntry()).toList(), Duration.ofHours(1));
        console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(server), Identity.ANONYMOUS);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> json("").at("/verdict/cause").asText().equals(Advice.FAILING_MACHINE));
    }

    @AfterAll
    static void stop() throws Exception {
        console.close();
        space.client().close();
        server.close();
    }

    private static HttpResponse<String> get(String rest) throws Exception {
        var request = HttpRequest.newBuilder(console.uri().resolve("/api/jobs/" + JOB.id + rest));
        return BROWSER.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static JsonNode json(String rest) throws Exception {
        return new ObjectMapper().readTree(get(rest).body());
    }

    @Test
    void stream_period_hasItsBarsAsArrays() throws Exception {
        JsonNode elm = json("/stream?from=0&to=1800.5&pixels=500").at("/workers/0");

        assertThat(elm.get("lostAt").isNull()).isTrue();
        assertThat(elm.at("/lanes/0/bars")).hasToString("[[0.0,1850.0,0,1,0,1500.0,0.0,350.0,0.0]]");
    }

    @Test
    void timingsAndFailures_always_haveTheDocumentedFields() throws Exception {
        JsonNode timings = json("/timings");

        assertThat(timings.at("/durations/medianMillis").asDouble()).isEqualTo(50);
        assertThat(timings.at("/slowest/0/outcome").asText()).isEqualTo("returned");
        assertThat(timings.at("/slowest/0").toString()).doesNotContainIgnoringCase("cold");
        assertThat(timings.get("residents")).hasToString("{\"total\":0,\"listed\":[],\"notes\":[]}");
        assertThat(json("/failures").at("/groups/0/trace").asText()).isEqualTo("no file");
        assertThat(json("/output?task=3").get("lines").isArray()).isTrue();
    }

    @Test
    void names_ofTheMaster_appearInEveryView() throws Exception {
        assertThat(json("/timings").at("/names/3").asText()).isEqualTo("command 4 (<b>)");
        assertThat(json("/timings").at("/reused").asInt()).isEqualTo(5);
        assertThat(json("/failures").at("/groups/0/names/0").asText()).isEqualTo("element 77 (a.jpg)");
        assertThat(get("/report").body()).contains("element 77 (a.jpg)").doesNotContain("(<b>)");
        assertThat(get("/trace").body()).contains("command 4 (<b>) (failed)");
        assertThat(FailureList.linesOf(space, JOB.facts()))
                .singleElement()
                .asString()
                .startsWith("9 failures")
                .endsWith("element 77 (a.jpg)");
    }

    @Test
    void downloads_hostileJobName_haveAPlainFileName() throws Exception {
        String name = "attachment; filename=\"a-b-" + JOB.id.toString().substring(0, 8);

        assertThat(get("/report").headers().firstValue("Content-Disposition")).contains(name + ".html\"");
        assertThat(get("/trace").headers().firstValue("Content-Disposition")).contains(name + ".trace.json\"");
        assertThat(get("/report").body()).contains("Tasks fail only on one machine, ash");
    }

    @Test
    void get_invalidRequest_isRefused() throws Exception {
        for (String rest : List.of("/stream?pixels=x", "/stream?to=NaN", "/stream?pixels=9999", "/output?limit=0")) {
            assertThat(get(rest).statusCode()).as(rest).isEqualTo(400);
        }
        assertThat(get("/stream/more").statusCode()).isEqualTo(404);
    }
}
