package org.gridspace.cli.node;

import java.io.IOException;
import java.util.Optional;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.tracker.authority.CertificateAuthority;

/** Has a host name added to a member's certificate, because browsers and scrapers check the name. Stateless. */
public final class HostNameCertifier {
    private HostNameCertifier() {}

    /** Adds the name unless the certificate contains it. Returns a warning if that fails. May block for seconds. */
    public static Optional<String> certify(MemberCredentials keys, String host) {
        String warning = "cannot add " + host + " to this member's certificate: ";
        try {
            if (!CertificateAuthority.hasHostName(keys.certificate(), host)) {
                Optional<CertificateAuthority> authority = CertificateAuthority.of(keys);
                if (authority.isPresent()) {
                    authority.get().renewOwnCertificate(host);
                } else {
                    keys.renewal().requestHostName(host);
                }
            }
            return CertificateAuthority.hasHostName(keys.certificate(), host)
                    ? Optional.empty()
                    : Optional.of(warning + "the first machine did not confirm that it is an address of this member");
        } catch (IOException e) {
            return Optional.of(warning + e.getMessage());
        }
    }
}
