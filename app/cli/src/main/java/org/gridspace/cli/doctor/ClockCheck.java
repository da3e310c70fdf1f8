package org.gridspace.cli.doctor;

import java.rmi.RemoteException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.gridspace.admin.finding.Finding;
import org.gridspace.discovery.RemoteCheck;
import org.gridspace.keys.CertificateRenewer;
import org.gridspace.keys.MemberCredentials;

/** Checks this machine's clock, on which certificates and tokens depend. Stateless. */
final class ClockCheck {
    static final String NAME = "clock";

    private static final long WARNING_SECONDS = 10;
    private static final long PROBLEM_SECONDS = 300;
    private static final String REMEDY = "correct the wrong clock, for example with `sudo timedatectl set-ntp true`";

    private ClockCheck() {}

    /** Compares the clock with that of the machine {@code other}. The duration of the call does not count. */
    static Finding against(RemoteCheck check, String other, Clock clock) throws RemoteException {
        long before = clock.millis();
        long theirs = check.currentTimeMillis();
        long after = clock.millis();
        long seconds = Math.max(0, Math.max(before - theirs, theirs - after)) / 1_000;
        if (seconds < WARNING_SECONDS) {
            return Check.ok(NAME, "the clock agrees with that of " + other);
        }
        String found =
                "the clock is " + seconds + " s " + (theirs < before ? "ahead of" : "behind") + " that of " + other;
        return seconds < PROBLEM_SECONDS ? Check.warning(NAME, found, REMEDY) : Check.problem(NAME, found, REMEDY);
    }

    /** Returns a problem if the member's certificate is not valid yet, or if its renewal is overdue. */
    static Optional<Finding> against(MemberCredentials keys) {
        Instant from = keys.certificate().getNotBefore().toInstant();
        String clock = "the clock shows " + keys.now().truncatedTo(ChronoUnit.SECONDS);
        return keys.now().isBefore(from)
                ? Optional.of(Check.problem(NAME, clock + ", but the certificate is valid from " + from, REMEDY))
                : keys.renewal()
                        .overdue()
                        .map(what -> Check.problem(NAME, what + "; " + clock, CertificateRenewer.REMEDY));
    }
}
