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
import org.gridspace.disk.OwnFile;
import org.gridspace.vocabulary.HostPort;

/**
 * A member's files, in a folder that only its user may enter. Each is replaced as a whole. Immutable.
 *
 * @param path where it is, or will be
 */
public record KeyFolder(Path path) {
    /** The member's own key, which never leaves the machine. */
    public static final String KEY = "member.key";
    /** The member's certificate. It is written last: the folder has keys if this is there. */
    public static final String CERTIFICATE = "member.pem";
    /** The authority's certificate. */
    public static final String AUTHORITY = "authority.pem";
    /** The newest {@link Revoked} that was heard of. */
    public static final String REVOKED = "revoked";
    /** The secret that all members of one owner have. */
    public static final String OWNER = "owner";

    /** The folder that only the machine with the authority has. */
    public static final String OF_AUTHORITY = "authority";

    private static final String TRACKER = "tracker";

    /** Reads what a file holds. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Of the file's text. */
        T read(String text) throws GeneralSecurityException;
    }

    /** Whether a member's keys are there. */
    public boolean hasKeys() {
        return has(CERTIFICATE);
    }

    /** Whether a file is there. */
    public boolean has(String name) {
        return Files.exists(path.resolve(name));
    }

    /**
     * What a file holds.
     *
     * @throws FileSystemException that names it, if it's missing or damaged
     */
    public <T> T read(String name, Reader<T> reader) throws IOException {
        Path file = path.resolve(name);
        try {
            return reader.read(new String(Files.readAllBytes(file), UTF_8));
        } catch (NoSuchFileException e) {
            throw new FileSystemException(file.toString(), null, "it is missing");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new FileSystemException(file.toString(), null, String.valueOf(e.getMessage()));
        }
    }

    /** Replaces a file, and makes the folders above it. */
    public void write(String name, String text) throws IOException {
        write(name, text.getBytes(UTF_8));
    }

    /** The same with bytes. */
    public void write(String name, byte[] bytes) throws IOException {
        if (OwnFile.isLent(path)) {
            throw new FileSystemException(path.toString(), null, "only the node's own user changes these keys");
        }
        Files.createDirectories(path, Os.mode(path, "rwx------"));
        requirePrivate();
        OwnFile.replace(path.resolve(name), bytes);
    }

    /** Changes whenever the file is replaced. */
    String stamp(String name) throws IOException {
        try {
            BasicFileAttributes now = Files.readAttributes(path.resolve(name), BasicFileAttributes.class);
            return now.fileKey() + " " + now.lastModifiedTime() + " " + now.size();
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /** The tracker that has the authority. */
    public Optional<HostPort> tracker() throws IOException {
        return has(TRACKER) ? Optional.of(read(TRACKER, text -> HostPort.parse(text.strip()))) : Optional.empty();
    }

    /** Remembers the tracker that has the authority. */
    public void tracker(HostPort place) throws IOException {
        write(TRACKER, place + "\n");
    }

    /** Refuses a folder that others may enter, unless it's meant for its group. */
    void requirePrivate() throws IOException {
        if (!Os.isWithin(path, OwnFile.isShared(path) ? "rwxrwx---" : "rwx------")) {
            throw new FileSystemException(
                    path.toString(), null, "others than its owner may read the keys in it: chmod 700 " + path);
        }
    }
}
