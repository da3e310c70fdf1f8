package org.gridspace.discovery;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.gridspace.common.Backoff;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.TrackerConnection;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Probes one tracker once by unicast discovery, and determines the protocol version and timeout for the next probe.
 * Confined to one thread; the constructor and {@link #updateCandidate} are called under the lock of the
 * {@link TrackerDiscovery}.
 */
final class TrackerProbe {
    /**
     * Interval between full discovery requests while the persistent connection is open. The groups may have changed, or
     * a certificate may have expired.
     */
    static final long FULL_DISCOVERY_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final Backoff READ_TIMEOUT_MILLIS = new Backoff(UnicastDiscovery.READ_MILLIS, 24_000);

    private final TrackerCandidate candidate;
    private final Identity identity;
    private final boolean isGiven;
    private final UnicastDiscovery.@Nullable DiscoveredTracker before;
    private int version;
    private int readMillis;
    private UnicastDiscovery.@Nullable DiscoveredTracker answer;
    private TrackerStatus status = TrackerStatus.THERE;
    private String problem = "";

    /**
     * Prepares a probe.
     *
     * @param useLongerTimeout whether to use the candidate's increased read timeout, because no other tracker answers
     */
    TrackerProbe(TrackerCandidate candidate, Identity identity, boolean useLongerTimeout) {
        this.identity = identity;
        this.candidate = candidate;
        isGiven = candidate.given;
        before = candidate.answer;
        version = candidate.version;
        readMillis = useLongerTimeout ? candidate.readMillis : UnicastDiscovery.READ_MILLIS;
    }

    /**
     * Runs the probe.
     *
     * @param connected runs when the connection is accepted, unless the tracker has rejected this process before
     */
    void ask(Runnable connected) {
        MemberCredentials keys = identity.credentials();
        var place = new HostPort(candidate.address.host(), candidate.address.port());
        long now = System.nanoTime();
        TrackerConnection line = candidate.line;
        boolean isNew = line == null
                && keys != null
                && before != null
                && now - candidate.connectionFailedNanos >= FULL_DISCOVERY_NANOS;
        if (isNew && keys != null) {
            line = new TrackerConnection(keys);
            candidate.line = line;
        }
        if (line != null && !line.ping(place, readMillis)) {
            candidate.closeConnection();
            candidate.connectionFailedNanos = isNew ? now : candidate.connectionFailedNanos;
        } else if (line != null && !isNew && before != null && now - candidate.answeredNanos < FULL_DISCOVERY_NANOS) {
            answer = before;
            return;
        }
        discoverFully(connected); // also after reconnecting, because another process may now be listening
        candidate.answeredNanos = now;
    }

    private void discoverFully(Runnable connected) {
        try (Socket socket = UnicastDiscovery.connect(candidate.address, identity)) {
            if (candidate.refusal == null) {
                connected.run();
            }
            answer = UnicastDiscovery.ask(socket, identity, version, readMillis).found(before, identity);
            readMillis = UnicastDiscovery.READ_MILLIS;
            candidate.refusal = null;
        } catch (NotAdmitted | SSLException e) {
            candidate.refusal = e;
            status = e instanceof NotAdmitted && isGiven ? TrackerStatus.DENIED : TrackerStatus.REFUSED;
            problem = String.valueOf(e.getMessage());
        } catch (UnicastDiscovery.ConnectFailedException e) {
            candidate.refusal = null;
            status = e.refused ? TrackerStatus.REFUSED : TrackerStatus.SILENT;
            problem = String.valueOf(e.getMessage());
        } catch (SocketTimeoutException e) {
            readMillis = (int) READ_TIMEOUT_MILLIS.after(readMillis);
            problem = String.valueOf(e.getMessage());
        } catch (IOException | RuntimeException e) {
            version = UnicastDiscovery.VERSION_1 + UnicastDiscovery.VERSION_2 - version;
            problem = String.valueOf(e.getMessage());
        }
    }

    /** Stores the result of the probe in the candidate. */
    void updateCandidate() {
        candidate.answer = answer;
        candidate.readMillis = readMillis;
        candidate.version = version;
    }

    UnicastDiscovery.@Nullable DiscoveredTracker answer() {
        return answer;
    }

    TrackerStatus status() {
        return status;
    }

    /** Returns the reason why the tracker did not answer. */
    String problem() {
        return problem;
    }
}
