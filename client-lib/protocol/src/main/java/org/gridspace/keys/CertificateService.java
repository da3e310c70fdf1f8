package org.gridspace.keys;

import java.io.IOException;
import java.net.InetAddress;
import java.security.PublicKey;
import java.security.cert.X509Certificate;

/**
 * Issues and renews member certificates. Provided by the tracker that has the grid's certificate authority (CA).
 * Thread-safe.
 */
public interface CertificateService {
    /**
     * Creates a member for the holder of a join token.
     *
     * @return the member's certificate and its owner's secret; see {@link JoinProtocol}
     * @throws NotAdmitted if the token is unknown, used or expired
     */
    String join(String secret, PublicKey key) throws IOException;

    /**
     * Issues a new certificate for a member that is not revoked. The certificate contains those host names, from the
     * previous certificate and from the request, that lead to the machine that sent the request.
     *
     * @param hostName a DNS name or IP address to add to the certificate, or an empty string
     * @param from the address from which the request came
     */
    String renew(Member member, X509Certificate previous, String hostName, InetAddress from) throws IOException;

    /** Renews the member certificate of the CA's own machine if renewal is due. */
    void renewOwnCertificateIfDue();

    /** Stores the revocations that members have reported, which a CA lacks after it was restored from a backup. */
    void storeRevocations();

    /** Records that a member has contacted the tracker. */
    void recordContact(Member member);
}
