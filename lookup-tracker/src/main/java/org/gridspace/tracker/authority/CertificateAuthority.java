package org.gridspace.tracker.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.CertificateService;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.JoinProtocol;
import org.gridspace.keys.JoinToken;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.Pem;
import org.gridspace.keys.RevocationList;
import org.gridspace.vocabulary.HostPort;

/**
 * The certificate authority (CA) of a grid, which is stored in the credentials directory of the grid's first member.
 * Several processes may use it at the same time, because each change is made under a file lock in that directory.
 * Thread-safe.
 */
public final class CertificateAuthority implements CertificateService {
    /** The default lifetime of a join token. */
    public static final Duration DEFAULT_TOKEN_LIFETIME = Duration.ofHours(1);

    private static final Logger LOG = System.getLogger(CertificateAuthority.class.getName());
    private static final String KEY = CredentialsDirectory.CA_DIRECTORY + "/authority.key";
    private static final String MEMBERS = CredentialsDirectory.CA_DIRECTORY + "/members/";
    private static final String LOCK = CredentialsDirectory.CA_DIRECTORY + "/lock";
    private static final String MAC = "HmacSHA256";
    private static final int MAX_HOST_NAMES = 4;

    private final MemberCredentials own;
    private final CredentialsDirectory folder;
    private final KeyPair key;
    private final Map<String, Instant> seen = new ConcurrentHashMap<>();
    private volatile RevocationList stored = RevocationList.EMPTY;

    @FunctionalInterface
    private interface Change<T> {
        T make() throws IOException, GeneralSecurityException;
    }

    private CertificateAuthority(MemberCredentials own) throws IOException {
        this.own = own;
        this.folder = own.folder();
        this.key = folder.read(KEY, Pem::key);
    }

    /** Opens the CA in a member's credentials directory. Returns an empty optional if the CA is on another machine. */
    public static Optional<CertificateAuthority> of(MemberCredentials own) throws IOException {
        return own.folder().has(CredentialsDirectory.CA_DIRECTORY)
                ? Optional.of(new CertificateAuthority(own))
                : Optional.empty();
    }

