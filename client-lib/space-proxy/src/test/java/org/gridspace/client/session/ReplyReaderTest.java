package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gridspace.keys.Identity;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a caller returns once its outcome is known, although the connection stays silent. */
class ReplyReaderTest {
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final ReplyFuture<String> answer = new ReplyFuture<>();
    private final CompletableFuture<String> returned = new CompletableFuture<>();
    private Session session;

    /** A space that opens a session, and ends it at the first request after the client's name. */
    private record SilentSpace(Consumer<Reply> client) implements InProcessSpace.ClientChannel {
        @Override
        public void send(List<Request> requests) {
            for (Request request : requests) {
                client.accept(
                        switch (request) {
                            case Request.OpenSession _ -> new Reply.SessionOpened(Session.OPENING, 3 * HOUR);
                            case Request.Introduce name -> new Reply.Done(name.sequence());
                            default -> new Reply.Farewell(0, CloseReason.SESSIONS_END, "the test is over");
                        });
            }
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void open() throws Exception {
        var settings = new SessionSettings(
                List.of(new Endpoint("silent", 1, new UUID(1, 2), "s")),
                new ClientConfig(3 * HOUR, HOUR, HOUR, 5),
                Identity.ANONYMOUS,
                ClientEnvironment.REAL,
                (place, timeoutMillis) -> new InProcessConnection(SilentSpace::new),
                reply -> new IllegalStateException(reply.toString()));
        session = Session.start(settings, () -> {}).opened().get();
        answer.bindTo(session);
    }

    @AfterEach
    void close() {
        session.close();
    }

    private Thread startCaller() {
        var caller = new Thread(() -> {
            try {
                answer.await();
                returned.complete(answer.join());
            } catch (InterruptedException e) {
                returned.completeExceptionally(e);
            }
        });
        caller.setDaemon(true);
        caller.start();
        return caller;
    }

    private static boolean isIn(Thread thread, String method) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    @Test
    void await_whoseReplyArrivesJustBeforeItTakesTheTurn_returns() {
        synchronized (session.reader()) {
            Thread caller = startCaller();
            await().until(() -> isIn(caller, "enter"));
            answer.complete("reply");
        }

        assertThat(returned).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("reply");
    }

    @Test
    void await_whoseOutcomeAnotherThreadDecidesWhileItReads_returns() {
        Thread caller = startCaller();
        await().until(() -> isIn(caller, "awaitInput"));

        answer.complete("outcome");

        assertThat(returned).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("outcome");
    }
}
