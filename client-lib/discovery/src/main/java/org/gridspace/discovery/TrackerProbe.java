package org.gridspace.discovery;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.gridspace.common.Backoff;
import org.gridspace.discovery.UnicastDiscovery.DiscoveredTracker;
import org.gridspace.keys.Identity;
import org.gridspace.keys.LocalUsers;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.Sockets;
import org.gridspace.keys.WatchedSocket;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Keeps track of the tracker at one address for all users of one network. It holds the {@link TrackerSession} with a
 * Gridspace tracker, and repeats unicast discovery with any other lookup service. It has no timer: its users call
 * {@link #ask}, and the first call after each pause does the work. Thread-safe.
 */
public final class TrackerProbe {
    private static final Backoff READ_TIMEOUT_MILLIS = new Backoff(UnicastDiscovery.READ_MILLIS, 24_000);

    /** The probes that have users. Guarded by itself. */
    private static final List<TrackerProbe> IN_USE = new ArrayList<>();

    private final Object scope;
    private final Identity identity;
    private final TrackerAddress address;
    private final List<Runnable> users = new CopyOnWriteArrayList<>();

    /** Held during a probe. Guards the next field. */
    private final Object probing = new Object();

    private int readMillis = UnicastDiscovery.READ_MILLIS;

    private final ProbeSchedule schedule = new ProbeSchedule(new Random()); // this and the rest are guarded by this
    private Result result = Result.failure(TrackerStatus.NONE_YET, "");
    private long dueNanos = System.nanoTime();

    /**
     * The outcome of the last probe.
     *
     * @param refusal the authentication failure, caused by the tracker's credentials or by those of this process
     * @param problem the reason why the tracker has not answered
     */
    record Result(
            @Nullable DiscoveredTracker answer,
            TrackerStatus status,
            @Nullable IOException refusal,
            String problem) {
        static Result failure(TrackerStatus status, @Nullable String problem) {
            return new Result(null, status, null, String.valueOf(problem));
        }

        @Nullable
        TrackerSession session() {
            return answer == null ? null : answer.session();
        }
    }

    private TrackerProbe(Object scope, Identity identity, TrackerAddress address) {
        this.scope = scope;
        this.identity = identity;
        this.address = address;
    }

    /** Returns the object that stands for a network and for those that are derived from it. */
    static Object scope(GridNetwork network) {
        return network.gossip() == Gossip.NONE ? network : network.gossip();
    }

    /**
     * Returns the shared probe of a tracker, which the caller must {@linkplain #release release}.
     *
     * @param user runs when the tracker has been found or lost; it must not block
     */
    public static TrackerProbe acquire(GridNetwork network, TrackerAddress address, Runnable user) {
        return acquire(scope(network), network.identity(), address, user);
    }

    static TrackerProbe acquire(Object scope, Identity identity, TrackerAddress address, Runnable user) {
        synchronized (IN_USE) {
            for (TrackerProbe probe : IN_USE) {
                if (probe.scope == scope && probe.identity.equals(identity) && probe.address.equals(address)) {
                    probe.users.add(user);
                    return probe;
                }
            }
            var probe = new TrackerProbe(scope, identity, address);
            probe.users.add(user);
            IN_USE.add(probe);
            return probe;
        }
    }

    /** Ends one use of this probe. The last use closes the session. */
    public void release(Runnable user) {
        synchronized (IN_USE) {
            users.remove(user);
            if (users.isEmpty()) {
                IN_USE.remove(this);
            }
        }
        closeIfUnused();
    }

    private void closeIfUnused() {
        if (users.isEmpty()) {
            TrackerSession session = result().session();
            if (session != null) {
                session.close();
            }
        }
    }

    private synchronized Result result() {
        return result;
    }

    /** Returns whether nothing has been found out since the given result. */
    @SuppressWarnings("ReferenceEquality")
    synchronized boolean isLatest(Result known) {
        return known == result;
    }

    /** Returns the milliseconds until the next probe is due. */
    public synchronized long pauseMillis() {
        long nanos = dueNanos - System.nanoTime();
        return nanos <= 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos) + 1;
    }

    /** Probes the tracker if that is due, which also fetches its revocation list. May block for some seconds. */
    public void ask() {
        ask(false, false, () -> {});
    }

    /**
     * Probes the tracker if that is due, and returns the latest result.
     *
     * @param isUrgent whether to probe even before it is due, unless a session is open
     * @param isPatient whether to wait longer after each timeout, because no other tracker answers
     * @param connected runs when a connection is accepted, unless the tracker has rejected this process before
     */
    Result ask(boolean isUrgent, boolean isPatient, Runnable connected) {
        Result seen = result();
        boolean hasChanged = false;
        synchronized (probing) {
            Result before = result();
            TrackerSession session = before.session();
            if (session != null && session.isOpen()) {
                keepAlive(session);
            } else if (!users.isEmpty() && (pauseMillis() == 0 || (isUrgent && isLatest(seen)))) {
                Result now = probe(before, isPatient, connected);
                adopt(now);
                hasChanged = now.session() != null || (now.answer == null) != (before.answer == null);
            }
        }
        closeIfUnused();
        if (hasChanged) {
            users.forEach(Runnable::run);
        }
        return result();
    }

    private void keepAlive(TrackerSession session) {
        synchronized (this) {
            if (pauseMillis() > 0 || !session.isOpen()) {
                return;
            }
            pause(schedule.afterAnswer());
        }
        session.ping();
        MemberCredentials keys = identity.credentials();
        if (keys != null) {
            keys.refresh();
            keys.renewal().renewIfDue(new HostPort(address.host(), address.port()));
        }
    }

    private void pause(long millis) {
        dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private synchronized void adopt(Result now) {
        result = now;
        boolean wasAccepted = now.status == TrackerStatus.THERE || now.refusal instanceof SSLException;
        pause(now.answer == null ? schedule.afterFailure(wasAccepted) : schedule.afterAnswer());
        TrackerSession session = now.session();
        if (session != null) {
            long openedNanos = System.nanoTime();
            session.start(() -> ended(session, openedNanos));
        }
    }

    private void ended(TrackerSession session, long openedNanos) {
        synchronized (this) {
            if (!session.equals(result.session())) {
                return;
            }
            result = Result.failure(TrackerStatus.SILENT, "the connection has ended");
            long ageMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedNanos);
            pause(schedule.afterLoss(session.connections(), ageMillis));
        }
        users.forEach(Runnable::run);
    }

    private Result probe(Result before, boolean isPatient, Runnable connected) {
        readMillis = isPatient ? readMillis : UnicastDiscovery.READ_MILLIS;
        return discover(before, UnicastDiscovery.VERSION_2, connected);
    }

    private Result discover(Result before, int version, Runnable connected) {
        try {
            DiscoveredTracker answer = connectAndAsk(before, version, connected);
            readMillis = UnicastDiscovery.READ_MILLIS;
            return new Result(answer, TrackerStatus.THERE, null, "");
        } catch (NotAdmitted | SSLException e) {
            TrackerStatus status = e instanceof NotAdmitted ? TrackerStatus.DENIED : TrackerStatus.REFUSED;
            return new Result(null, status, e, String.valueOf(e.getMessage()));
        } catch (UnicastDiscovery.ConnectFailedException e) {
            return Result.failure(e.refused ? TrackerStatus.REFUSED : TrackerStatus.SILENT, e.getMessage());
        } catch (SocketTimeoutException e) {
            readMillis = (int) READ_TIMEOUT_MILLIS.after(readMillis);
            return new Result(null, TrackerStatus.THERE, before.refusal, String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            if (version == UnicastDiscovery.VERSION_2 && !identity.isMember()) {
                return discover(before, UnicastDiscovery.VERSION_1, connected); // a Reggie may be restricted to it
            } else if (!identity.isMember() && TrackerHints.isOfAnotherUser(address.host(), address.port())) {
                var refusal = new NotAdmitted("the tracker at " + address
                        + " belongs to another user of this machine, and has closed the connection: "
                        + LocalUsers.REFUSAL);
                return new Result(null, TrackerStatus.DENIED, refusal, String.valueOf(refusal.getMessage()));
            }
            return new Result(null, TrackerStatus.THERE, before.refusal, String.valueOf(e.getMessage()));
        }
    }

    private DiscoveredTracker connectAndAsk(Result before, int version, Runnable connected) throws IOException {
        WatchedSocket socket = UnicastDiscovery.connect(address, identity);
        boolean isKept = false;
        try {
            if (before.refusal == null) {
                connected.run();
            }
            DiscoveredTracker answer = UnicastDiscovery.askForSession(socket, identity, version, readMillis)
                    .found(before.answer, identity);
            isKept = answer.session() != null;
            return answer;
        } finally {
            if (!isKept) {
                Sockets.closeQuietly(socket);
            }
        }
    }
}
