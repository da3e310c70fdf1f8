package org.gridspace.server.piece;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import org.gridspace.client.session.Endpoint;
import org.gridspace.client.session.PieceLine;
import org.gridspace.server.net.Limits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What comes of what is said is the test's; only the lines are real. */
class OtherHostsTest {
    private long nowNanos;
    private int opened;
    private int said;
    /** What comes of what is said next; the other host answers when there is nothing here. */
    private final Deque<IOException> problems = new ArrayDeque<>();

    private final Absentees absentees = new Absentees(() -> nowNanos);
    private SpaceServer server;
    private Endpoint place;
    private OtherHosts hosts;

    @BeforeEach
    void start() throws IOException {
        server =
                SpaceServer.start(new SpaceServerConfig("other", "127.0.0.1", 0, UUID.randomUUID(), Limits.standard()));
        place = new Endpoint(
                "127.0.0.1", server.address().port(), server.address().spaceId(), "other");
        hosts = hosts();
    }

    @AfterEach
    void stop() {
        hosts.close();
        server.close();
    }

    private OtherHosts hosts() {
        return new OtherHosts(() -> List.of(place), absentees, this::open, () -> nowNanos);
    }

    private PieceLine open(Endpoint to) throws IOException {
        opened++;
        return PieceLine.amongHosts(to);
    }

    private String say(PieceLine line) throws IOException {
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

    /** A host hangs up after a minute in which nothing was said to it, for instance. */
    @Test
    void tell_lineHasBroken_saysItAgainOnANewOne() {
        hosts.tell(this::say);
        problems.add(new EOFException());
        assertThat(hosts.tell(this::say).answers()).containsExactly("heard");
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void tellOnce_lineHasBroken_doesNotRepeatItButGoesOnAfterwards() {
        hosts.tell(this::say);
        problems.add(new EOFException());
        assertThat(hosts.tellOnce(this::say).unheard()).containsExactly(place);
        assertThat(said).isEqualTo(2);
        assertThat(hosts.tell(this::say).answers()).containsExactly("heard");
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void tell_nothingWasSaidForLong_takesANewLineAtOnce() {
        hosts.tell(this::say);
        pass(Duration.ofSeconds(31));
        hosts.tellOnce(this::say);
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void tell_hostIsSilent_keepsNobodyElseWaitingForSomeSeconds() {
        hosts.tell(this::say);
        problems.add(new SocketTimeoutException());
        assertThat(hosts.tell(this::say).unheard()).containsExactly(place);
        try (OtherHosts ofAnother = hosts()) {
            assertThat(ofAnother.tell(this::say).unheard()).containsExactly(place);
            assertThat(said).isEqualTo(2);
            pass(Duration.ofSeconds(6));
            assertThat(ofAnother.tell(this::say).answers()).containsExactly("heard");
        }
        assertThat(hosts.tell(this::say).answers()).containsExactly("heard");
    }

    @Test
    void mayTry_hostIsAway_isOneCallersAtATimeAndTheMoreSeldomTheLonger() {
        assertThat(absentees.left(place)).isTrue();
        assertThat(absentees.left(place)).isFalse();
        int tries = 0;
        for (int second = 0; second < 600; second++) {
            pass(Duration.ofSeconds(1));
            if (absentees.mayTry(place)) {
                assertThat(absentees.mayTry(place)).isFalse();
                tries++;
            }
        }
        assertThat(tries).isBetween(10, 20);
        absentees.came(place);
        assertThat(absentees.mayTry(place)).isTrue();
    }
}
