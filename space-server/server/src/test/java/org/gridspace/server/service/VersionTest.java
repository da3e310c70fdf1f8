package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests raising the feature level of a space while clients use it. */
class VersionTest {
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
        // Pretend that the census request requires protocol version 2.
        var attachment = new SessionConnection(
                service, client, request -> request instanceof Request.TakeCensus ? 2 : request.since());
        attachment.handle(new Request.OpenSession(1, ++lastSession, 0, 30_000));
        return attachment;
    }

    private void rise() {
        log.rise(2);
    }

    @BeforeEach
    void start() {
        service.start();
    }

    @Test
    void client_thatLivesThroughTheRise_isToldOnce() throws Exception {
        Client client = speaking(2);
        open(client);
        assertThat(client.replies).containsExactly(new Reply.SessionOpened(1, 30_000));
        rise();
        assertThat(client.replies).endsWith(new Reply.Version(0, 2)).hasSize(2);
        rise();
        assertThat(client.replies).hasSize(2);
    }

    @Test
    void client_thatComesLater_isToldBeforeItsSessionIsOpen() throws Exception {
        rise();
        Client client = speaking(2);
        open(client);
        assertThat(client.replies).containsExactly(new Reply.Version(0, 2), new Reply.SessionOpened(1, 30_000));
    }

    @Test
    void client_ofAnOlderRelease_hearsNothingThatItDoesntKnow() throws Exception {
        Client client = speaking(1);
        open(client);
        rise();
        open(speaking(1));
        assertThat(client.replies).containsExactly(new Reply.SessionOpened(1, 30_000));
    }

    @Test
    void inspection_byAClientOfAnOlderRelease_isAnsweredInTheEncodingThatItKnows() throws Exception {
        log.rise(ClaimRequest.SINCE);
        Client older = speaking(ClaimRequest.SINCE - 1);
        Client current = speaking(ClaimRequest.SINCE);

        open(older).handle(new Request.Ask(2, new Question.Inspect(1)));
        open(current).handle(new Request.Ask(2, new Question.Inspect(1)));

        var page = new Answer.Page(List.of(), 1, true);
        assertThat(older.replies).endsWith(new Reply.Told(2, page, false));
        assertThat(current.replies).endsWith(new Reply.Told(2, page, true));
    }

    @Test
    void request_thatIsNewerThanTheSpace_isRefusedUntilThatRises() throws Exception {
        Client client = speaking(2);
        SessionConnection attachment = open(client);
        attachment.handle(new Request.TakeCensus(2));
        assertThat(client.replies)
                .endsWith(new Reply.Refused(
                        2,
                        Refusal.BAD_REQUEST,
                        "this request requires protocol version 2, which the space does not support yet"));
        rise();
        attachment.handle(new Request.TakeCensus(3));
        assertThat(client.replies).endsWith(new Reply.Census(3, List.of()));
    }
}
