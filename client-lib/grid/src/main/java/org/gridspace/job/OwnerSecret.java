package org.gridspace.job;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFile;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.jspecify.annotations.Nullable;

/**
 * The secret of a user by which a worker knows its own user's jobs: 32 random bytes in {@code ~/.gridspace/local}, readable
 * by that user alone. It never leaves the process; entries carry only HMAC-SHA256 codes made with it, over everything
 * that decides what is run: a code seen in the space is of no use for another task, nor for another job.
 *
 * <p>Immutable, thread-safe.
 */
public final class OwnerSecret {
    private static final int BYTES = 32;
    private static final String MAC = "HmacSHA256";
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    private final SecretKeySpec key;
    private final String owner;

    /** With the key in it: finding the algorithm takes longer than a short code does. */
    private final ThreadLocal<Mac> macs = ThreadLocal.withInitial(this::newMac);

    private OwnerSecret(byte[] secret) {
        key = new SecretKeySpec(secret, MAC);
        owner = HexFormat.of().formatHex(mac("owner", new byte[0]), 0, 16);
    }

    /** Where the user's secret is: with keys, the one that the authority gives to all members of an owner. */
    public static Path defaultFile() {
        Membership keys = Keys.ofProcess();
        return keys == null ? localFile() : keys.folder().path().resolve(KeyFolder.OWNER);
    }

    /** Where it is without keys: {@code local} in the folder {@code -Dgridspace.home}, by default {@code ~/.gridspace}. */
    public static Path localFile() {
        return UserFolder.own().resolve("local");
    }

    /**
     * Reads the secret, after making one if there is none.
     *
     * @throws IOException if it can be neither read nor made, or if others than its owner could read it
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

    private static byte[] read(Path file) throws IOException {
        if (!Os.isWithin(file, OwnFile.mode(file), LinkOption.NOFOLLOW_LINKS)) {
            throw new FileSystemException(file.toString(), null, "others than its owner may read this secret");
        }
        byte[] secret = Files.readAllBytes(file);
        if (secret.length != BYTES) {
            throw new FileSystemException(file.toString(), null, "not a secret of " + BYTES + " bytes");
        }
        return secret;
    }

    /** Makes the file complete or not at all: whoever comes second uses the first one's. */
    private static void create(Path file) throws IOException {
        Path folder = file.toAbsolutePath().resolveSibling(".").normalize();

        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder, Os.mode(folder, "rwx------"));
        }
        byte[] secret = new byte[BYTES];
        new SecureRandom().nextBytes(secret);
        Path fresh = folder.resolve(".local-" + UUID.randomUUID());
        Files.createFile(fresh, Os.mode(folder, "rw-------"));
        try {
            Files.write(fresh, secret);
            Files.createLink(file, fresh);
        } catch (FileAlreadyExistsException e) {
            // another process was first
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /** A public name for the holder of this secret, which says nothing about it: 32 hexadecimal digits. */
    public String owner() {
        return owner;
    }

    /** The code over a job: its id, its owner and its demands. */
    public byte[] proof(JobEntry job) {
        return mac("job", id(job.job), text(job.owner), text(job.sandbox));
    }

    /** The code over a task: its job, its number or its descent, its demands, the hash of its code and its bytes. */
    public byte[] proof(TaskEntry task) {
        return mac(
                "task",
                id(task.job),
                text(task.number + " " + task.subtask + " " + task.parent + " " + task.root + " " + task.depth),
                text(task.owner),
                text(task.sandbox),
                text(task.code),
                bytes(task.task));
    }

    /** The code over thanks: to whom, for how much, and when. */
    public byte[] proof(ThanksEntry thanks) {
        return mac("thanks", text(thanks.giver), text(thanks.millis + " " + thanks.atMillis));
    }

    /** The code over a result: whose it is, how the task ended, and that value. */
    byte[] proof(ResultEntry result, byte[] value) {
        return mac("result", id(result.job), text(String.valueOf(result.number)), text(result.kind), value);
    }

    /** Makes something unreadable to all but the holder of this secret; the same bytes each time. */
    public byte[] seal(byte[] open) {
        byte[] nonce = Arrays.copyOf(mac("nonce", open), NONCE);
        byte[] sealed = cipher(Cipher.ENCRYPT_MODE, nonce, open, 0);
        return ByteBuffer.allocate(NONCE + sealed.length).put(nonce).put(sealed).array();
    }

    /**
     * What was {@linkplain #seal sealed}.
     *
     * @throws IllegalArgumentException if this secret's holder didn't do that
     */
    public byte[] open(byte[] sealed) {
        if (sealed.length < NONCE) {
            throw new IllegalArgumentException("nothing sealed");
        }
        return cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(sealed, NONCE), sealed, NONCE);
    }

    private byte[] cipher(int mode, byte[] nonce, byte[] bytes, int from) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode, new SecretKeySpec(mac("seal", new byte[0]), "AES"), new GCMParameterSpec(TAG_BITS, nonce));
            return cipher.doFinal(bytes, from, bytes.length - from);
        } catch (AEADBadTagException e) {
            throw new IllegalArgumentException("it was sealed by somebody else, or has changed", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES", e);
        }
    }

    /** Whether the holder of this secret wrote that job. */
    public boolean isProvenBy(JobEntry job) {
        return job.proof != null && MessageDigest.isEqual(job.proof, proof(job));
    }

    /** Whether the holder of this secret wrote that task, exactly so. */
    public boolean isProvenBy(TaskEntry task) {
        return task.proof != null && MessageDigest.isEqual(task.proof, proof(task));
    }

    private byte[] mac(String purpose, byte[]... parts) {
        Mac mac = macs.get();
        mac.reset(); // whatever became of the last use
        mac.update(("gridspace " + purpose).getBytes(StandardCharsets.US_ASCII));
        var length = ByteBuffer.allocate(Integer.BYTES);
        for (byte[] part : parts) {
            mac.update(length.putInt(0, part.length).array()); // no part runs into the next
            mac.update(part);
        }
        return mac.doFinal();
    }

    private Mac newMac() {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + MAC, e);
        }
    }

    private static byte[] id(@Nullable UUID id) {
        return text(String.valueOf(id));
    }

    private static byte[] text(@Nullable String text) {
        return text == null ? new byte[0] : text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] bytes(byte @Nullable [] bytes) {
        return bytes == null ? new byte[0] : bytes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OwnerSecret that && Arrays.equals(key.getEncoded(), that.key.getEncoded());
    }

    @Override
    public int hashCode() {
        return owner.hashCode();
    }

    /** Names the owner, not the secret. */
    @Override
    public String toString() {
        return "OwnerSecret[" + owner + "]";
    }
}
