package org.gridspace.cli.command.service;

import java.io.IOException;
import java.util.Optional;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.tracker.authority.MemberRecord;
import org.gridspace.webui.metrics.Metric;
import org.gridspace.webui.metrics.Scrape;
import org.jspecify.annotations.Nullable;

/** Reports the certificates of a grid's machines from the records of its certificate authority. Stateless. */
final class CertificateMetrics {
    private CertificateMetrics() {}

    /** Reports nothing unless this is the first machine. Users and lenders may be away for months, and are left out. */
    static void report(Scrape scrape, @Nullable MemberCredentials keys) {
        try {
            Optional<CertificateAuthority> authority = keys == null ? Optional.empty() : CertificateAuthority.of(keys);
            if (authority.isPresent()) {
                MemberCredentials own = authority.get().own();
                own.refresh();
                authority.get().members().stream()
                        .filter(MemberRecord::hasJoined)
                        .filter(each -> isMachine(each.member()) && !own.isRevoked(each.member()))
                        .mapToLong(each -> each.until().getEpochSecond())
                        .min()
                        .ifPresent(first -> scrape.set(Metric.FIRST_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS, first));
            }
        } catch (IOException e) {
            System.getLogger(CertificateMetrics.class.getName())
                    .log(System.Logger.Level.WARNING, "Cannot report when the members' certificates expire: " + e);
        }
    }

    private static boolean isMachine(Member member) {
        return member.roles().contains(Role.HOST) || member.roles().contains(Role.WORKER);
    }
}
