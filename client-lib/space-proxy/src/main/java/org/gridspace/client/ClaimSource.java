package org.gridspace.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.client.consumer.ConsumerTimes;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.session.ClientName;
import org.gridspace.client.session.Session;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.vocabulary.Timeout;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Finds the session in which a consumer claims, prepares its requests, and waits through outages. Thread-safe. */
final class ClaimSource<T> {
    private static final Set<ConsumerCore<?>> CLAIMING = ConcurrentHashMap.newKeySet();

    private final ConsumerCore<T> consumer;
    private final RemoteSpace space;
    private final long outageNanos;
    private volatile SpaceClient client;
    private volatile @Nullable Session current;
    private volatile @Nullable ClaimCall<T> latest;
    private volatile String obstacle = ""; // why claims fail at present; written under the monitor

    @GuardedBy("this")
    private long pauseNanos;

    @GuardedBy("this")
    private long obstacleSinceNanos;

    ClaimSource(ConsumerCore<T> consumer, ClaimOperations operations) {
        this.consumer = consumer;
        this.space = operations.space();
        this.client = operations.client();
        this.outageNanos = consumer.options.outlastsOutages() ? Long.MAX_VALUE : Timeout.SPACE_OUTAGE.nanos();
    }

    /** Returns a session in which to claim. If there is none at present, pauses and returns null. */
    @Nullable
    Session session() {
        try {
            Session session = ClaimOperations.open(client);
            if (session != current) {
                space.throttles().repeatIn(space.newest(), consumer.log::tell);
                if (isOfNewSpace(session)) {
                    consumer.options.onNewSpace().run();
                }
                if (use(session)) {
                    new StrandedEntries(client, session.version()).report(consumer);
                }
            }
            return session;
        } catch (GridException e) {
            onClaimFailed(e);
        }
        return null;
    }

    private boolean isOfNewSpace(Session session) {
        Session previous = current;
        return previous != null
                && !previous.space().spaceId().equals(session.space().spaceId());
    }

    /** Returns whether the session is the consumer's first in its space. */
    private synchronized boolean use(Session session) {
        boolean isFirst = current == null || isOfNewSpace(session);
        if (session != current) {
            if (isOfNewSpace(session)) {
                consumer.log.tell(
                        "has found a new space named " + client.address().name()
                                + ". Unless that was restored from a backup, the entries of the previous one are lost");
            }
            current = session;
            reportAside(consumer.machine.isAside());
        }
        return isFirst;
    }

    static List<ConsumerCore<?>> consumersOf(UUID spaceId) {
        return CLAIMING.stream()
                .filter(each -> each.source.client.address().spaceId().equals(spaceId))
                .toList();
    }

    void open() {
        CLAIMING.add(consumer);
    }

    void close() {
        CLAIMING.remove(consumer);
        reportAside(false);
    }

    /** Tells those who inspect the space whether the consumer has stepped aside. */
    void reportAside(boolean isAside) {
        Session session = current;
        if (session != null) {
            ClientName.reportAside(session, consumer, isAside);
        }
    }

    /** Returns the session of the latest claims, or null before the first. */
    @Nullable
    Session current() {
        return current;
    }

    /** Sends a query in the session of the latest claims. The result is empty if that session cannot be asked. */
    CompletableFuture<Optional<Answer.Consumption>> ask(Question.Consumption question) {
        Session session = current;
        if (session == null || !session.isConnected()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return new SimpleCall<>(
                        Reply.Told.class,
                        (Reply.Told told, long sent) -> Optional.of((Answer.Consumption) told.answer()))
                .send(session, 0, sequence -> new Request.Ask(sequence, question));
    }

    /** Returns whether the space cannot be used at present. */
    boolean isWaiting() {
        Session session = current;
        return !obstacle.isEmpty() || session != null && !session.isConnected();
    }

    /** Prepares a request for {@code count} entries and {@code ahead} further ones. */
    ClaimCall<T> newClaim(Session session, long timeoutMillis, int count, int ahead) {
        if (!obstacle.isEmpty() && session.isConnected()) {
            onReachable();
        }
        var call = new ClaimCall<>(
                session, space.guards(), consumer.query, consumer.options.retry(), timeoutMillis, count, ahead);
        latest = call;
        return call;
    }

    /** Implements {@link TestHooks.RunningConsumer#idleMark}. The space answers the count after every earlier request. */
    @Nullable
    Object idleMark() {
        ClaimCall<T> call = latest;
        if (consumer.ended().isDone()) {
            return consumer;
        } else if (consumer.machine.isAside()) {
            return consumer.openClaims() == 0 ? consumer : null;
        }
        boolean isIdle = call != null
                && call.isWaiting()
                && space.typed().count(consumer.query).held() == 0
                && consumer.openClaims() == 0
                && call == latest
                && call.isWaiting();
        return isIdle ? call : null;
    }

    private synchronized void onReachable() {
        if (!obstacle.isEmpty()) {
            consumer.log.tell("continues");
        }
        obstacle = "";
        pauseNanos = 0;
    }

    /** Pauses before the next claim, or stops the consumer if none can succeed. */
    void onClaimFailed(Throwable problem) {
        RuntimeException why = TypedExceptionTranslator.translate(problem);
        PolicyDenied denial = RequestRefused.denialOf(problem);
        NotAdmitted revocation = NotAdmitted.revocationIn(problem);
        if (revocation != null) {
            consumer.stop(new PolicyDenied(String.valueOf(revocation.getMessage()), revocation));
        } else if (client.isClosed() || denial != null) {
            consumer.stop(denial);
        } else if (why instanceof RequestDenied) { // a limit of the space
            consumer.log.warn("cannot claim an entry, and tries again: " + why.getMessage());
            consumer.threads.pause(ConsumerTimes.OUTAGE_PAUSE_NANOS.longest());
        } else if (pause("waits for the space " + client.address().name() + ", which is unreachable") > outageNanos) {
            consumer.stop(new GridUnavailable(
                    "the space has been unreachable for longer than " + Timeout.SPACE_OUTAGE.property() + " allows: "
                            + why.getMessage(),
                    why));
        } else if (!consumer.isStopping()) {
            client = space.findAgain(client);
        }
    }

    /** Reports an obstacle once, and waits. Returns for how many nanoseconds the obstacle has lasted. */
    private long pause(String cause) {
        long nanos;
        long lastedNanos;
        synchronized (this) {
            if (!cause.equals(obstacle)) {
                obstacleSinceNanos = consumer.clock.getAsLong();
                obstacle = cause;
                consumer.log.tell(cause);
            }
            pauseNanos = ConsumerTimes.OUTAGE_PAUSE_NANOS.after(pauseNanos);
            nanos = pauseNanos;
            lastedNanos = consumer.clock.getAsLong() - obstacleSinceNanos;
        }
        consumer.threads.pause(nanos);
        return lastedNanos;
    }
}
