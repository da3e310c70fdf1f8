package org.gridspace.cli.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.function.Predicate;
import org.gridspace.cli.system.Launched;

/** Uses the console whose link a program has printed, as a browser does. */
final class ConsoleClient {
    private static final String LINE = "Web console: ";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI link;
    private String cookie = "none=none";

    private ConsoleClient(URI link) {
        this.link = link;
    }

    /** Waits for the link on the program's standard error. Does not log in. */
    static ConsoleClient printedBy(Launched program) {
        program.awaitErr(LINE);
        return new ConsoleClient(program.err().stream()
                .filter(line -> line.startsWith(LINE))
                .map(line -> URI.create(line.substring(LINE.length())))
                .findFirst()
                .orElseThrow());
    }

    URI link() {
        return link;
    }

    ConsoleClient logIn() throws Exception {
        String key = link.getFragment().replaceFirst("^k=(\\w+).*", "$1");
        HttpResponse<String> answer = post("/api/unlock", "{\"key\":\"" + key + "\"}");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        cookie = answer.headers().firstValue("set-cookie").orElseThrow().replaceFirst(";.*", "");
        return this;
    }

    HttpResponse<String> get(String path) throws Exception {
        return send(HttpRequest.newBuilder(link.resolve(path)));
    }

    HttpResponse<String> post(String path, String body) throws Exception {
        return send(HttpRequest.newBuilder(link.resolve(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.header("Cookie", cookie).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Waits until the first element of {@code /api/jobs} or {@code /api/workers} meets a condition, and returns it. */
    JsonNode awaitFirst(String list, Predicate<JsonNode> condition) {
        return await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(100))
                .until(
                        () -> new ObjectMapper()
                                .readTree(get("/api/" + list).body())
                                .path(list)
                                .path(0),
                        condition);
    }

    void assertPortIsClosed() {
        assertThatThrownBy(() -> new Socket(link.getHost(), link.getPort()).close())
                .isInstanceOf(ConnectException.class);
    }
}