    /** Creates the CA and the first member of a new grid in a directory that has no credentials. */
    public static CertificateAuthority create(CredentialsDirectory folder, Member first, Clock clock)
            throws IOException {
        try {
            KeyPair key = Pem.newKey();
            KeyPair memberKey = Pem.newKey();
            folder.write(CredentialsDirectory.KEY, Pem.of(memberKey));
            folder.write(KEY, Pem.of(key));
            X509Certificate certificate =
                    CertificateGenerator.of(first, memberKey.getPublic(), List.of(), key, clock.instant());
            list(
                    folder,
                    new MemberRecord(
                            first,
                            "",
                            digest(memberKey.getPublic()),
                            certificate.getNotAfter().toInstant()));
            X509Certificate authority = CertificateGenerator.ofAuthority(first.grid(), key, clock.instant());
            return new CertificateAuthority(
                    JoinProtocol.store(folder, authority, Pem.of(certificate) + ownerSecret(key, first), clock));
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "this Java runtime cannot generate the credentials: " + e.getMessage() + "; use a standard JDK", e);
        }
    }

    /** Records the address at which the CA's tracker has started. New members are directed to this address. */
    public void setTracker(TrackerAddress tracker) throws IOException {
        renewOwnCertificateIfDue();
        var now = new HostPort(tracker.host(), tracker.port());
        HostPort before = folder.tracker().orElse(now);
        folder.tracker(now);
        if (!before.equals(now) && !before.host().equals(GridNetwork.LOOPBACK)) {
            String remedy = now.host().equals(GridNetwork.LOOPBACK)
                    ? "it listens on loopback only; restart it with --host ADDRESS"
                    : "it has moved; add `tracker = " + now + "` to the settings of the other nodes";
            LOG.log(Level.WARNING, "members expect the tracker at " + before + ", but " + remedy);
        }
    }

    /**
     * Generates a member's credentials locally, for a machine that receives them as files.
     *
     * @param folder the directory to write to, which must not contain credentials yet
     * @param tracker the address at which that machine reaches the tracker
     */
    public void exportCredentials(Member member, CredentialsDirectory folder, HostPort tracker) throws IOException {
        JoinToken token = issue(member, DEFAULT_TOKEN_LIFETIME);
        try {
            KeyPair key = Pem.newKey();
            folder.write(CredentialsDirectory.KEY, Pem.of(key));
            folder.tracker(tracker);
            JoinProtocol.store(folder, own().authority(), join(token.secret(), key.getPublic()), Clock.systemUTC());
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the certificate authority cannot load the credentials that it has just generated", e);
        }
    }

    /** Returns the credentials of the member on the CA's machine. */
    public MemberCredentials own() {
        return own;
    }

    /**
     * Issues a token with which one machine can join as the given member. An earlier unused token for the same name
     * becomes invalid.
     *
     * @throws NotAdmitted if the name is already in use or has been revoked
     */
    public JoinToken issue(Member member, Duration lifetime) throws IOException {
        return change(() -> {
            String name = member.name();
            if (own.revoked().names().contains(name)) {
                throw new NotAdmitted(name + " is revoked permanently; choose another name");
            } else if (listing(name).filter(MemberRecord::hasJoined).isPresent()) {
                throw new NotAdmitted(name + " is already a member; choose another name, and revoke"
                        + " this member if its credentials are lost");
            }
            JoinToken token = JoinToken.of(key.getPublic());
            list(
                    folder,
                    new MemberRecord(
                            member, digest(token.secret()), "", own.now().plus(lifetime)));
            return token;
        });
    }

    /**
     * Revokes a member permanently.
     *
     * @return false if there is no member with that name
     * @throws NotAdmitted if the member is the one that holds the CA
     */
    public boolean revoke(String name) throws IOException {
        return revoke(name, false);
    }

    /** Revokes a member like {@link #revoke(String)}, optionally even if there is no record of it. */
    public boolean revoke(String name, boolean mayBeUnknown) throws IOException {
        return change(() -> {
            if (name.equals(own.member().name())) {
                throw new NotAdmitted(
                        name
                                + " holds the certificate authority of the grid and cannot be revoked; if its keys were stolen, create a new grid with `gridspace keys init`");
            }
            String owner = listing(name).map(known -> known.member().owner()).orElse(null);
            if (own.revoked().names().contains(name)) {
                return true;
            } else if (owner == null && !mayBeUnknown) {
                return false;
            }
            folder.write(
                    CredentialsDirectory.REVOKED,
                    own.revoked().with(name, owner, key.getPrivate(), own.now()).text());
            own.refresh();
            return true;
        });
    }

    /** Returns the records of all members to which a token was issued, ordered by name. */
    public List<MemberRecord> members() throws IOException {
        List<MemberRecord> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder.path().resolve(MEMBERS))) {
            for (String name :
                    files.map(file -> file.getFileName().toString()).sorted().toList()) {
                if (!name.startsWith(".")) {
                    listing(name).ifPresent(all::add);
                }
            }
        }
        return all;
    }

    @Override
    public String join(String secret, PublicKey memberKey) throws IOException {
        String token = digest(secret);
        Member member = members().stream()
                .filter(each -> each.token().equals(token))
                .findFirst()
                .orElseThrow(CertificateAuthority::unknownToken)
                .member();
        return change(() -> {
            String name = member.name();
            MemberRecord known = listing(name)
                    .filter(each -> each.token().equals(token))
                    .orElseThrow(CertificateAuthority::unknownToken);
            if (own.revoked().names().contains(name)) {
                throw MemberCredentials.revocationOf(member);
            } else if (known.hasJoined() && !known.key().equals(digest(memberKey))) {
                throw new NotAdmitted("this token has already been used by " + name
                        + "; run `gridspace keys issue NAME` to create a token for another machine");
            } else if (!known.hasJoined() && own.now().isAfter(known.until())) {
                throw new NotAdmitted("this token expired at " + known.until() + "; run `gridspace keys issue " + name
                        + " --role " + member.rolesText()
                        + (member.owner().equals(name) ? "" : " --owner " + member.owner()) + "` to create a new one");
            }
            LOG.log(Level.INFO, member + " is joining the grid");
            return certify(known, memberKey, List.of()) + ownerSecret(key, member);
        });
    }

    private static NotAdmitted unknownToken() {
        return new NotAdmitted("this token is unknown: it was mistyped, or a newer token was issued for the same name"
                + "; create a new one with `gridspace keys issue`");
    }

    @Override
    public String renew(Member member, X509Certificate previous, String hostName, InetAddress from) throws IOException {
        // A browser that trusts this authority accepts every name in a certificate, so no member may choose one freely.
        List<HostName> verified = member.isLender()
                ? List.of()
                : hostNames(previous, hostName).stream()
                        .filter(name -> name.resolvesTo(from))
                        .toList();
        return renew(member, previous.getPublicKey(), verified);
    }

    /** Renews the certificate of the CA's own machine, and adds the given DNS name or IP address unless it is empty. */
    public void renewOwnCertificate(String hostName) throws IOException {
        X509Certificate previous = own.certificate();
        own.renewal().adopt(renew(own.member(), previous.getPublicKey(), hostNames(previous, hostName)));
    }

    /** Returns whether a certificate contains the given DNS name or IP address. */
    public static boolean hasHostName(X509Certificate certificate, String hostName) throws IOException {
        return HostName.parse(hostName)
                .filter(hostNames(certificate, "")::contains)
                .isPresent();
    }

    /** Returns the added name, if it is valid, and the most recent names of a certificate. */
    private static List<HostName> hostNames(X509Certificate certificate, String added) throws IOException {
        try {
            return Stream.concat(HostName.parse(added).stream(), HostName.in(certificate).stream())
                    .distinct()
                    .limit(MAX_HOST_NAMES)
                    .toList();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the host names of a certificate: " + e.getMessage(), e);
        }
    }

    private String renew(Member member, PublicKey memberKey, List<HostName> hosts) throws IOException {
        return change(() -> {
            // The member records may have been restored from a backup that was made before the member joined.
            MemberRecord known =
                    listing(member.name()).orElse(new MemberRecord(member, "", digest(memberKey), Instant.EPOCH));
            if (!known.key().equals(digest(memberKey))) {
                throw new NotAdmitted("another machine has already joined under the name " + member.name()
                        + "; issue a token for another name");
            }
            return certify(known, memberKey, hosts);
        });
    }

    private String certify(MemberRecord known, PublicKey memberKey, List<HostName> hosts)
            throws IOException, GeneralSecurityException {
        X509Certificate made = CertificateGenerator.of(known.member(), memberKey, hosts, key, own.now());
        list(
                folder,
                new MemberRecord(
                        known.member(),
                        known.token(),
                        digest(memberKey),
                        made.getNotAfter().toInstant()));
        return Pem.of(made);
    }

    @Override
    public void renewOwnCertificateIfDue() {
        try {
            if (own.now().isAfter(own.renewal().dueTime())) {
                renewOwnCertificate("");
            }
        } catch (IOException e) {
            LOG.log(Level.ERROR, "cannot renew the certificate of this machine: " + e.getMessage() + checkDisk());
        }
    }

    private String checkDisk() {
        return "; check the permissions and the free space of " + folder.path();
    }

    @Override
    public void storeRevocations() {
        if (own.revoked().equals(stored)) {
            return;
        }
        try {
            stored = change(() -> {
                RevocationList all = own.revoked().unified(key.getPrivate(), own.now());
                String file = CredentialsDirectory.REVOKED;
                if (!folder.has(file) || !folder.read(file, all.text()::equals)) {
                    LOG.log(
                            Level.WARNING,
                            "members have reported revocations that this machine lacked; see `gridspace keys list`");
                    folder.write(file, all.text());
                    own.refresh();
                }
                return all;
            });
        } catch (IOException e) {
            LOG.log(Level.ERROR, "cannot store the revocation list: " + e.getMessage() + checkDisk());
        }
    }

    @Override
    public void recordContact(Member member) {
        Instant now = own.now().truncatedTo(ChronoUnit.MINUTES);
        if (now.equals(seen.put(member.name(), now))) {
            return;
        }
        try {
            Files.setLastModifiedTime(folder.path().resolve(MEMBERS + member.name()), FileTime.from(now));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot record when " + member + " was last seen", e);
        }
    }

    /** Returns when a member last contacted the tracker, to the minute, or an empty optional if it has not joined. */
    public Optional<Instant> lastSeen(MemberRecord listing) throws IOException {
        Path file = folder.path().resolve(MEMBERS + listing.member().name());
        return listing.hasJoined()
                ? Optional.of(Files.getLastModifiedTime(file).toInstant().truncatedTo(ChronoUnit.MINUTES))
                : Optional.empty();
    }

    private Optional<MemberRecord> listing(String name) throws IOException {
        String file = MEMBERS + Member.requireName(name);
        return folder.has(file) ? Optional.of(folder.read(file, MemberRecord::parse)) : Optional.empty();
    }

    private static void list(CredentialsDirectory folder, MemberRecord listing) throws IOException {
        folder.write(MEMBERS + listing.member().name(), listing.text());
    }

    /**
     * Applies a change under the file lock. Only one thread of the process may enter, because Java rejects a second
     * lock on the same file.
     */
    private <T> T change(Change<T> change) throws IOException {
        synchronized (CertificateAuthority.class) {
            try (FileChannel lock = FileChannel.open(
                    folder.path().resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                own.refresh();
                return change.make();
            } catch (GeneralSecurityException e) {
                throw new IOException("the certificate authority cannot create a signature: " + e.getMessage(), e);
            }
        }
    }

    private static String ownerSecret(KeyPair authority, Member member) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(MAC);
        mac.init(new SecretKeySpec(authority.getPrivate().getEncoded(), MAC));
        return Pem.block(JoinProtocol.OWNER_SECRET, mac.doFinal(("owner " + member.owner()).getBytes(UTF_8)));
    }

    private static String digest(PublicKey key) {
        return JoinToken.digest(key.getEncoded());
    }

    private static String digest(String secret) {
        return JoinToken.digest(secret.getBytes(UTF_8));
    }
}
