package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.gridspace.client.TypedSpace.FOREVER;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.search.MeterNotFoundException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.gridspace.client.Query;
import org.gridspace.client.Reject;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.testkit.PortReservations;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Tests how the properties select a space, and what the beans, the health and the metrics say about it. */
class StarterTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Query<Shipment> SHIPMENTS = Query.of(Shipment.class);

    @TempDir
    private Path folder;

    record Order(int id) {}

    record Shipment(int order) {}

    record Tick() {}

    static class Shop {
        Shop(TypedSpace space) {
            space.limit(Order.class, 1_000, Duration.ofSeconds(1));
            space.schedule("tick", Schedule.every(Duration.ofSeconds(1)), due -> new Tick());
        }

        @SpaceListener
        Shipment ship(Order order) {
            if (order.id() < 0) {
                throw new Reject("no such product");
            }
            return new Shipment(order.id());
        }

        @Bean
        static MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }

        @Bean
        static ObservationRegistry observations(MeterRegistry meters) {
            ObservationRegistry observations = ObservationRegistry.create();
            observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
            return observations;
        }
    }

    private static Health health(ApplicationContext context) {
        return context.getBean("gridspaceHealthIndicator", HealthIndicator.class)
                .health();
    }

    private static double gauge(ApplicationContext context, String name, String... tags) {
        return context.getBean(MeterRegistry.class).get(name).tags(tags).gauge().value();
    }

    @Test
    void data_acrossARestart_keepsTheEntries() throws Exception {
        String data = "gridspace.data=" + folder.resolve("my queue");
        try (var context = Applications.of(Shop.class)
                .properties(data, "gridspace.listeners-enabled=false")
                .run()) {
            context.getBean(Grid.class).typedSpace().write(Write.of(new Order(1)));
        }
        try (var context = Applications.of(Shop.class).properties(data).run()) {
            assertThat(context.getBean(TypedSpace.class).take(SHIPMENTS, LONG)).contains(new Shipment(1));
            assertThat(health(context).getStatus()).isEqualTo(Status.UP);
            assertThat(health(context).getDetails().toString()).contains("my queue", "ship(Order)=RUNNING");
        }
    }

    @Test
    void openTimeout_oldInstanceStopsLater_newOneStarts() {
        String data = "gridspace.data=" + folder;
        CompletableFuture<ConfigurableApplicationContext> next;
        try (var old = Applications.of().properties(data).run()) {
            old.getBean(TypedSpace.class).write(new Shipment(1), FOREVER);
            next = CompletableFuture.supplyAsync(() -> Applications.of()
                    .properties(data, "gridspace.open-timeout=1m")
                    .run());
            await().during(Duration.ofSeconds(1)).until(() -> !next.isDone());
        }
        try (var context = next.join()) {
            assertThat(context.getBean(TypedSpace.class).contents(SHIPMENTS)).containsExactly(new Shipment(1));
        }
    }

    record NeedsOutbox(SpaceOutbox outbox) {}

    @Test
    void start_withoutTheOutboxThatABeanNeeds_namesItsProperty() {
        Throwable failure =
                catchThrowable(() -> Applications.inMemory(NeedsOutbox.class, "gridspace.outbox.enable=true"));

        assertThat(new MissingOutboxAnalyzer().analyze(failure).getAction()).contains("gridspace.outbox.enabled=true");
    }

    static class PropertyWarnings extends Warnings {
        PropertyWarnings() {
            super(IgnoredProperties.class);
        }
    }

    @Test
    void properties_withoutAnEffect_areEachReported() {
        try (var context = Applications.of(PropertyWarnings.class)
                .properties("gridspace.data=" + folder, "gridspace.writeTimeout=9s", "gridspace.credentials=keys")
                .properties("gridspace.home=x", "gridspace.timeout.session-lease=9s")
                .run("--gridspace.grase=1s")) {
            assertThat(context.getBean(Warnings.class).records)
                    .extracting(each -> each.getMessage().replaceAll(".* property gridspace\\.(\\S+),.*", "$1"))
                    .containsExactlyInAnyOrder("credentials", "home", "timeout.session-lease", "grase");
        }
    }

    @Test
    void openTimeout_withAnAddress_isReported() {
        try (var context = Applications.of(PropertyWarnings.class)
                .properties("gridspace.uri=jini://127.0.0.1:" + PortReservations.reserve() + "/down")
                .properties("gridspace.open-timeout=1m", "gridspace.write-timeout=10ms")
                .run()) {
            assertThat(context.getBean(Warnings.class).records)
                    .singleElement()
                    .satisfies(
                            each -> assertThat(each.getMessage()).contains("gridspace.open-timeout", "gridspace.uri"));
        }
    }

    @Test
    void data_withAnOwnGridBean_isReported() {
        try (var context = Applications.inMemory(PropertyWarnings.class, "gridspace.data=" + folder)) {
            assertThat(context.getBean(Warnings.class).records)
                    .singleElement()
                    .satisfies(each -> assertThat(each.getMessage()).contains("gridspace.data", "Grid bean"));
        }
    }

    @ParameterizedTest
    @CsvSource({"other=1, false", "management.health.gridspace.enabled=true, true"})
    void health_disabledByDefault_existsOnlyIfEnabledByName(String property, boolean exists) {
        try (var context = Applications.inMemory(Shop.class, "management.health.defaults.enabled=false", property)) {
            assertThat(context.containsBean("gridspaceHealthIndicator")).isEqualTo(exists);
        }
    }

    @Test
    void enabled_false_definesNoBeans() {
        try (var context =
                Applications.of().properties("gridspace.enabled=false").run()) {
            assertThat(context.getBeanDefinitionNames()).noneMatch(name -> name.startsWith("gridspace"));
        }
    }

    @Test
    void storedSettings_thatTheApplicationNoLongerDeclares_areLoggedOnce() {
        try (Grid earlier = Grid.local(LocalOptions.builder().data(folder).build())) {
            TypedSpace space = earlier.typedSpace();
            space.limit(Order.class, 5, LONG);
            space.limit(Shipment.class, 5, LONG);
            space.pause(Tick.class);
            space.schedule("old", Schedule.every(Duration.ofDays(1)), due -> new Tick());
        }
        try (var context = Applications.of(Shop.class, Warnings.class)
                .properties("gridspace.data=" + folder)
                .run()) {
            context.getBean(EntriesWithoutListener.class).look();
            context.getBean(EntriesWithoutListener.class).look();

            await().atMost(LONG)
                    .untilAsserted(() -> assertThat(context.getBean(Warnings.class).records)
                            .extracting(each -> each.getMessage().replaceAll("The space has (.*?),.*", "$1"))
                            .containsExactlyInAnyOrder(
                                    "a limit for " + Shipment.class.getName(),
                                    "a pause for " + Tick.class.getName(),
                                    "the schedule old"));
        }
    }

    @Test
    void metrics_entriesAndAScheduleThatNobodyHandles_showThem() {
        try (var context = Applications.inMemory(Shop.class, "gridspace.listeners-enabled=false")) {
            TypedSpace space = context.getBean(TypedSpace.class);
            space.schedule("old", Schedule.every(Duration.ofSeconds(1)), due -> new Tick())
                    .close();
            space.write(Write.of(new Shipment(1)).after(Duration.ofDays(14)));
            space.pause(Order.class);
            space.write(new Order(1), FOREVER);

            await().atMost(LONG).ignoreException(MeterNotFoundException.class).untilAsserted(() -> {
                assertThat(gauge(context, "gridspace.problems")).isZero();
                assertThat(gauge(context, "gridspace.unconsumed", "class", Shipment.class.getName()))
                        .isOne();
                assertThat(gauge(context, "gridspace.oldest", "class", Shipment.class.getName()))
                        .isZero();
                assertThat(gauge(context, "gridspace.oldest", "class", Order.class.getName()))
                        .isBetween(1.0, 60.0);
                assertThat(gauge(context, "gridspace.schedule.late", "schedule", "old"))
                        .isBetween(1.0, 60.0);
                assertThat(gauge(context, "gridspace.schedule.late", "schedule", "tick"))
                        .isLessThan(1.0);
            });
        }
    }

    @Test
    void health_ownSpaceHasLostItsFolder_namesTheCause() throws Exception {
        try (var context =
                Applications.of().properties("gridspace.data=" + folder).run()) {
            Files.writeString(folder.resolve("lock"), "4711"); // as if another process had taken it over

            await().atMost(LONG).until(() -> health(context).getStatus().equals(Status.DOWN));
            assertThat(health(context).getDetails().get("error")).asString().contains("another process");
        }
    }

    @Test
    void start_withoutASpace_namesBothPropertiesInSpringsReport() {
        Throwable failure = catchThrowable(() -> Applications.of().run());

        assertThat(new StartRefused.Analyzer().analyze(failure).getDescription())
                .contains("gridspace.data", "gridspace.uri");
    }

    @Test
    void start_malformedAddress_fails() {
        assertThatThrownBy(() -> Applications.of()
                        .properties("gridspace.uri=tracker/shop", "gridspace.write-timeout=1m")
                        .run())
                .hasMessageContaining("jini://HOST");
    }

    @Test
    void uri_spaceIsDownThenUpThenReplaced_applicationFollows() throws Exception {
        int port = PortReservations.reserve();
        List<String> groups = List.of(UUID.randomUUID().toString());
        try (var context = Applications.of(Shop.class)
                .properties("gridspace.uri=jini://127.0.0.1:" + port + "/shop", "gridspace.write-timeout=3s")
                .run()) {
            TypedSpace space = context.getBean(TypedSpace.class);
            assertThat(health(context).getStatus()).isEqualTo(Status.DOWN);
            assertThat(health(context).getDetails().toString()).contains("cannot reach", "ship(Order)=WAITING");
            assertThat(gauge(context, "gridspace.connected")).isZero();
            assertThat(context.getBean(GridspaceEndpoint.class)
                            .queues(SecurityContext.NONE)
                            .getStatus())
                    .isEqualTo(503);
            assertThat(gauge(context, "gridspace.entries", "state", "ready")).isNaN();
            assertThatThrownBy(() -> space.write(new Order(1), FOREVER)).isInstanceOf(GridUnavailable.class);
            assertThat(space.writeAsync(new Order(1), FOREVER)).isCompletedExceptionally();

            try (TrackerServer tracker = TrackerServer.start(new TrackerConfig(
                    GridNetwork.LOOPBACK, port, 0, null, groups, false, Identity.ANONYMOUS.asPrivate()))) {
                var config =
                        new SpaceHostConfig("shop", GridNetwork.loopback(Identity.ANONYMOUS, tracker.address()), 0);
                for (int id = 1; id <= 2; id++) {
                    try (SpaceHost host = SpaceHost.start(config)) {
                        await().atMost(LONG)
                                .until(() -> health(context).getStatus().equals(Status.UP));
                        assertThat(space.standard().address().spaceId())
                                .isEqualTo(host.address().spaceId());
                        space.write(new Order(id), FOREVER);
                        assertThat(space.take(SHIPMENTS, LONG)).contains(new Shipment(id));
                        assertThat(space.take(Query.of(Tick.class), LONG)).isPresent();
                        assertThat(context.getBean(GridspaceEndpoint.class)
                                        .queues(SecurityContext.NONE)
                                        .getBody())
                                .asString()
                                .as("has the declared limit")
                                .contains("claims=1000");
                        EntriesWithoutListener check = context.getBean(EntriesWithoutListener.class);
                        check.look();
                        assertThat(check.isRunning())
                                .as("looks at a remote space")
                                .isFalse();
                    }
                    await().atMost(LONG).until(() -> health(context).getStatus().equals(Status.DOWN));
                    assertThatThrownBy(() -> space.write(Write.of(new Order(3))))
                            .isInstanceOf(GridUnavailable.class);
                }
            }
        }
    }

    /** A value whose serialization does not end, so that its write hangs as it would in a space that does not answer. */
    record Stuck(Blocker value) {}

    static final class Blocker implements Serializable {
        private static final long serialVersionUID = 1L;
        private final transient CountDownLatch release = new CountDownLatch(1);

        private Object writeReplace() throws InterruptedException {
            release.await();
            return "released";
        }
    }

    @Test
    void write_thatHangs_failsAfterTheTimeoutWithAnUnknownOutcome() {
        var blocker = new Blocker();
        try (var context = Applications.inMemory(Shop.class, "gridspace.write-timeout=200ms")) {
            assertThatThrownBy(() -> context.getBean(TypedSpace.class).write(new Stuck(blocker), FOREVER))
                    .isInstanceOfSatisfying(
                            GridException.class,
                            failure -> assertThat(failure.happened()).isEqualTo(GridException.Happened.UNKNOWN))
                    .hasMessageContaining("gridspace.write-timeout");
        } finally {
            blocker.release.countDown();
        }
    }

    @Test
    void metrics_afterASuccessAndARejection_countBoth() {
        try (var context = Applications.inMemory(Shop.class)) {
            context.getBean(TypedSpace.class).writeAll(List.of(new Order(1), new Order(-1)), FOREVER);

            await().atMost(LONG)
                    .until(() ->
                            gauge(context, "gridspace.entries", "class", Order.class.getName(), "state", "dead") == 1);
            assertThat(gauge(context, "gridspace.connected")).isOne();
            await().atMost(LONG).until(() -> gauge(context, "gridspace.problems") == 1);
            assertThat(gauge(context, "gridspace.unconsumed", "class", Order.class.getName()))
                    .isZero();
            for (String error : List.of("none", "Reject")) {
                assertThat(context.getBean(MeterRegistry.class)
                                .get("gridspace.listener")
                                .tag("error", error)
                                .timer()
                                .count())
                        .isOne();
            }
        }
    }

    @Test
    void metadata_describesExactlyTheProperties() throws Exception {
        JsonNode properties = new ObjectMapper()
                .readTree(Path.of("src/main/resources/META-INF/spring-configuration-metadata.json")
                        .toFile())
                .get("properties");

        assertThat(properties.findValuesAsText("name"))
                .filteredOn(name -> name.startsWith("gridspace."))
                .containsExactlyElementsOf(
                        IgnoredProperties.names(ConfigurationPropertyName.of("gridspace"), GridspaceProperties.class)
                                .map(Object::toString)
                                .toList());
    }
}
