package org.gridspace.keys;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.gridspace.disk.PrivateFiles;
import org.jspecify.annotations.Nullable;

/**
 * The loaded credentials of one member. Presents the member's certificate, verifies the certificates of peers and picks
 * up changes in the credentials directory. It has no thread of its own: the directory is checked whenever a connection
 * is opened. Thread-safe.
 */
public final class MemberCredentials {
    private static final Logger LOG = System.getLogger(MemberCredentials.class.getName());

    private final CredentialsDirectory folder;
    private final Clock clock;
    private final KeyPair key;
    private final X509Certificate authority;
    private final CertificateRenewer renewal = new CertificateRenewer(this);
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile CurrentCertificate current;
    private volatile RevocationList revoked = RevocationList.EMPTY;
    private String revokedStamp = ""; // guarded by this

    /**
     * A certificate with its own TLS context. With a shared context, a resumed session would present the previous
     * certificate.
     */
    private record CurrentCertificate(X509Certificate certificate, Member member, SSLContext context, String stamp) {}

    private MemberCredentials(CredentialsDirectory folder, Clock clock) throws IOException {
        folder.requirePrivate();
        this.folder = folder;
        this.clock = clock;
        this.key = folder.read(CredentialsDirectory.KEY, Pem::key);
        this.authority = folder.read(CredentialsDirectory.AUTHORITY, Pem::certificate);
        this.current = readCertificate();
        readRevoked();
    }

    /**
     * Loads the credentials from a directory.
     *
     * @throws IOException if a file is missing or corrupt, in which case the message names it, or if other users can
     *     access the directory
     */
    public static MemberCredentials in(CredentialsDirectory folder, Clock clock) throws IOException {
        return new MemberCredentials(folder, clock);
    }

    private CurrentCertificate readCertificate() throws IOException {
        String stamp = folder.stamp(CredentialsDirectory.CERTIFICATE);
        return folder.read(CredentialsDirectory.CERTIFICATE, text -> {
            X509Certificate certificate = parseOwnCertificate(text);
            // Clients are verified after the handshake, so that they can be told why they are rejected.
            SSLContext context = Tls.context(
                    keyManager(),
                    (chain, engine, isServer) -> {
                        if (isServer) {
                            requireSignedByCa(chain[0]);
                        }
                    },
                    authority);
            return new CurrentCertificate(certificate, Member.of(certificate), context, stamp);
        });
    }

    /** Parses a certificate and checks that it was issued by this grid's CA for this member's key. */
    X509Certificate parseOwnCertificate(String text) throws GeneralSecurityException {
        X509Certificate certificate = Pem.certificate(text);
        certificate.verify(authority.getPublicKey());
        if (!isOwn(certificate)) {
            throw new GeneralSecurityException("the certificate does not match the key in " + CredentialsDirectory.KEY);
        }
        return certificate;
    }

    private boolean isOwn(X509Certificate certificate) {
        return Arrays.equals(
                certificate.getPublicKey().getEncoded(), key.getPublic().getEncoded());
    }

    private synchronized void readRevoked() throws IOException {
        String stamp = folder.stamp(CredentialsDirectory.REVOKED);
        if (!stamp.equals(revokedStamp) && !stamp.isEmpty()) {
            revokedStamp = stamp;
            folder.read(CredentialsDirectory.REVOKED, this::adopt);
        }
    }

    private synchronized boolean adopt(String text) throws GeneralSecurityException {
        PublicKey signer = authority.getPublicKey();
        RevocationList merged = revoked.mergedWith(RevocationList.read(text, signer), signer);
        if (merged.equals(revoked)) {
            return false;
        }
        revoked = merged;
        listeners.forEach(Runnable::run);
        return true;
    }

