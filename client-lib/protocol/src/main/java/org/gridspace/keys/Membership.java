package org.gridspace.keys;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.gridspace.disk.OwnFile;
import org.jspecify.annotations.Nullable;

/**
 * One member's keys at work: shows its certificate, judges those of others, and follows what changes in its folder. It has no thread: whoever makes a
 * connection lets it look. Thread-safe.
 */
public final class Membership {
    private static final Logger LOG = System.getLogger(Membership.class.getName());

    private final KeyFolder folder;
    private final Clock clock;
    private final KeyPair key;
    private final X509Certificate authority;
    private final Renewal renewal = new Renewal(this);
    private final LastingSockets lasting = new LastingSockets();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Shown shown;
    private volatile Revoked revoked = Revoked.NOBODY;
    private String revokedStamp = ""; // guarded by this

    /** A certificate with a context of its own: a resumed session would show the one before. */
    private record Shown(X509Certificate certificate, Member member, SSLContext context, String stamp) {}

    private Membership(KeyFolder folder, Clock clock) throws IOException {
        folder.requirePrivate();
        this.folder = folder;
        this.clock = clock;
        this.key = folder.read(KeyFolder.KEY, Pem::key);
        this.authority = folder.read(KeyFolder.AUTHORITY, Pem::certificate);
        this.shown = readShown();
        readRevoked();
    }

    /**
     * The member whose keys are in that folder.
     *
     * @throws IOException naming the file that is missing or damaged, or if others may enter the folder
     */
    public static Membership in(KeyFolder folder, Clock clock) throws IOException {
        return new Membership(folder, clock);
    }

    private Shown readShown() throws IOException {
        String stamp = folder.stamp(KeyFolder.CERTIFICATE);
        return folder.read(KeyFolder.CERTIFICATE, text -> {
            X509Certificate certificate = own(text);
            // Who comes is judged after the handshake, so that he can be told why he's refused.
            SSLContext context = Tls.context(
                    keyManager(),
                    (chain, engine, isServer) -> {
                        if (isServer) {
                            signed(chain[0]);
                        }
                    },
                    authority);
            return new Shown(certificate, Member.of(certificate), context, stamp);
        });
    }

    /** Reads a certificate that has to be this grid's, and for this member's key. */
    X509Certificate own(String text) throws GeneralSecurityException {
        X509Certificate certificate = Pem.certificate(text);
        certificate.verify(authority.getPublicKey());
        if (!isOwn(certificate)) {
            throw new GeneralSecurityException("it is for another key than " + KeyFolder.KEY);
        }
        return certificate;
    }

    private boolean isOwn(X509Certificate certificate) {
        return Arrays.equals(
                certificate.getPublicKey().getEncoded(), key.getPublic().getEncoded());
    }

    private synchronized void readRevoked() throws IOException {
        String stamp = folder.stamp(KeyFolder.REVOKED);
        if (!stamp.equals(revokedStamp) && !stamp.isEmpty()) {
            revokedStamp = stamp;
            adopt(folder.read(KeyFolder.REVOKED, text -> Revoked.read(text, authority.getPublicKey())));
        }
    }

    private synchronized boolean adopt(Revoked list) {
        if (list.number() <= revoked.number()) {
            return false;
        }
        revoked = list;
        listeners.forEach(Runnable::run);
        return true;
    }

