package org.gridspace.keys;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Clock;
import java.util.Objects;
import org.gridspace.failure.PolicyDenied;
import org.jspecify.annotations.Nullable;

/**
 * The party that opens or accepts connections: a member of a secured grid, or {@link #ANONYMOUS}. Every client and
 * service is given its identity, so one process can act as several members. Two identities are equal if they have the
 * same key in the same directory, and both or neither are private. Immutable.
 */
public final class Identity {
    /**
     * The identity in a grid without credentials. Its connections are not encrypted, and on the loopback interface its
     * servers admit only the {@link LocalUsers}.
     */
    public static final Identity ANONYMOUS = new Identity(null, false, false);

    /** The identity on a network that is declared insecure. It equals {@link #ANONYMOUS}, but its servers admit anyone. */
    public static final Identity INSECURE = new Identity(null, false, true);

    private final @Nullable MemberCredentials credentials;
    private final @Nullable Key key;
    private final boolean isPrivate;
    private final boolean admitsAllUsers;
    private final int hash;

    private record Key(Path directory, PublicKey memberKey, PublicKey authorityKey) {}

    private Identity(@Nullable MemberCredentials credentials, boolean isPrivate, boolean admitsAllUsers) {
        this.isPrivate = isPrivate;
        this.admitsAllUsers = admitsAllUsers;
        this.credentials = credentials;
        this.key = credentials == null
                ? null
                : new Key(
                        credentials.folder().path().toAbsolutePath().normalize(),
                        credentials.certificate().getPublicKey(),
                        credentials.authority().getPublicKey());
        this.hash = Objects.hashCode(key);
    }

    /** Returns the identity of the member that has the given credentials. */
    public static Identity of(MemberCredentials credentials) {
        return new Identity(Objects.requireNonNull(credentials), false, true);
    }

    /**
     * Loads a member's credentials from a directory. The result is never {@link #ANONYMOUS}.
     *
     * @throws PolicyDenied if the directory has no usable credentials
     */
    public static Identity load(Path directory) {
        var folder = new CredentialsDirectory(directory.toAbsolutePath());
        if (!folder.hasCredentials()) {
            throw new PolicyDenied(folder.path() + " contains no credentials; get them with `gridspace join` or"
                    + " `gridspace keys issue`");
        }
        try {
            return of(MemberCredentials.in(folder, Clock.systemUTC()));
        } catch (IOException e) {
            throw new PolicyDenied("cannot use the credentials in " + folder.path() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the member's credentials, or null if this identity is {@link #ANONYMOUS}. */
    public @Nullable MemberCredentials credentials() {
        return credentials;
    }

    /** Returns whether this identity has credentials. */
    public boolean isMember() {
        return credentials != null;
    }

    /** Returns this identity for servers that admit only the Unix user of this process, whatever credentials others have. */
    public Identity asPrivate() {
        return new Identity(credentials, true, false);
    }

    /** Returns whether servers with this identity admit only the Unix user of this process. */
    public boolean isPrivate() {
        return isPrivate;
    }

    /**
     * Returns whether a server must close a connection that it has accepted, without reading from it. That is so if
     * the client is not known to be a user whom this identity admits, on a system that knows who owns a socket.
     */
    public boolean excludes(@Nullable SocketAddress local, @Nullable SocketAddress remote) {
        return checksUsersAt(local)
                && SocketOwners.ofClient(local, remote)
                        .map(user -> isPrivate ? !SocketOwners.isThisUser(user) : !LocalUsers.includes(user))
                        .orElseGet(SocketOwners::areKnown);
    }

    /** Returns whether the Unix user of a client matters to a server at the given address. */
    public boolean checksUsersAt(@Nullable SocketAddress local) {
        boolean isOnNetwork = local instanceof InetSocketAddress address
                && !address.getAddress().isLoopbackAddress();
        return isPrivate || !admitsAllUsers && !isOnNetwork;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof Identity that && Objects.equals(key, that.key) && isPrivate == that.isPrivate;
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return credentials == null ? "anonymous" : credentials.member().toString();
    }
}