    /** Loads a renewed certificate or a newer revocation list that another process has written to the directory. */
    public synchronized void refresh() {
        try {
            readRevoked();
            String stamp = folder.stamp(CredentialsDirectory.CERTIFICATE);
            if (!stamp.equals(current.stamp) && !stamp.isEmpty()) {
                current = readCertificate();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot reload the credentials; keeping those already loaded", e);
        }
    }

    /** Adopts the revocation list in a server's response, if there is one. */
    public void updateRevocationList(AuthResponse authResponse) {
        updateRevocationList(authResponse.revoked());
    }

    /** Adds the names of a revocation list if it is correctly signed. Does nothing if the text is empty. */
    public synchronized void updateRevocationList(String text) {
        try {
            if (!text.isEmpty() && adopt(text)) {
                refresh();
                // An authority stores its list itself, under its lock.
                if (!folder.has(CredentialsDirectory.CA_DIRECTORY)
                        && !PrivateFiles.isSharedByAnotherUser(folder.path())) {
                    folder.write(CredentialsDirectory.REVOKED, revoked.text());
                }
            }
        } catch (GeneralSecurityException | IOException e) {
            LOG.log(Level.WARNING, "cannot verify or store the received revocation list: " + e.getMessage());
        }
    }

    /**
     * Registers a listener that runs whenever a newer revocation list is adopted. The listener must not block.
     *
     * @return an action that removes the listener
     */
    public Runnable onRevocation(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Returns 32 secret bytes that depend on the purpose and that only this member can compute. */
    public byte[] deriveSecret(String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(privateKey().getEncoded(), "HmacSHA256"));
            return mac.doFinal(("gridspace derives " + purpose).getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "HmacSHA256 is not available, although every Java platform must support it", e);
        }
    }

    /** Returns the identity of this member. */
    public Member member() {
        return current.member;
    }

    /** Returns this member's current certificate. */
    public X509Certificate certificate() {
        return current.certificate;
    }

    /** Returns the certificate of the grid's certificate authority (CA). */
    public X509Certificate authority() {
        return authority;
    }

    /** Returns the directory that stores these credentials. */
    public CredentialsDirectory folder() {
        return folder;
    }

    /** Returns the newest known revocation list. */
    public RevocationList revoked() {
        return revoked;
    }

    /** Returns the object that renews this member's certificate. */
    public CertificateRenewer renewal() {
        return renewal;
    }

    /** Returns the current time by this machine's clock. */
    public Instant now() {
        return clock.instant();
    }

    PrivateKey privateKey() {
        return key.getPrivate();
    }

    /** Returns a key manager that always presents the current certificate. */
    public KeyManager keyManager() {
        return new Tls.MemberKeyManager(key.getPrivate(), () -> new X509Certificate[] {certificate(), authority});
    }

    /**
     * Returns the TLS context for a new connection. Its handshake accepts every client, so a server must call
     * {@link #admit} afterwards.
     */
    public SSLContext context() {
        refresh();
        return current.context;
    }

    /**
     * Creates a TLS engine from {@link #context}: in client mode for the given server, or in server mode if it is null.
     */
    public SSLEngine engine(@Nullable InetSocketAddress server) {
        SSLEngine engine = server == null
                ? context().createSSLEngine()
                : context().createSSLEngine(server.getHostString(), server.getPort());
        engine.setUseClientMode(server != null);
        engine.setSSLParameters(Tls.parameters());
        return engine;
    }

    /** Creates the request with which a client asks to use a service. */
    public AuthRequest authRequest(String localRoute) {
        return new AuthRequest(AuthRequest.Purpose.ENTER, revoked.number(), localRoute);
    }

    /** Creates the response for an accepted member, including the revocation list if the client's is older. */
    public AuthResponse authResponse(AuthRequest authRequest, AuthResponse.Kind kind, String text) {
        RevocationList list = revoked;
        return new AuthResponse(kind, text, list.number() > authRequest.revoked() ? list.text() : "");
    }