    /** Takes in what other processes have put into the folder: a renewed certificate, a newer list. */
    public synchronized void refresh() {
        try {
            readRevoked();
            String stamp = folder.stamp(KeyFolder.CERTIFICATE);
            if (!stamp.equals(shown.stamp) && !stamp.isEmpty()) {
                shown = readShown();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the keys stay as they were read", e);
        }
    }

    /** Takes in a list of revoked members that a server has handed on, if it's signed and newer. */
    public synchronized void hear(Verdict verdict) {
        try {
            if (!verdict.revoked().isEmpty() && adopt(Revoked.read(verdict.revoked(), authority.getPublicKey()))) {
                refresh();
                if (revoked.text().equals(verdict.revoked())
                        && !folder.has(KeyFolder.OF_AUTHORITY)
                        && !OwnFile.isLent(folder.path())) {
                    folder.write(KeyFolder.REVOKED, verdict.revoked());
                }
            }
        } catch (GeneralSecurityException | IOException e) {
            LOG.log(Level.WARNING, "a list of revoked members isn't kept: " + e.getMessage());
        }
    }

    /** Runs a listener, which mustn't wait, whenever somebody more is revoked; until the result is run. */
    public Runnable onRevocation(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Who this is. */
    public Member member() {
        return shown.member;
    }

    /** What it shows. */
    public X509Certificate certificate() {
        return shown.certificate;
    }

    /** The certificate of the grid's authority. */
    public X509Certificate authority() {
        return authority;
    }

    /** Where its files are. */
    public KeyFolder folder() {
        return folder;
    }

    /** The newest list that is known here. */
    public Revoked revoked() {
        return revoked;
    }

    /** Gets it new certificates. */
    public Renewal renewal() {
        return renewal;
    }

    /** By this machine's clock. */
    public Instant now() {
        return clock.instant();
    }

    LastingSockets lasting() {
        return lasting;
    }

    PrivateKey privateKey() {
        return key.getPrivate();
    }

    /** Shows the present certificate. */
    public KeyManager keyManager() {
        return new Tls.OwnKey(key.getPrivate(), () -> new X509Certificate[] {certificate(), authority});
    }

    /** For one more connection. Its handshake lets every client through: {@link #admit} has to follow. */
    public SSLContext context() {
        refresh();
        return shown.context;
    }

    /** The same as an engine, for a client of that server or, with null, for a server. */
    public SSLEngine engine(@Nullable InetSocketAddress server) {
        SSLEngine engine = server == null
                ? context().createSSLEngine()
                : context().createSSLEngine(server.getHostString(), server.getPort());
        engine.setUseClientMode(server != null);
        engine.setSSLParameters(Tls.parameters());
        return engine;
    }

    /** What a client says to enter. */
    public Knock knock(String way) {
        return new Knock(Knock.Purpose.ENTER, revoked.number(), way);
    }

    /** What a server answers a member that it lets in. */
    public Verdict welcome(Knock knock, Verdict.Kind kind, String text) {
        Revoked list = revoked;
        return new Verdict(kind, text, list.number() > knock.revoked() ? list.text() : "");
    }

    /** The certificate that the other side has shown, in a resumed session, too. */
    static X509Certificate shownIn(SSLSession session) throws NotAdmitted {
        try {
            return (X509Certificate) session.getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            throw new NotAdmitted("no certificate was shown: " + Keyless.REASON);
        }
    }

    /**
     * The member at the other end.
     *
     * @throws NotAdmitted if it has no certificate, one of another grid, a revoked or an expired one, and says which
     */
    public Member admit(SSLSession session) throws NotAdmitted {
        return admit(shownIn(session));
    }

    /** The same of a certificate. Who has this member's own key is let in whatever became of it: a grid on one machine needs no tracker's leave. */
    public Member admit(X509Certificate certificate) throws NotAdmitted {
        if (isOwn(certificate)) {
            return signed(certificate);
        }
        Member member = unrevoked(certificate);
        Instant now = now().truncatedTo(ChronoUnit.SECONDS);
        Instant begin = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            throw new NotAdmitted("the certificate of " + member.name() + " has expired on " + end + ", and it's " + now
                    + " for " + member().name() + ". It is renewed as soon as the tracker with the authority answers");
        } else if (now.isBefore(begin)) {
            throw new NotAdmitted("the certificate of " + member.name() + " begins on " + begin + ", and it's only "
                    + now + " for " + member().name() + ": set the clocks right");
        }
        return member;
    }

    /** The same for one that is to be a tracker or a host. */
    public Member admitServer(X509Certificate certificate) throws NotAdmitted {
        Member member = admit(certificate);
        if (!member.serves() && !isOwn(certificate)) {
            throw new NotAdmitted(member + " may be neither a tracker nor a host: that needs the role host");
        }
        return member;
    }

    /**
     * Looks at a server after the handshake.
     *
     * @param mustServe whether it has to be a tracker or a host, and not just somebody who is called back
     */
    public Member admitServer(Object place, SSLSession session, boolean mustServe) throws NotAdmitted {
        try {
            return mustServe ? admitServer(shownIn(session)) : admit(session);
        } catch (NotAdmitted e) {
            throw new NotAdmitted(place + ": " + e.getMessage());
        }
    }

    /** The member at the other end of a connection whose handshake has let it in: the end of its certificate doesn't end that. */
    public Member stillAdmitted(SSLSession session) throws NotAdmitted {
        X509Certificate certificate = shownIn(session);
        return isOwn(certificate) ? member() : unrevoked(certificate);
    }

    /** A member of this grid that isn't revoked, whether or not its certificate has expired. */
    Member unrevoked(X509Certificate certificate) throws NotAdmitted {
        Member member = signed(certificate);
        if (revoked.names().contains(member.name())) {
            throw revocationOf(member);
        }
        return member;
    }

    /** Whether a member that was let in has to go. */
    public boolean isRevoked(Member other) {
        return revoked.names().contains(other.name()) && !other.name().equals(member().name());
    }

    /** What a revoked member is told. */
    public static NotAdmitted revocationOf(Member member) {
        return new NotAdmitted(
                member.name() + " is revoked: to join " + member.grid()
                        + " again, move its folder of keys away and get a token for another name",
                true);
    }

    private Member signed(X509Certificate certificate) throws NotAdmitted {
        try {
            certificate.verify(authority.getPublicKey());
            return Member.of(certificate);
        } catch (GeneralSecurityException e) {
            throw new NotAdmitted("the certificate is of another grid: the authority of " + member().grid()
                    + " hasn't made it for a member");
        }
    }
}
