package org.gridspace.cli.system.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.Write;
import org.gridspace.disk.Os;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds the Spring Boot examples and the project of {@code new --spring} outside the checkout, and runs them as executable jars. */
class SpringServiceIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int ORDERS = 300;
    private static final Path JDK = Path.of(System.getProperty("java.home"));

    private final List<Launched> started = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = PortReservations.reserve();

    @TempDir
    private Path folder;

    private String repository;

    @BeforeEach
    void installGridspace() throws Exception {
        repository = "-Dmaven.repo.local=" + NewProjectIT.repositoryWithoutOurs(folder);
        String starter = "-Dgridspace.starter=" + SourceCheckout.file("app/spring/target");
        finish(0, Launched.gridspaceIn(folder, List.of(repository, starter), "new", "--spring", "order-service"));
    }

    @AfterEach
    void stop() {
        started.forEach(Launched::close);
    }

    private Launched add(Launched process) {
        started.add(process);
        return process;
    }

    private List<String> finish(int exitCode, Launched process) throws InterruptedException {
        assertThat(add(process).awaitExit(Launched.LONGEST))
                .as("%s %s", process.out(), process.err())
                .isEqualTo(exitCode);
        return process.out();
    }

    private Launched shell(String script) {
        return Launched.shell(List.of("env", "-C", folder.toString(), "JAVA_HOME=" + JDK), script);
    }

    private Launched gridspace(String line) {
        return add(
                Launched.gridspaceIn(folder, List.of("-Dgridspace.home=" + folder.resolve("home")), line.split(" ")));
    }

    private String maven(int exitCode, String words) throws InterruptedException {
        return String.join("\n", finish(exitCode, shell("mvn -B -ntp " + repository + " " + words)));
    }

    private void edit(String file, String pattern, String replacement) throws IOException {
        String text = Files.readString(folder.resolve(file));
        assertThat(text).containsPattern(pattern);
        Files.writeString(folder.resolve(file), text.replaceFirst(pattern, replacement));
    }

    private Launched startJar(String jar, String arguments) {
        return add(shell("exec " + Os.java(JDK)
                + " -XX:TieredStopAtLevel=1 -Dgridspace.timeout.session-lease=8000 -Dgridspace.home="
                + folder.resolve("home") + " -jar " + jar + " --server.port=" + port + " " + arguments));
    }

    /** Repeats a call until it gets an answer, as a client does while a service restarts. */
    private HttpResponse<String> call(String path, String json) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json");
        HttpRequest complete =
                (json.isEmpty() ? request : request.POST(HttpRequest.BodyPublishers.ofString(json))).build();
        return await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> http.send(complete, HttpResponse.BodyHandlers.ofString()), response -> true);
    }

    private static boolean isCommitted(int order) {
        return order % 7 != 0;
    }

    private void place(int order) {
        String json = "{\"id\": \"%d\", \"customer\": \"c%d\", \"cents\": %d}"
                .formatted(order, order % 20, isCommitted(order) ? 990 : 9_000_000);
        for (int repetition = 0; repetition < 2; repetition++) {
            assertThat(call("/orders", json).statusCode()).isEqualTo(isCommitted(order) ? 202 : 402);
        }
    }

    @Test
    void newProject_buildsPassesItsTestsAndShipsAnOrder() throws Exception {
        assertThat(maven(0, "-f order-service package"))
                .contains("Tests run: 10, Failures: 0, Errors: 0, Skipped: 0")
                .doesNotContain("BeanPostProcessor");

        Launched service = startJar("order-service/target/order-service.jar", "");
        call("/orders", "{\"id\": \"A-1\", \"customer\": \"Ada\"}");

        await().atMost(PATIENCE).until(() -> call("/shipments", "").body().equals("[{\"order\":\"A-1\"}]"));
        assertThat(service.out()).noneMatch(line -> line.matches(".*( WARN | ERROR |ratis).*"));
        assertThat(finish(1, startJar("order-service/target/order-service.jar", "")))
                .contains("APPLICATION FAILED TO START")
                .anyMatch(line -> line.startsWith("Gridspace: ")
                        && line.contains("pid " + service.process().pid()));
    }

    private void copyExample(String name, String boot) throws Exception {
        Path example = SourceCheckout.file("examples/spring-" + name);
        finish(0, shell("mkdir " + name + " && cp -R '" + example + "/pom.xml' '" + example + "/src' " + name));
        edit(name + "/pom.xml", "(starter-parent</artifactId>\\s*<version>)[^<]+", "$1" + boot);
    }

    @ParameterizedTest
    @CsvSource({"3.5.16", "4.2.1"})
    void billing_passesItsTestsAndWelcomesAnAccount(String boot) throws Exception {
        copyExample("billing", boot);
        assertThat(maven(0, "-f billing package")).contains("Tests run: 11, Failures: 0, Errors: 0, Skipped: 0");

        storeADeadEntry();
        Launched service = startJar(
                "billing/target/billing.jar",
                "--management.endpoints.web.exposure.include=metrics,gridspace --management.endpoint.gridspace.access=unrestricted");
        assertThat(call("/accounts/ada", "{}").statusCode()).isEqualTo(200);
        assertThat(call("/accounts/ada/upgrade?card=stolen", "{}").statusCode()).isEqualTo(402);

        await().atMost(PATIENCE).until(() -> service.out().toString().contains("Sent welcome ada"));
        assertThat(call("/accounts/ada", "").body()).contains("TRIAL");
        assertThat(call("/actuator/metrics/gridspace.outbox", "").body()).contains("waiting", "failed");
        assertThat(service.out()).noneMatch(line -> line.matches(".*( WARN | ERROR ).*gridspace.*"));
        listAndRetryTheDeadEntry();
    }

    record Refund(String card) {}

    private void storeADeadEntry() throws InterruptedException {
        try (Grid grid =
                Grid.local(LocalOptions.builder().data(folder.resolve("queue")).build())) {
            grid.typedSpace().write(Write.of(new Refund("Visa")));
            grid.typedSpace()
                    .claim(Query.of(Refund.class), Retry.DEFAULT, PATIENCE)
                    .orElseThrow()
                    .reject("Visa has expired");
        }
    }

    private void listAndRetryTheDeadEntry() throws IOException {
        assertThat(call("/actuator/gridspace", "").body())
                .contains("\"cause\":\"dead\"")
                .doesNotContain("Visa");
        String dead = call("/actuator/gridspace/dead", "").body();
        assertThat(dead).contains(Refund.class.getName()).doesNotContain("Visa");

        String entry = "{\"entry\": " + new ObjectMapper().readTree(dead).at("/entries/0/entry") + "}";
        assertThat(call("/actuator/gridspace/revive", entry).body()).isEqualTo("{\"changed\":1}");
        assertThat(call("/actuator/gridspace/dead", "").body()).isEqualTo("{\"entries\":[]}");
    }

    @ParameterizedTest
    @CsvSource({"3.5.16, --restore shop.backup --data restored", "4.2.1, --data queue"})
    void example_throughKillsAndAMoveToACluster_shipsEachCommittedOrderOnce(String boot, String source)
            throws Exception {
        copyExample("shop", boot);
        assertThat(maven(0, "-f shop package")).contains("Tests run: 32, Failures: 0, Errors: 0, Skipped: 0");

        Launched service = placeOrdersThroughKills();
        assertThat(call("/actuator/health", "").body()).contains("shipping.ship(Order)", "RUNNING");
        assertThat(call("/actuator/gridspace", "").statusCode()).isEqualTo(404);
        assertThat(call("/actuator/metrics/gridspace.entries", "").body()).contains("com.example.shop.Order");
        await().atMost(PATIENCE)
                .until(() -> call("/orders/" + ORDERS + "/shipment", "").statusCode() == 200);
        finish(
                0,
                gridspace(
                        "backup local shop.backup --local " + service.process().pid()));
        service.signal("TERM");
        finish(143, service);

        moveToACluster(source);
        checkFaultRuns();
    }

    private Launched placeOrdersThroughKills() throws Exception {
        Queue<Integer> placed = new ConcurrentLinkedQueue<>();
        Launched service = startJar("shop/target/shop.jar", "");
        CompletableFuture<Void> client = CompletableFuture.runAsync(
                () -> IntStream.rangeClosed(1, ORDERS).forEach(order -> {
                    place(order);
                    placed.add(order);
                }));
        for (String signal : List.of("KILL", "TERM")) {
            int count = placed.size() + ORDERS / 3;
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> placed.size() >= count || client.isDone());
            service.signal(signal);
            service.awaitExit(PATIENCE);
            assertThat(service.out()).noneMatch(line -> line.contains(" ERROR "));
            service = startJar("shop/target/shop.jar", "");
        }
        client.join();
        return service;
    }

    private void moveToACluster(String source) throws Exception {
        String address =
                gridspace("tracker --port 0 --http 0").awaitReady().get(3).substring("jini://".length());
        String tracker = " --tracker " + address;
        Launched service = startJar("shop/target/shop.jar", "--gridspace.uri=jini://" + address + "/shop");
        assertThat(call("/actuator/health", "").statusCode()).isEqualTo(503);
        place(ORDERS + 2);

        List<Launched> spares =
                List.of(gridspace("space a --data a" + tracker), gridspace("space b --data b" + tracker));
        spares.forEach(Launched::awaitReady);
        Launched leader = gridspace("space shop --replicas 3 " + source + tracker);
        leader.awaitReady();

        await().atMost(PATIENCE).until(() -> call("/actuator/health", "").statusCode() == 200);
        List<String> committed = IntStream.rangeClosed(1, ORDERS + 2)
                .filter(SpringServiceIT::isCommitted)
                .mapToObj(Integer::toString)
                .toList();
        committed.forEach(order -> await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(() -> call("/orders/" + order + "/shipment", "").statusCode() == 200));
        List<String> shipped = new ArrayList<>();
        for (String line : finish(0, gridspace("read shop com.example.shop.Shipment --all" + tracker))) {
            shipped.add(new ObjectMapper().readTree(line).at("/fields/order").asText());
        }
        assertThat(shipped).containsExactlyInAnyOrderElementsOf(committed);

        for (Launched host : List.of(leader, spares.get(0), spares.get(1))) {
            host.signal("STOP");
        }
        assertThat(call("/orders/1/shipment", "").statusCode()).isEqualTo(500);
        await().atMost(PATIENCE).until(() -> service.out().toString().contains("it does not answer"));
    }

    /** A carrier that books a parcel for each call makes the example's test fail. */
    private void checkFaultRuns() throws Exception {
        stop();
        edit("shop/src/main/resources/schema.sql", "(order_id .*) UNIQUE", "$1");
        edit("shop/src/main/java/com/example/shop/Carrier.java", " WHERE NOT EXISTS [^\"]+", "");
        edit("shop/src/main/java/com/example/shop/Carrier.java", "SELECT number", "SELECT MAX(number)");

        assertThat(maven(1, "-f shop test")).contains("With the fault seed", "Order[id=A-1", "after its handler");
    }
}
