package org.gridspace.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.gridspace.disk.Os;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.vocabulary.HostPort;

/**
 * The directory that stores a member's credentials and that only its owner may access. Files are replaced atomically.
 * Immutable.
 *
 * @param path the location of the directory, which may not exist yet
 */
public record CredentialsDirectory(Path path) {
    /** File with the member's private key, which never leaves the machine. */
    public static final String KEY = "member.key";
    /**
     * File with the member's certificate. It is written last, so its presence means that the credentials are complete.
     */
    public static final String CERTIFICATE = "member.pem";
    /** File with the certificate of the grid's certificate authority (CA). */
    public static final String AUTHORITY = "authority.pem";
    /** File with the newest {@link RevocationList} received so far. */
    public static final String REVOKED = "revoked";
    /** File with the secret that all members of one owner share. */
    public static final String OWNER = "owner";

    /** Subdirectory that exists only on the machine that has the CA. */
    public static final String CA_DIRECTORY = "authority";

    private static final String TRACKER = "tracker";
    private static final String RESTORE =
            "; restore the file from a copy or, except on the first machine, move the directory elsewhere and join again";

    /** Parses the content of a file. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Parses the text of the file. */
        T read(String text) throws GeneralSecurityException;
    }

    /** Returns whether the directory contains a member's credentials. */
    public boolean hasCredentials() {
        return has(CERTIFICATE);
    }

    /** Returns whether the named file exists. */
    public boolean has(String name) {
        return Files.exists(path.resolve(name));
    }

    /**
     * Reads and parses a file.
     *
     * @throws FileSystemException if the file is missing or corrupt; the exception names the file
     */
    public <T> T read(String name, Reader<T> reader) throws IOException {
        Path file = path.resolve(name);
        try {
            return reader.read(new String(Files.readAllBytes(file), UTF_8));
        } catch (NoSuchFileException e) {
            throw new FileSystemException(file.toString(), null, "the file is missing" + RESTORE);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new FileSystemException(file.toString(), null, e.getMessage() + RESTORE);
        }
    }

    /** Replaces a file with the given text, creating parent directories if necessary. */
    public void write(String name, String text) throws IOException {
        write(name, text.getBytes(UTF_8));
    }

    /** Replaces a file with the given bytes, creating parent directories if necessary. */
    public void write(String name, byte[] bytes) throws IOException {
        if (PrivateFiles.isSharedByAnotherUser(path)) {
            throw new FileSystemException(
                    path.toString(),
                    null,
                    "only the user that runs the node can change these credentials; run the command as that user, or as root");
        }
        Files.createDirectories(path, Os.mode(path, "rwx------"));
        requirePrivate();
        PrivateFiles.replace(path.resolve(name), bytes);
    }

    /** Returns a value that changes whenever the file is replaced; empty if the file does not exist. */
    String stamp(String name) throws IOException {
        try {
            BasicFileAttributes now = Files.readAttributes(path.resolve(name), BasicFileAttributes.class);
            return now.fileKey() + " " + now.lastModifiedTime() + " " + now.size();
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /** Returns the stored address of the tracker that has the CA. */
    public Optional<HostPort> tracker() throws IOException {
        return has(TRACKER) ? Optional.of(read(TRACKER, text -> HostPort.parse(text.strip()))) : Optional.empty();
    }

    /** Stores the address of the tracker that has the CA. */
    public void tracker(HostPort address) throws IOException {
        write(TRACKER, address + "\n");
    }

    /** Throws if other users can access the directory. Group access is allowed if the directory is marked as shared. */
    void requirePrivate() throws IOException {
        if (!Os.hasAtMostPermissions(path, PrivateFiles.isShared(path) ? "rwxrwx---" : "rwx------")) {
            throw new FileSystemException(
                    path.toString(),
                    null,
                    "other users can read the credentials in this directory: run chmod 700 " + path);
        }
    }
}
