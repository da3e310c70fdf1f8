package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a space named shop in this process, and ends the commands that it launches. */
abstract class ShopWithCommands {
    static final Duration LONG = Duration.ofMinutes(2);
    static final Query<Done> DONE = Query.of(Done.class);

    final List<Launched> all = new ArrayList<>();

    @TempDir
    Path folder;

    TrackerServer tracker;
    SpaceHost host;
    TypedSpace space;

    record Done(long number, int sum) {}

    @BeforeEach
    void start() throws Exception {
        tracker = TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("shop"), false, Identity.ANONYMOUS));
        startSpace();
    }

    void startSpace() throws Exception {
        host = SpaceHost.start(
                new SpaceHostConfig("shop", GridNetwork.loopback(Identity.ANONYMOUS, tracker.address()), 0));
        assertThat(host.awaitRegistered(LONG)).isTrue();
        space = new RemoteSpace(host.address(), null, Identity.ANONYMOUS).typed();
        space.read(DONE, Duration.ZERO);
    }

    @AfterEach
    void stop() throws Exception {
        all.forEach(Launched::close);
        space.standard().client().close();
        host.close();
        tracker.close();
    }

    Launched launch(List<String> options, String command, String... arguments) {
        Launched launched = Launched.gridspaceIn(
                folder,
                options,
                Stream.concat(
                                Stream.of(
                                        command, "--tracker", tracker.address().toString(), "shop"),
                                Stream.of(arguments))
                        .toArray(String[]::new));
        all.add(launched);
        return launched;
    }

    Launched consume(Class<?> type, String... arguments) {
        return launch(
                List.of("-Dgridspace.timeout.session-lease=5s"),
                "consume",
                Stream.concat(Stream.of(type.getName()), Stream.of(arguments)).toArray(String[]::new));
    }
}