    /** Returns the certificate that the peer presented. Also works for a resumed session. */
    static X509Certificate peerCertificate(SSLSession session) throws NotAdmitted {
        try {
            return (X509Certificate) session.getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            throw new NotAdmitted("no certificate was presented: " + PlaintextRejection.REASON);
        }
    }

    /**
     * Verifies the peer of a TLS session and returns its identity.
     *
     * @throws NotAdmitted if the peer's certificate is missing, revoked, expired or from another grid; the message says
     *     which
     */
    public Member admit(SSLSession session) throws NotAdmitted {
        return admit(peerCertificate(session));
    }

    /**
     * Verifies a certificate and returns the member that it names. A peer with this member's own key is accepted even
     * if it is expired or revoked, so that a grid on a single machine does not depend on a tracker.
     */
    public Member admit(X509Certificate certificate) throws NotAdmitted {
        if (isOwn(certificate)) {
            return requireSignedByCa(certificate);
        }
        Member member = requireUnrevoked(certificate);
        Instant now = now().truncatedTo(ChronoUnit.SECONDS);
        Instant begin = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            throw new NotAdmitted("the certificate of " + member.name() + " has expired: it was valid until " + end
                    + ", and the clock of " + member().name() + " shows " + now
                    + ". It will be renewed as soon as the tracker with the certificate authority is reachable");
        } else if (now.isBefore(begin)) {
            throw new NotAdmitted("the certificate of " + member.name() + " is not valid until " + begin
                    + ", but the clock of " + member().name() + " shows " + now + ": correct the clocks");
        }
        return member;
    }

    /** Verifies a certificate and checks that its member may act as a tracker or a host. */
    public Member admitServer(X509Certificate certificate) throws NotAdmitted {
        Member member = admit(certificate);
        if (!member.serves() && !isOwn(certificate)) {
            throw new NotAdmitted(member + " cannot act as a tracker or a host: this requires the host role");
        }
        return member;
    }

    /**
     * Verifies a server after the TLS handshake.
     *
     * @param mustServe whether the server must be a tracker or a host, rather than any member that receives callbacks
     */
    public Member admitServer(Object address, SSLSession session, boolean mustServe) throws NotAdmitted {
        try {
            return mustServe ? admitServer(peerCertificate(session)) : admit(session);
        } catch (NotAdmitted e) {
            throw new NotAdmitted(address + ": " + e.getMessage());
        }
    }

    /**
     * Checks that the peer of an already authenticated connection has not been revoked, and returns it. Certificate
     * expiry does not affect existing connections.
     */
    public Member stillAdmitted(SSLSession session) throws NotAdmitted {
        X509Certificate certificate = peerCertificate(session);
        return isOwn(certificate) ? member() : requireUnrevoked(certificate);
    }

    /** Returns the member that a certificate names if it belongs to this grid and is not revoked. Ignores expiry. */
    Member requireUnrevoked(X509Certificate certificate) throws NotAdmitted {
        Member member = requireSignedByCa(certificate);
        if (revoked.names().contains(member.name())) {
            throw revocationOf(member);
        }
        return member;
    }

    /**
     * Returns whether another member has been revoked and must be disconnected. Always false for this member itself.
     */
    public boolean isRevoked(Member other) {
        return revoked.names().contains(other.name()) && !other.name().equals(member().name());
    }

    /** Creates the exception that rejects a revoked member. */
    public static NotAdmitted revocationOf(Member member) {
        return new NotAdmitted(
                member.name() + " is revoked: to join " + member.grid()
                        + " again, move its credentials directory elsewhere and get a token for a different name",
                true);
    }

    private Member requireSignedByCa(X509Certificate certificate) throws NotAdmitted {
        try {
            certificate.verify(authority.getPublicKey());
            return Member.of(certificate);
        } catch (GeneralSecurityException e) {
            throw new NotAdmitted("the certificate belongs to a different grid: it is not a member"
                    + " certificate issued by the certificate authority of " + member().grid()
                    + "; check the address, or join that grid with `gridspace join`");
        }
    }
}
