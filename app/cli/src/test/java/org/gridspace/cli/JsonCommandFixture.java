package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.entry.PackedEntry;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** Starts the spaces {@code shop} and {@code copy} in this process, and runs commands against them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JsonCommandFixture {
    static final Duration LONG = Duration.ofSeconds(60);

    private final List<SpaceHost> hosts = new ArrayList<>();
    final Map<String, RemoteSpace> spaces = new HashMap<>();
    TrackerServer tracker;
    TypedSpace space;

    @BeforeAll
    void start() throws Exception {
        tracker = TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("shop"), false, Identity.ANONYMOUS));
        for (String name : List.of("shop", "copy")) {
            SpaceHost host = SpaceHost.start(
                    new SpaceHostConfig(name, GridNetwork.loopback(Identity.ANONYMOUS, tracker.address()), 0));
            hosts.add(host);
            assertThat(host.awaitRegistered(LONG)).isTrue();
            spaces.put(name, new RemoteSpace(host.address(), null, Identity.ANONYMOUS));
        }
        space = spaces.get("shop").typed();
    }

    @AfterEach
    void clear() throws Exception {
        takeAll("shop");
        takeAll("copy");
    }

    @AfterAll
    void stop() throws Exception {
        for (RemoteSpace each : spaces.values()) {
            each.client().close();
        }
        hosts.forEach(SpaceHost::close);
        tracker.close();
    }

    List<PackedEntry> takeAll(String name) throws Exception {
        return spaces.get(name)
                .client()
                .takeAllPacked(List.of(PackedTemplate.ANY), 0, 60_000, 0)
                .future()
                .get()
                .orElse(List.of());
    }

    Ran run(String command, String... arguments) {
        return Ran.gridspace(
                Stream.concat(Stream.of(command, "--tracker", tracker.address().toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava")
    Ran load(InputStream in, String... arguments) {
        InputStream before = System.in;
        System.setIn(in);
        try {
            return run(
                    "write",
                    Stream.concat(Stream.of("--stdin"), Stream.of(arguments)).toArray(String[]::new));
        } finally {
            System.setIn(before);
        }
    }

    Ran load(String lines, String... arguments) {
        return load(new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)), arguments);
    }

    void copy() {
        Ran read = run("read", "shop", "java.lang.Object", "--all");
        assertThat(read.exitCode()).as(read.err()).isZero();
        Ran written = load(read.out(), "copy");
        assertThat(written.exitCode()).as(written.err()).isZero();
    }
}
