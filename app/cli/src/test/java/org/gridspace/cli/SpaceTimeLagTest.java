package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.backup.BackupInfo;
import org.gridspace.server.backup.RestoredSpaceState;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.ClockState;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the times that commands print for a space whose space time is a week behind or ahead of its time of day. */
class SpaceTimeLagTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Duration DAY = Duration.ofDays(1);

    private TrackerServer tracker;
    private SpaceHost host;
    private RemoteSpace remote;

    record Order(int id) {}

    private void start(int lagDays) throws Exception {
        long lagMillis = lagDays * DAY.toMillis();
        long spaceMillis = System.currentTimeMillis() - lagMillis;
        SpaceEngine engine = new SpaceEngine(1);
        engine.apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST), spaceMillis, (request, outcome) -> {});
        var clock = new ClockState(Math.max(0, lagMillis), 0, lagMillis, lagMillis);
        engine.apply(new ServiceCommand.SetClock(clock), spaceMillis, (request, outcome) -> {});
        var info = new BackupInfo("shop", UUID.randomUUID(), Instant.now(), FeatureLevel.NEWEST);

        tracker = TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("shop"), false, Identity.ANONYMOUS));
        GridNetwork network = GridNetwork.loopback(Identity.ANONYMOUS, tracker.address());
        host = SpaceHost.start(new SpaceHostConfig("shop", network, 0), RestoredSpaceState.of(info, engine));
        assertThat(host.awaitRegistered(LONG)).isTrue();
        remote = new RemoteSpace(host.address(), null, Identity.ANONYMOUS);
    }

    @AfterEach
    void stop() throws Exception {
        remote.client().close();
        host.close();
        tracker.close();
    }

    private JsonNode run(String command, String... arguments) throws Exception {
        Ran ran = Ran.gridspace(Stream.concat(
                        Stream.of(
                                command,
                                "--json",
                                "--tracker",
                                tracker.address().toString()),
                        Stream.of(arguments))
                .toArray(String[]::new));
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return new ObjectMapper().readTree(ran.out());
    }

    @ParameterizedTest
    @ValueSource(ints = {7, -7})
    void history_spaceTimeDiffers_showsTheTimeOfDay(int lagDays) throws Exception {
        start(lagDays);
        remote.typed().write(new Order(1), TypedSpace.FOREVER);

        JsonNode time = run("history", "shop", Order.class.getName()).at("/entries/0/events/0/time");

        assertThat(Instant.parse(time.asText()))
                .isBetween(Instant.now().minus(LONG), Instant.now().plus(LONG));
    }

    @ParameterizedTest
    @ValueSource(ints = {7, -7})
    void queues_spaceTimeDiffers_countsDownToAScheduleByTheTimeOfDay(int lagDays) throws Exception {
        start(lagDays);
        Schedule yearly = Schedule.every(DAY.multipliedBy(365));
        try (EntryConsumer unused = remote.typed().schedule("yearly", yearly, due -> new Order(0))) {
            JsonNode schedule = await().atMost(LONG)
                    .until(() -> run("queues", "shop").at("/spaces/0/schedules/0"), JsonNode::isObject);

            long leftMillis = schedule.get("dueMillis").asLong() - System.currentTimeMillis();
            assertThat(schedule.get("leftMillis").asLong()).isCloseTo(leftMillis, within(LONG.toMillis()));
        }
    }
}
