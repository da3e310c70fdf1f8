package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.DirectLog;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests raising the feature level of a space while clients use it. */
class VersionTest {
    private static final int OLDEST = WireLimits.OLDEST_VERSION;
    private static final int NEWEST = WireLimits.VERSION;
    private static final Reply OPENED = new Reply.SessionOpened(1, 30_000);

    private DirectLog log;
    private long lastSession;
    private final SpaceService service = new SpaceService(
            new EngineFactory(1, EngineLimits.DEFAULT, Polling.DEFAULT),
            this::log,
            new HostClock(() -> 1_000, () -> 0, () -> 0),
            (delay, task) -> () -> {},
            LeadershipListener.NONE);

    /** A fake client that supports protocol versions up to {@code newestVersion}. */
    private record Client(int newestVersion, List<Reply> replies) implements ReplyChannel {
        @Override
        public void send(Reply reply) {
            replies.add(reply);
        }

        @Override
        public void end(CloseReason reason, String detail) {
            throw new AssertionError(reason + " " + detail);
        }
    }

    private CommandLog log(CommandLog.Replica replica) {
        log = new DirectLog(replica, Runnable::run);
        return log;
    }

    private static Client speaking(int version) {
        return new Client(version, new ArrayList<>());
    }

    private SessionConnection open(Client client) throws WireFormatException {
        SessionConnection attachment = service.connect(client);
        attachment.handle(new Request.OpenSession(1, ++lastSession, 0, 30_000));
        return attachment;
    }

    private static Request giveBack(long sequence) {
        return new ClaimRequest.GiveBack(sequence, 1, 0, new long[] {1}, "");
    }

    private void rise() {
        log.rise(NEWEST);
    }

    @BeforeEach
    void start() {
        service.start();
    }

    @Test
    void client_thatLivesThroughTheRise_isToldOnce() throws Exception {
        Client client = speaking(NEWEST);
        open(client);
        assertThat(client.replies).containsExactly(new Reply.Version(0, OLDEST), OPENED);

        rise();
        assertThat(client.replies).endsWith(new Reply.Version(0, NEWEST)).hasSize(3);
        rise();
        assertThat(client.replies).hasSize(3);
    }

    @Test
    void client_thatComesLater_isToldBeforeItsSessionIsOpen() throws Exception {
        rise();
        Client client = speaking(NEWEST);
        open(client);
        assertThat(client.replies).containsExactly(new Reply.Version(0, NEWEST), OPENED);
    }

    @Test
    void client_ofAnOlderRelease_hearsNothingThatItDoesntKnow() throws Exception {
        Client client = speaking(OLDEST);
        open(client);
        rise();
        assertThat(client.replies).containsOnly(new Reply.Version(0, OLDEST), OPENED);
    }

    @Test
    void request_thatIsNewerThanTheSpace_isRefusedUntilThatRises() throws Exception {
        Client client = speaking(NEWEST);
        SessionConnection attachment = open(client);
        attachment.handle(giveBack(2));
        assertThat(client.replies)
                .endsWith(new Reply.Refused(
                        2,
                        Refusal.BAD_REQUEST,
                        "this request requires protocol version " + NEWEST + ", which the space does not support yet"));
        rise();
        attachment.handle(giveBack(3));
        assertThat(client.replies).last().isInstanceOf(Reply.Committed.class);
    }
}
