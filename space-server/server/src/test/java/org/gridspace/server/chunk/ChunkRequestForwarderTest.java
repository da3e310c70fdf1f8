package org.gridspace.server.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.client.session.Endpoint;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests forwarding requests to other hosts. The connections are real, but the test decides the result of each request.
 */
class ChunkRequestForwarderTest {
    private long nowNanos;
    private int opened;
    private int said;
    /** Failures for the next requests. When the queue is empty, the other host responds normally. */
    private final Deque<IOException> problems = new ArrayDeque<>();

    private final UnreachableHosts unreachableHosts = new UnreachableHosts(() -> nowNanos);
    private SpaceServer server;
    private Endpoint place;
    private ChunkRequestForwarder hosts;

    @BeforeEach
    void start() throws IOException {
        server = SpaceServer.start(
                new SpaceServerConfig("other", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        place = new Endpoint(
                "127.0.0.1", server.address().port(), server.address().spaceId(), "other");
        hosts = hosts();
    }

    @AfterEach
    void stop() {
        hosts.close();
        server.close();
    }

    private ChunkRequestForwarder hosts() {
        return new ChunkRequestForwarder(() -> List.of(place), unreachableHosts, this::open, () -> nowNanos);
    }

    private ChunkConnection open(Endpoint to) throws IOException {
        opened++;
        return ChunkConnection.openBetweenHosts(to, Identity.ANONYMOUS);
    }

    private String say(ChunkConnection line) throws IOException {
        said++;
        IOException problem = problems.poll();
        if (problem != null) {
            throw problem;
        }
        return "heard";
    }

    private void pass(Duration time) {
        nowNanos += time.toNanos();
    }

    /** For example, a host closes a connection that has been idle for a minute. */
    @Test
    void tell_lineHasBroken_saysItAgainOnANewOne() {
        hosts.broadcast(this::say);
        problems.add(new EOFException());
        assertThat(hosts.broadcast(this::say).answers()).containsExactly("heard");
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void tellOnce_lineHasBroken_doesNotRepeatItButGoesOnAfterwards() {
        hosts.broadcast(this::say);
        problems.add(new EOFException());
        assertThat(hosts.broadcastOnce(this::say).unreachable()).containsExactly(place);
        assertThat(said).isEqualTo(2);
        assertThat(hosts.broadcast(this::say).answers()).containsExactly("heard");
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void tell_nothingWasSaidForLong_takesANewLineAtOnce() {
        hosts.broadcast(this::say);
        pass(Duration.ofSeconds(31));
        hosts.broadcastOnce(this::say);
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void tell_hostIsSilent_keepsNobodyElseWaitingForSomeSeconds() {
        hosts.broadcast(this::say);
        problems.add(new SocketTimeoutException());
        assertThat(hosts.broadcast(this::say).unreachable()).containsExactly(place);
        try (ChunkRequestForwarder ofAnother = hosts()) {
            assertThat(ofAnother.broadcast(this::say).unreachable()).containsExactly(place);
            assertThat(said).isEqualTo(2);
            pass(Duration.ofSeconds(6));
            assertThat(ofAnother.broadcast(this::say).answers()).containsExactly("heard");
        }
        assertThat(hosts.broadcast(this::say).answers()).containsExactly("heard");
    }

    @Test
    void mayTry_hostIsAway_isOneCallersAtATimeAndTheMoreSeldomTheLonger() {
        assertThat(unreachableHosts.markUnreachable(place)).isTrue();
        assertThat(unreachableHosts.markUnreachable(place)).isFalse();
        int tries = 0;
        for (int second = 0; second < 600; second++) {
            pass(Duration.ofSeconds(1));
            if (unreachableHosts.mayTry(place)) {
                assertThat(unreachableHosts.mayTry(place)).isFalse();
                tries++;
            }
        }
        assertThat(tries).isBetween(10, 20);
        unreachableHosts.markReachable(place);
        assertThat(unreachableHosts.mayTry(place)).isTrue();
    }
}
