package org.gridspace.keys;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.gridspace.common.DaemonThreads;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Renews a member's certificate once a third of its validity period has passed. Renewal also works long after the
 * certificate has expired. The key pair stays the same. Thread-safe.
 */
public final class CertificateRenewer {
    /** The remedy for an {@linkplain #overdue overdue} renewal. */
    public static final String REMEDY = "make the first machine's tracker reachable, or correct this machine's clock";

    private static final Logger LOG = System.getLogger(CertificateRenewer.class.getName());
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final Duration PAUSE_WHEN_EXPIRED = Duration.ofSeconds(2);
    private static final Duration BETWEEN_WARNINGS = Duration.ofHours(1);

    private final MemberCredentials keys;
    private final AtomicBoolean isAttempting = new AtomicBoolean();
    private Instant lastAttempt = Instant.EPOCH; // guarded by this, as is the next field
    private Instant lastWarning = Instant.EPOCH;

    CertificateRenewer(MemberCredentials keys) {
        this.keys = keys;
    }

    /** Returns the time from which the current certificate should be renewed. */
    public Instant dueTime() {
        return afterThirdsOfValidity(1);
    }

    /** Says when the certificate expires, if two thirds of its validity period have passed without a renewal. */
    public Optional<String> overdue() {
        keys.refresh();
        Instant now = keys.now();
        Instant end = afterThirdsOfValidity(3);
        return now.isAfter(afterThirdsOfValidity(2))
                ? Optional.of("the certificate of " + keys.member().name() + " has not been renewed, and "
                        + (now.isAfter(end) ? "expired" : "expires") + " at " + end)
                : Optional.empty();
    }

    private Instant afterThirdsOfValidity(int thirds) {
        X509Certificate present = keys.certificate();
        Instant begin = present.getNotBefore().toInstant();
        return begin.plus(Duration.between(begin, present.getNotAfter().toInstant())
                .multipliedBy(thirds)
                .dividedBy(3));
    }

    /**
     * Requests a new certificate if renewal is due, blocking for at most a few seconds. Failures are not thrown; they
     * are logged once two thirds of the validity period have passed.
     *
     * @param other a tracker to try if the stored one fails
     */
    public void renewIfDue(@Nullable HostPort other) {
        if (keys.now().isAfter(dueTime())) {
            attempt(other);
        }
    }

    /**
     * Renews the certificate in the background if renewal is due. Blocks only if the certificate has already expired.
     */
    public void renewInBackgroundIfDue() {
        Instant now = keys.now();
        if (now.isAfter(afterThirdsOfValidity(3))) {
            attempt(null);
        } else if (now.isAfter(dueTime()) && isAttempting.compareAndSet(false, true)) {
            DaemonThreads.start("gridspace-renewal", () -> {
                try {
                    attempt(null);
                } finally {
                    isAttempting.set(false);
                }
            });
        }
    }

    private synchronized void attempt(@Nullable HostPort other) {
        keys.refresh();
        Instant now = keys.now();
        Duration pause = now.isAfter(afterThirdsOfValidity(3)) ? PAUSE_WHEN_EXPIRED : PAUSE;
        if (now.isBefore(dueTime()) || Duration.between(lastAttempt, now).abs().compareTo(pause) < 0) {
            return;
        }
        try {
            requestFromAnyTracker(other, "");
        } catch (IOException e) {
            if (now.isAfter(afterThirdsOfValidity(2)) && now.isAfter(lastWarning.plus(BETWEEN_WARNINGS))) {
                lastWarning = now;
                LOG.log(
                        Level.WARNING,
                        "cannot renew the certificate of " + keys.member().name() + ", which is valid until "
                                + afterThirdsOfValidity(3) + ": " + e.getMessage() + "; " + REMEDY);
            }
        }
        lastAttempt = keys.now();
    }

    /**
     * Requests a new certificate that browsers accept for the given DNS name or IP address. The certificate authority
     * omits the name if it does not lead to this machine.
     */
    public synchronized void requestHostName(String hostName) throws IOException {
        requestFromAnyTracker(null, hostName);
    }

    private void requestFromAnyTracker(@Nullable HostPort other, String hostName) throws IOException {
        IOException problem = new IOException("no tracker address is known");
        for (HostPort tracker : Stream.concat(keys.folder().tracker().stream(), Stream.ofNullable(other))
                .distinct()
                .toList()) {
            try {
                request(tracker, hostName);
                return;
            } catch (IOException e) {
                problem = e;
            }
        }
        throw problem;
    }

    /**
     * Renews the certificate at another tracker than the stored one, and stores that address instead.
     *
     * @throws IOException if the tracker does not answer or lacks the certificate authority; the address then stays
     */
    public synchronized void moveTo(HostPort tracker) throws IOException {
        request(tracker, "");
        keys.folder().tracker(tracker);
    }

    private void request(HostPort tracker, String hostName) throws IOException {
        try (var socket = new MemberSocket()) {
            socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), MemberSocket.CONNECT_MILLIS);
            var request =
                    new AuthRequest(AuthRequest.Purpose.RENEW, keys.revoked().number(), hostName);
            adopt(socket.knock(keys, request, true, MemberSocket.HANDSHAKE_MILLIS)
                    .text());
        }
    }

    /** Stores a new certificate, which all processes of this member present from now on. */
    public void adopt(String certificate) throws IOException {
        try {
            keys.folder().write(CredentialsDirectory.CERTIFICATE, Pem.of(keys.parseOwnCertificate(certificate)));
        } catch (GeneralSecurityException e) {
            throw new IOException("the new certificate is invalid: " + e.getMessage(), e);
        }
        keys.refresh();
    }
}
