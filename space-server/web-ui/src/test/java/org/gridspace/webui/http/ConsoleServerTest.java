package org.gridspace.webui.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.EntryCodec;
import org.gridspace.common.SourceCommit;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.webui.ServedSpace;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleServerTest {
    private static final String EVIL = "<script>alert(1)</script>";
    private static SpaceServer space;
    private static SpaceClient client;
    private static ConsoleServer console;
    private static String host;

    /** An entry with binary content. */
    public static class Picture implements Entry {
        private static final long serialVersionUID = 1L;

        /** The image data. */
        public byte[] image;

        /** Creates an empty template. */
        public Picture() {}

        Picture(byte[] image) {
            this.image = image;
        }
    }

    /** An entry with text. */
    public static class Note implements Entry {
        private static final long serialVersionUID = 1L;

        /** The text of the note. */
        public String text;

        /** Creates an empty template. */
        public Note() {}

        Note(String text) {
            this.text = text;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        space = SpaceServer.start(
                new SpaceServerConfig("a/b", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClient.connect(space.address());
        client.write(new Note(EVIL), Long.MAX_VALUE).get(30, TimeUnit.SECONDS);
        console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(space), Identity.ANONYMOUS);
        host = console.uri().getAuthority();
    }

    @AfterAll
    static void end() {
        console.close();
        client.close();
        space.close();
    }

    /** Sends a raw HTTP request and returns the response. */
    private static String send(String... lines) throws IOException {
        try (var socket = new Socket("127.0.0.1", console.uri().getPort())) {
            socket.setSoTimeout(30_000);
            String request = String.join("\r\n", lines);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String get(String path, String... more) throws IOException {
        var lines = new ArrayList<>(List.of("GET " + path + " HTTP/1.1", "Host: " + host, "Connection: close"));
        lines.addAll(List.of(more));
        lines.add("\r\n");
        return send(lines.toArray(String[]::new));
    }

    private static String post(String path, String body, String... more) throws IOException {
        var lines = new ArrayList<>(List.of("POST " + path + " HTTP/1.1", "Host: " + host, "Connection: close"));
        lines.add("Content-Type: application/json");
        lines.add("Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length);
        lines.addAll(List.of(more));
        lines.add("");
        lines.add(body);
        return send(lines.toArray(String[]::new));
    }

    private static JsonNode json(String response) throws IOException {
        assertThat(response).startsWith("HTTP/1.1 200");
        return ConsoleApi.JSON.readTree(response.substring(response.indexOf("\r\n\r\n") + 4));
    }

    @Test
    void otherHost_isRefused() throws Exception {
        assertThat(send("GET /api/spaces HTTP/1.1", "Host: evil.example", "Connection: close", "\r\n"))
                .startsWith("HTTP/1.1 403");
        assertThat(send("GET / HTTP/1.1", "Host: localhost:1", "Connection: close", "\r\n"))
                .startsWith("HTTP/1.1 403");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/api/spaces", "/api/live?space=a%2Fb"})
    void otherOrigin_isRefused(String path) throws Exception {
        assertThat(get(path, "Origin: http://evil.example", "Upgrade: websocket", "Connection: Upgrade"))
                .startsWith("HTTP/1.1 403");
    }

    @Test
    void page_allowsNothingFromOutside() throws Exception {
        assertThat(get("/").toLowerCase())
                .startsWith("http/1.1 200")
                .contains(
                        "default-src 'none'; script-src 'self'; style-src 'self'", "nosniff", "frame-ancestors 'none'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/../pom.xml",
                "/%2e%2e/Api.class",
                "/assets/../index.html",
                "/sources.sha256/",
                "/api/spaces/none",
                "/api/spaces/a%2Fb/nothing",
                "/api/spaces/a%2Fb/entries/x"
            })
    void whatIsNotThere_isNotFound(String path) throws Exception {
        assertThat(get(path)).startsWith("HTTP/1.1 404");
    }

    @Test
    void textOfUsers_isDataOnly() throws Exception {
        JsonNode found = json(post("/api/spaces/a%2Fb/entries", "{\"count\": 5}"));
        assertThat(found.at("/lines/0/values/0/text").asText()).isEqualTo(EVIL);
        String verdict = post(
                "/api/spaces/a%2Fb/why",
                "{\"class\": \"" + Note.class.getName()
                        + "\", \"where\": [{\"field\": \"text\", \"value\": \"<SCRIPT>alert(1)</SCRIPT>\"}]}");
        assertThat(json(verdict).get("says").asText()).contains("1 has “" + EVIL + "”.");
    }

    @Test
    void badRequests_areRefusedInWords() throws Exception {
        assertThat(post("/api/spaces/a%2Fb/entries", "{"))
                .startsWith("HTTP/1.1 400")
                .contains("invalid JSON");
        assertThat(post("/api/spaces/a%2Fb/entries", "{\"where\": [{\"field\": \"text\", \"comparison\": \"like\"}]}"))
                .startsWith("HTTP/1.1 400");
        assertThat(get("/api/live?space=a%2Fb")).startsWith("HTTP/1.1 4");
    }

    @Test
    void answers_comeInTheOrderOfTheRequests() throws Exception {
        String more = " HTTP/1.1\r\nHost: " + host + "\r\n\r\n";
        String all = send("GET /api/spaces/a%2Fb/waits" + more + "GET /api/me" + more + "GET /api/spaces" + more
                + "GET /nothing HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
        assertThat(all).containsSubsequence("\"waits\"", "\"unlocked\"", "\"spaces\"", "404 Not Found");
    }

    @Test
    void download_isWhatTheFieldHolds() throws Exception {
        String file = "\u0089PNG\r\n\u001a\n" + "x".repeat(3_000_000);
        byte[] bytes = file.getBytes(StandardCharsets.ISO_8859_1);
        client.write(new Picture(bytes), Long.MAX_VALUE).get(30, TimeUnit.SECONDS);
        JsonNode found = json(
                post("/api/spaces/a%2Fb/entries", "{\"class\": \"" + Picture.class.getName() + "\", \"count\": 1}"));
        String entry = "/api/spaces/a%2Fb/entries/" + found.at("/lines/0/entry").asLong();
        URI content = URI.create(console.uri() + entry + "/0/content");
        HttpResponse<byte[]> answer = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(content).build(), HttpResponse.BodyHandlers.ofByteArray());
        assertThat(answer.body()).isEqualTo(bytes);
        assertThat(answer.headers().firstValue("content-disposition").orElseThrow())
                .contains("image-")
                .endsWith(".png\"");
        assertThat(found.at("/fields/0/declared").asText()).isEqualTo("byte[]");
        client.take(new Picture(), 0).future().get(30, TimeUnit.SECONDS);
        assertThat(get(entry + "/0/content")).startsWith("HTTP/1.1 404").contains("no longer exists");
        assertThat(get("/api/nothing")).startsWith("HTTP/1.1 404").contains("/api/openapi.json");
    }

    @Test
    void filter_nameOfAnEnumConstant_findsItsEntries() throws Exception {
        record Shift(DayOfWeek day) {}
        var codec = new EntryCodec();
        client.writePacked(codec.packObject(new Shift(DayOfWeek.FRIDAY)), 60_000)
                .get(30, TimeUnit.SECONDS);
        String path = "/api/spaces/a%2Fb/entries";
        String filter = "{\"class\":\"" + Shift.class.getName()
                + "\",\"where\":[{\"field\":\"day\",\"comparison\":\"%s\",\"value\":\"FRIDAY\"}]}";
        try {
            assertThat(json(post(path, filter.formatted("is"))).get("lines")).hasSize(1);
            assertThat(json(post(path, filter.formatted("is not"))).get("lines"))
                    .isEmpty();
            assertThat(post(path, filter.formatted("less"))).startsWith("HTTP/1.1 400");
        } finally {
            client.takePacked(codec.packObject(new Shift(null)), 0).future().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void filter_isKeptUnderAName() throws Exception {
        String filter = "{\"class\":\"Note\",\"type\":7,\"where\":[]}";
        String name = json(post("/api/filters", filter)).get("filter").asText();
        assertThat(json(post("/api/filters", filter)).get("filter").asText()).isEqualTo(name);
        assertThat(json(get("/api/filters/" + name))).isEqualTo(ConsoleApi.JSON.readTree(filter));
        assertThat(get("/api/filters/other")).startsWith("HTTP/1.1 404");
    }

    @Test
    void cookiesOfOtherPrograms_areBorne_toABound() throws Exception {
        String cookies = "other=" + "x".repeat(200_000);
        assertThat(json(get("/api/me", "Cookie: " + cookies)).has("unlocked")).isTrue();
        assertThat(get("/api/me", "Cookie: " + cookies.repeat(6)))
                .startsWith("HTTP/1.1 431")
                .contains("Delete the browser's cookies");
    }

    @Test
    void bodyThatIsTooLong_isRefusedInWords() throws Exception {
        assertThat(send(
                        "POST /api/spaces HTTP/1.1",
                        "Host: " + host,
                        "Content-Type: application/json",
                        "Content-Length: " + (13 << 20),
                        "\r\n"))
                .startsWith("HTTP/1.1 413")
                .contains("request body is too large", "from a program");
    }

    @Test
    void bodyWithoutLogin_overFourKibibytes_isRefusedBeforeItIsRead() throws Exception {
        assertThat(send(
                        "POST /api/unlock HTTP/1.1",
                        "Host: " + host,
                        "Content-Type: application/json",
                        "Content-Length: 4097",
                        "\r\n"))
                .startsWith("HTTP/1.1 413");
    }

    @Test
    void key_unlocksThisBrowserOnly() throws Exception {
        String key = console.unlockedUri().getFragment().substring(2);
        assertThat(post("/api/unlock", "{\"key\": \"0123\"}")).startsWith("HTTP/1.1 403");
        String unlocked = post("/api/unlock", "{\"key\": \"" + key + "\"}");
        String cookie = unlocked.lines()
                .filter(line -> line.toLowerCase().startsWith("set-cookie: "))
                .findFirst()
                .orElseThrow()
                .substring(12);
        assertThat(cookie).contains("HTTPOnly", "SameSite=Strict");
        assertThat(json(get("/api/me", "Cookie: " + cookie.split(";")[0]))
                        .get("unlocked")
                        .asBoolean())
                .isTrue();
        assertThat(json(get("/api/me")).get("unlocked").asBoolean()).isFalse();
        assertThat(json(get("/api/me", "Cookie: " + cookie.split(";")[0]))
                        .get("commit")
                        .asText())
                .isEqualTo(SourceCommit.describe());
        assertThat(json(get("/api/me")).get("commit").asText()).isEmpty();
    }

    private static String logIn() throws IOException {
        String answer = post(
                "/api/unlock",
                "{\"key\": \"" + console.unlockedUri().getFragment().substring(2) + "\"}");
        return "Cookie: " + answer.replaceFirst("(?is).*set-cookie: ([^;]*);.*", "$1");
    }

    private static boolean isUnlocked(String cookie) throws IOException {
        return json(get("/api/me", cookie)).get("unlocked").asBoolean();
    }

    @Test
    void logout_endsThatLoginOnly_evenIfItsCookieWasCopied() throws Exception {
        String leaving = logIn();
        String staying = logIn();

        assertThat(post("/api/logout", "{}", leaving)).contains("Max-Age=0");

        assertThat(isUnlocked(leaving)).isFalse();
        assertThat(post("/api/spaces/a%2Fb/entries/99/take", "{}", leaving)).startsWith("HTTP/1.1 403");
        assertThat(isUnlocked(staying)).isTrue();
    }

    @Test
    void login_thatIsInUse_outlastsTheManyLoginsOfAScript() throws Exception {
        String browser = logIn();
        for (int i = 0; i < 70; i++) {
            logIn();
            assertThat(isUnlocked(browser)).isTrue();
        }
    }

    @Test
    void manyTabs_allHaveFrames() throws Exception {
        HttpClient browser = HttpClient.newHttpClient();
        URI live = URI.create("ws://" + host + "/api/live?space=a%2Fb");
        List<CompletableFuture<String>> frames = new ArrayList<>();
        List<WebSocket> tabs = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            var frame = new CompletableFuture<String>();
            frames.add(frame);
            tabs.add(browser.newWebSocketBuilder()
                    .buildAsync(live, new WebSocket.Listener() {
                        private final StringBuilder text = new StringBuilder();

                        @Override
                        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
                            text.append(part);
                            // The first frame may still show the entry of an earlier test.
                            if (last && text.indexOf("\"figures\":{\"entries\":2,") < 0) {
                                frame.complete(text.toString());
                            } else if (last) {
                                text.setLength(0);
                            }
                            return WebSocket.Listener.super.onText(socket, part, last);
                        }
                    })
                    .get(30, TimeUnit.SECONDS));
        }
        for (CompletableFuture<String> frame : frames) {
            JsonNode overview = ConsoleApi.JSON.readTree(frame.get(30, TimeUnit.SECONDS));
            assertThat(overview.at("/figures/entries").asInt()).isEqualTo(1);
        }
        tabs.forEach(WebSocket::abort);
    }
}
