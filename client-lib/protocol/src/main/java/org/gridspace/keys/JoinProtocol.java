package org.gridspace.keys;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.gridspace.vocabulary.HostPort;

/**
 * Implements both sides of the exchange by which a machine joins a secured grid. The new machine sends the secret of
 * its join token, its current time, its public key and a signature made with its private key. The tracker responds with
 * a certificate and the owner's secret. Stateless.
 */
public final class JoinProtocol {
    /** The PEM label of the owner's secret in the response. */
    public static final String OWNER_SECRET = "OWNER SECRET";

    /** Must stay below one hour, the time by which certificates are backdated. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(30);

    private static final Pattern REQUEST = Pattern.compile("([0-9a-z]+) ([0-9]{1,12})\n(.*)", Pattern.DOTALL);

    private JoinProtocol() {}

    /**
     * Joins a grid and stores the credentials in a directory that has none yet. An interrupted join can be repeated
     * with the same token.
     *
     * @throws NotAdmitted if the tracker belongs to another grid, the token is used or expired, or the clocks differ
     *     too much
     */
    public static MemberCredentials join(HostPort tracker, JoinToken token, CredentialsDirectory folder, Clock clock)
            throws IOException {
        try (var socket = new MemberSocket()) {
            if (!folder.has(CredentialsDirectory.KEY)) {
                folder.write(CredentialsDirectory.KEY, Pem.of(Pem.newKey()));
            }
            KeyPair key = folder.read(CredentialsDirectory.KEY, Pem::key);
            socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), MemberSocket.HANDSHAKE_MILLIS);
            SSLContext context = Tls.context(null, (chain, engine, isServer) -> requireAuthority(chain, token));
            var authority = (X509Certificate)
                    socket.handshake(context, MemberSocket.HANDSHAKE_MILLIS).getPeerCertificates()[1];
            String request = token.secret() + " " + clock.instant().getEpochSecond() + "\n" + Pem.of(key.getPublic())
                    + Pem.signature(token.secret(), key.getPrivate());
            AuthResponse authResponse = socket.exchange(new AuthRequest(AuthRequest.Purpose.JOIN, 0, request));
            folder.tracker(tracker);
            MemberCredentials joined = store(folder, authority, authResponse.text(), clock);
            joined.updateRevocationList(authResponse);
            return joined;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create the credentials: " + e.getMessage(), e);
        }
    }

    /** Stores the response of the certificate authority in the directory that contains the matching private key. */
    public static MemberCredentials store(
            CredentialsDirectory folder, X509Certificate authority, String answer, Clock clock)
            throws IOException, GeneralSecurityException {
        Files.deleteIfExists(folder.path().resolve(CredentialsDirectory.REVOKED)); // left over from a previous grid
        folder.write(CredentialsDirectory.AUTHORITY, Pem.of(authority));
        folder.write(CredentialsDirectory.OWNER, Pem.bytes(OWNER_SECRET, answer));
        folder.write(CredentialsDirectory.CERTIFICATE, Pem.of(Pem.certificate(answer)));
        return MemberCredentials.in(folder, clock);
    }

    /**
     * Verifies the tracker before the secret is sent. Any member can present the CA certificate, so the admin role is
     * required too.
     */
    private static void requireAuthority(X509Certificate[] chain, JoinToken token) throws NotAdmitted {
        if (chain.length != 2
                || !JoinToken.digest(chain[1].getPublicKey().getEncoded()).equals(token.fingerprint())) {
            throw new NotAdmitted("this tracker belongs to a different grid than the token"
                    + "; use the address that `gridspace keys issue` printed");
        }
        try {
            chain[0].verify(chain[1].getPublicKey());
            if (!Member.of(chain[0]).roles().contains(Role.ADMIN)) {
                throw new NotAdmitted("this tracker does not have the grid's certificate authority: use the"
                        + " tracker on the machine that issued the token");
            }
        } catch (GeneralSecurityException e) {
            throw new NotAdmitted("this tracker belongs to a different grid than the token"
                    + "; use the address that `gridspace keys issue` printed");
        }
    }

    /** Handles a join request on the tracker and returns the text of the response. */
    static String answer(AuthRequest authRequest, CertificateService desk, Instant now) throws IOException {
        Matcher parts = REQUEST.matcher(authRequest.text());
        if (!parts.matches()) {
            throw new NotAdmitted("the join request is malformed");
        }
        Instant clientTime = Instant.ofEpochSecond(Long.parseLong(parts.group(2)));
        if (Duration.between(clientTime, now).abs().compareTo(MAX_CLOCK_SKEW) > 0) {
            throw new NotAdmitted("this machine's clock shows " + clientTime + ", but the tracker's shows "
                    + now.truncatedTo(ChronoUnit.SECONDS) + ": correct the clocks and join again with the same token");
        }
        try {
            PublicKey key = Pem.publicKey(parts.group(3));
            Pem.requireSigned(parts.group(1), parts.group(3), key);
            return desk.join(parts.group(1), key);
        } catch (GeneralSecurityException e) {
            throw new NotAdmitted("the join request has an invalid public key or signature");
        }
    }
}
