package org.gridspace.keys;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/** Gets a member a new certificate when a third of its time is over, also long after its end. The key stays. Thread-safe. */
public final class Renewal {
    private static final Logger LOG = System.getLogger(Renewal.class.getName());
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final Duration PAUSE_WHEN_EXPIRED = Duration.ofSeconds(2);
    private static final Duration BETWEEN_WARNINGS = Duration.ofHours(1);

    private final Membership keys;
    private final AtomicBoolean isAttempting = new AtomicBoolean();
    private Instant tried = Instant.EPOCH; // guarded by this, as the next
    private Instant warned = Instant.EPOCH;

    Renewal(Membership keys) {
        this.keys = keys;
    }

    /** From when on the present certificate is to be replaced. */
    public Instant due() {
        return after(1);
    }

    private Instant after(int thirds) {
        X509Certificate present = keys.certificate();
        Instant begin = present.getNotBefore().toInstant();
        return begin.plus(Duration.between(begin, present.getNotAfter().toInstant())
                .multipliedBy(thirds)
                .dividedBy(3));
    }

    /**
     * Asks for a new one if it's time, and waits some seconds at most. What goes wrong is logged.
     *
     * @param other a tracker to ask if the one that is remembered can't help
     */
    public void ifDue(@Nullable HostPort other) {
        if (keys.now().isAfter(due())) {
            attempt(other);
        }
    }

    /** The same for whoever has something better to do: he waits only if the certificate has expired. */
    public void soon() {
        Instant now = keys.now();
        if (now.isAfter(after(3))) {
            attempt(null);
        } else if (now.isAfter(due()) && isAttempting.compareAndSet(false, true)) {
            var thread = new Thread(
                    () -> {
                        try {
                            attempt(null);
                        } finally {
                            isAttempting.set(false);
                        }
                    },
                    "gridspace-renewal");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private synchronized void attempt(@Nullable HostPort other) {
        keys.refresh();
        Instant now = keys.now();
        Duration pause = now.isAfter(after(3)) ? PAUSE_WHEN_EXPIRED : PAUSE;
        if (now.isBefore(due()) || Duration.between(tried, now).abs().compareTo(pause) < 0) {
            return;
        }
        try {
            askAny(other);
        } catch (IOException e) {
            if (now.isAfter(after(2)) && now.isAfter(warned.plus(BETWEEN_WARNINGS))) {
                warned = now;
                LOG.log(
                        Level.WARNING,
                        "the certificate of " + keys.member().name() + " is good until " + after(3)
                                + " and can't be renewed: " + e.getMessage());
            }
        }
        tried = keys.now();
    }

    private void askAny(@Nullable HostPort other) throws IOException {
        IOException problem = new IOException("no tracker is known");
        for (HostPort tracker : Stream.concat(keys.folder().tracker().stream(), Stream.ofNullable(other))
                .distinct()
                .toList()) {
            try (var socket = new MemberSocket()) {
                socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), MemberSocket.CONNECT_MILLIS);
                var knock = new Knock(Knock.Purpose.RENEW, keys.revoked().number(), "");
                adopt(socket.knock(keys, knock, true, MemberSocket.HANDSHAKE_MILLIS)
                        .text());
                return;
            } catch (IOException e) {
                problem = e;
            }
        }
        throw problem;
    }

    /** From now on this certificate is shown, by all of this member's processes. */
    public void adopt(String certificate) throws IOException {
        try {
            keys.folder().write(KeyFolder.CERTIFICATE, Pem.of(keys.own(certificate)));
        } catch (GeneralSecurityException e) {
            throw new IOException("the new certificate is of no use: " + e.getMessage(), e);
        }
        keys.refresh();
    }
}
