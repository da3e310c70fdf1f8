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
 * How a machine becomes a member, on both sides. The newcomer says its token's secret, its time, the public half of a key and a signature by the other half; the answer is a certificate
 * and its owner's secret. Stateless.
 */
public final class Joining {
    /** The label of the owner's secret in the answer. */
    public static final String OWNER_SECRET = "OWNER SECRET";

    /** Certificates begin an hour early. */
    private static final Duration CLOCKS_APART = Duration.ofMinutes(30);

    private static final Pattern REQUEST = Pattern.compile("([0-9a-z]+) ([0-9]{1,12})\n(.*)", Pattern.DOTALL);

    private Joining() {}

    /**
     * Joins, and keeps the keys in a folder that has none. If that's cut short it can be done again with the same token.
     *
     * @throws NotAdmitted if that's another grid's tracker, the token is used or over, or the clocks are far apart
     */
    public static Membership join(HostPort tracker, Token token, KeyFolder folder, Clock clock) throws IOException {
        try (var socket = new MemberSocket()) {
            if (!folder.has(KeyFolder.KEY)) {
                folder.write(KeyFolder.KEY, Pem.of(Pem.newKey()));
            }
            KeyPair key = folder.read(KeyFolder.KEY, Pem::key);
            socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), MemberSocket.HANDSHAKE_MILLIS);
            SSLContext context = Tls.context(null, (chain, engine, isServer) -> requireAuthority(chain, token));
            var authority = (X509Certificate)
                    socket.shakeHands(context, MemberSocket.HANDSHAKE_MILLIS).getPeerCertificates()[1];
            String request = token.secret() + " " + clock.instant().getEpochSecond() + "\n" + Pem.of(key.getPublic())
                    + Pem.signature(token.secret(), key.getPrivate());
            Verdict verdict = socket.ask(new Knock(Knock.Purpose.JOIN, 0, request));
            folder.tracker(tracker);
            Membership joined = keep(folder, authority, verdict.text(), clock);
            joined.hear(verdict);
            return joined;
        } catch (GeneralSecurityException e) {
            throw new IOException("no keys came of it: " + e.getMessage(), e);
        }
    }

    /** Keeps an authority's answer beside the key that it's for. */
    public static Membership keep(KeyFolder folder, X509Certificate authority, String answer, Clock clock)
            throws IOException, GeneralSecurityException {
        Files.deleteIfExists(folder.path().resolve(KeyFolder.REVOKED)); // of a grid before
        folder.write(KeyFolder.AUTHORITY, Pem.of(authority));
        folder.write(KeyFolder.OWNER, Pem.bytes(OWNER_SECRET, answer));
        folder.write(KeyFolder.CERTIFICATE, Pem.of(Pem.certificate(answer)));
        return Membership.in(folder, clock);
    }

    /** Any member can show the authority's certificate: only an administrator is told the secret. */
    private static void requireAuthority(X509Certificate[] chain, Token token) throws NotAdmitted {
        if (chain.length != 2
                || !Token.digest(chain[1].getPublicKey().getEncoded()).equals(token.fingerprint())) {
            throw new NotAdmitted("this tracker is of another grid than the token");
        }
        try {
            chain[0].verify(chain[1].getPublicKey());
            if (!Member.of(chain[0]).roles().contains(Role.ADMIN)) {
                throw new NotAdmitted(
                        "the grid's authority isn't here: ask the tracker on the machine that made the token");
            }
        } catch (GeneralSecurityException e) {
            throw new NotAdmitted("this tracker is of another grid than the token");
        }
    }

    /** The tracker's side. */
    static String answer(Knock knock, KeyDesk desk, Instant now) throws IOException {
        Matcher parts = REQUEST.matcher(knock.text());
        if (!parts.matches()) {
            throw new NotAdmitted("that's no request to join");
        }
        Instant theirs = Instant.ofEpochSecond(Long.parseLong(parts.group(2)));
        if (Duration.between(theirs, now).abs().compareTo(CLOCKS_APART) > 0) {
            throw new NotAdmitted("this machine's clock says " + theirs + ", and the tracker's "
                    + now.truncatedTo(ChronoUnit.SECONDS) + ": set them right, and join again with the same token");
        }
        try {
            PublicKey key = Pem.publicKey(parts.group(3));
            Pem.requireSigned(parts.group(1), parts.group(3), key);
            return desk.join(parts.group(1), key);
        } catch (GeneralSecurityException e) {
            throw new NotAdmitted("that's no key of the one who asks");
        }
    }
}
