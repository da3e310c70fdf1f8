package org.gridspace.keys;

import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A server's decision on an {@link AuthRequest}. Immutable.
 *
 * @param response the message to send to the client
 * @param member the member that may go on using the connection; null if the connection ends after the response
 */
public record Admission(AuthResponse response, @Nullable Member member) {
    /**
     * Handles the first request after a TLS handshake. Verifies signatures, and may write files.
     *
     * @param desk handles join and renewal requests; null if this process does not have the certificate authority
     */
    public static Admission of(
            AuthRequest request,
            SSLSession session,
            InetAddress from,
            MemberCredentials keys,
            @Nullable CertificateService desk)
            throws IOException {
        try {
            Member member = null;
            String text = "";
            if (request.purpose() == AuthRequest.Purpose.ENTER) {
                member = keys.admit(session);
                if (desk != null) {
                    desk.recordContact(member);
                }
            } else if (desk == null) {
                throw new NotAdmitted("this server does not have the grid's certificate authority: use the tracker on"
                        + " the machine where `gridspace keys init` was run");
            } else if (request.purpose() == AuthRequest.Purpose.JOIN) {
                text = JoinProtocol.answer(request, desk, keys.now());
            } else {
                X509Certificate old = MemberCredentials.peerCertificate(session);
                text = desk.renew(keys.requireUnrevoked(old), old, request.text(), from);
            }
            return new Admission(keys.authResponse(request, AuthResponse.Kind.WELCOME, text), member);
        } catch (NotAdmitted e) {
            return new Admission(AuthResponse.refused(e), null);
        }
    }
}
