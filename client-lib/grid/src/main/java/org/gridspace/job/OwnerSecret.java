package org.gridspace.job;

import static org.gridspace.job.SymmetricKey.part;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.annotation.Internal;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.Os;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ProcessCredentials;
import org.jspecify.annotations.Nullable;

/**
 * A per-user secret with which a worker recognizes the jobs of its own user. It consists of 32 random bytes in
 * {@code ~/.gridspace/local}, readable only by that user.
 *
 * <p>The secret never crosses a network. Entries carry only HMAC-SHA256 codes that cover everything that determines
 * what is run, so a code seen in the space cannot be reused for another task or job. Immutable and thread-safe.
 */
@Internal
public final class OwnerSecret {
    private static final int BYTES = 32;
    private static final int READ_ATTEMPTS = 100;
    private static final long READ_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final SymmetricKey key;
    private final String owner;

    private OwnerSecret(byte[] secret) {
        key = new SymmetricKey(secret);
        owner = key.name("owner");
    }

    /**
     * Returns the path of an identity's secret. In a grid with credentials, this is the secret that the certificate
     * authority issues to all members of an owner.
     */
    public static Path file(Identity identity) {
        MemberCredentials keys = identity.credentials();
        return keys == null ? localFile() : keys.folder().path().resolve(CredentialsDirectory.OWNER);
    }

    /** Returns the folder for the records that the user of the given secret file leaves to later processes. */
    public static Path stateFolder(Path secret) {
        Path beside = secret.resolveSibling("");
        return PrivateFiles.isSharedByAnotherUser(beside) ? UserFolder.gridspaceDirectory() : beside;
    }

    /** Returns the path of the secret that belongs to the default credentials of the process. */
    public static Path defaultFile() {
        return file(ProcessCredentials.identity());
    }

    /**
     * Returns the path of the secret in a grid without credentials: the file {@code local} in the folder set by
     * {@code -Dgridspace.home}, by default {@code ~/.gridspace}.
     */
    public static Path localFile() {
        return UserFolder.gridspaceDirectory().resolve("local");
    }

    /**
     * Loads the secret from a file, creating the file first if it does not exist.
     *
     * @throws IOException if the file cannot be read or created, or if users other than its owner can read it
     */
    public static OwnerSecret load(Path file) throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                return new OwnerSecret(read(file));
            } catch (NoSuchFileException e) {
                if (attempt == 2) {
                    throw e;
                }
                create(file);
            }
        }
    }

    /**
     * Returns the secret for a grid that belongs to this program. If the identity's file cannot be read or created, for
     * example in a read-only container, the result is a new secret that exists only in memory.
     */
    public static OwnerSecret loadOrGenerate(Identity identity) {
        try {
            return load(file(identity));
        } catch (IOException e) {
            System.getLogger(OwnerSecret.class.getName())
                    .log(System.Logger.Level.DEBUG, "Cannot load the owner secret; using a temporary one", e);
            return new OwnerSecret(randomBytes());
        }
    }

    /** Returns a new ID for the space of launched workers. Its second half authenticates its first. */
    public UUID newLaunchId() {
        return launchId(new SecureRandom().nextLong());
    }

    private UUID launchId(long nonce) {
        return new UUID(
                nonce, ByteBuffer.wrap(key.mac("launch id", part(nonce))).getLong());
    }

    /**
     * Returns the secret of the workers of a space, if its ID comes from {@link #newLaunchId}. All programs of this user can derive
     * that secret, and it is worthless for any other grid.
     */
    public Optional<OwnerSecret> forLaunch(UUID space) {
        return space.equals(launchId(space.getMostSignificantBits()))
                ? Optional.of(new OwnerSecret(key.mac("launch", id(space))))
                : Optional.empty();
    }

    /** Returns the secret that {@link #encode} has encoded. */
    public static OwnerSecret decode(String text) {
        return new OwnerSecret(HexFormat.of().parseHex(text));
    }

    /** Returns the secret itself as text, to be passed to a child process through a pipe. */
    public String encode() {
        return HexFormat.of().formatHex(key.bytes());
    }

    private static byte[] randomBytes() {
        byte[] secret = new byte[BYTES];
        new SecureRandom().nextBytes(secret);
        return secret;
    }

    private static byte[] read(Path file) throws IOException {
        if (!Os.hasAtMostPermissions(file, PrivateFiles.mode(file), LinkOption.NOFOLLOW_LINKS)) {
            throw new FileSystemException(file.toString(), null, "the file is readable by users other than its owner");
        }
        byte[] secret = Files.readAllBytes(file);
        // On a file system without hard links, the file is briefly empty while another process creates it.
        for (int attempt = 1; secret.length == 0 && attempt < READ_ATTEMPTS; attempt++) {
            LockSupport.parkNanos(READ_PAUSE_NANOS);
            secret = Files.readAllBytes(file);
        }
        if (secret.length != BYTES) {
            throw new FileSystemException(
                    file.toString(), null, "not a valid secret: the file must have exactly " + BYTES + " bytes");
        }
        return secret;
    }

    /** Creates the file atomically. If several processes race, all use the file of the first. */
    private static void create(Path file) throws IOException {
        Path folder = file.toAbsolutePath().resolveSibling(".").normalize();

        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder, Os.mode(folder, "rwx------"));
        }
        Path fresh = folder.resolve(".local-" + UUID.randomUUID());
        Files.createFile(fresh, Os.mode(folder, "rw-------"));
        try {
            Files.write(fresh, randomBytes());
            AtomicFiles.moveIfAbsent(fresh, file);
        } catch (FileAlreadyExistsException e) {
            // another process created it first
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /**
     * Returns a public identifier for the holder of this secret: 32 hexadecimal digits that reveal nothing about the
     * secret.
     */
    public String owner() {
        return owner;
    }

    /** Returns the authentication code of a credit entry, which covers the creditor, the amount and the time. */
    public byte[] proof(ThanksEntry thanks) {
        return key.mac("thanks", part(thanks.giver), part(thanks.millis + " " + thanks.atMillis));
    }

    /**
     * Encrypts data so that only the holder of this secret can read it. The same input always gives the same output.
     */
    public byte[] seal(byte[] open) {
        return key.seal(open);
    }

    /**
     * Decrypts data that was encrypted with {@link #seal}.
     *
     * @throws IllegalArgumentException if the data was not encrypted with this secret or has been modified
     */
    public byte[] open(byte[] sealed) {
        return key.open(sealed);
    }

    /** Returns the key from which the keys of this user's jobs are derived in an unsecured grid. */
    SymmetricKey key() {
        return key;
    }

    private static byte[] id(@Nullable UUID id) {
        return part(String.valueOf(id));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OwnerSecret that && key.equals(that.key);
    }

    @Override
    public int hashCode() {
        return owner.hashCode();
    }

    /** Returns a description that contains the owner identifier but not the secret. */
    @Override
    public String toString() {
        return "OwnerSecret[" + owner + "]";
    }
}
