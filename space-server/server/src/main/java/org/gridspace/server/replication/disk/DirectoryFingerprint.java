package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Distinguishes a host's data directory from its copies, using the file {@code mark}. The file stores the start count,
 * the directory's path and the file's own inode number; the file's change time is stored in another file. A copy
 * preserves neither the inode number nor the change time, while a renamed directory preserves both. A directory counts
 * as a copy only if both values have changed, because some file systems renumber inodes on every mount, and changing
 * the owner updates the change time. Immutable.
 *
 * @param starts the number of times a host has started on the directory
 * @param copies the number of starts at which the directory was found to be a copy; the original directory has a lower
 *     number than its copy
 * @param place the directory's path at the last start
 * @param address the {@code HOST:PORT} at which other hosts reached the host at the last start
 * @param changed the file's change time (ctime)
 * @param isCopy whether the file has been copied since it was written
 */
public record DirectoryFingerprint(
        long starts, long copies, String place, String address, String changed, boolean isCopy) {
    private static final String NAME = "mark";
    private static final Pattern INODE = Pattern.compile("ino=(\\d+)");

    /**
     * Reads the fingerprint of a directory. It is empty if no release that writes fingerprints has used the directory.
     *
     * @param noted the value of {@link #changed} when the file was written
     */
    static DirectoryFingerprint of(Path directory, String noted) throws IOException {
        Path file = directory.resolve(NAME);
        try {
            Properties known = AtomicPropertiesFile.read(file);
            if (Files.exists(file) && !known.containsKey("starts")) {
                throw damaged(file);
            }
            String number = known.getProperty("file", "");
            String changed = changed(file);
            return new DirectoryFingerprint(
                    Long.parseLong(known.getProperty("starts", "0")),
                    Long.parseLong(known.getProperty("copies", "0")),
                    known.getProperty("place", ""),
                    known.getProperty("address", ""),
                    changed,
                    !number.isEmpty() && !number.equals(number(file)) && !noted.equals(changed));
        } catch (IllegalArgumentException e) {
            throw damaged(file);
        }
    }

    private static StorageDamagedException damaged(Path file) {
        return new StorageDamagedException(file, "the counter of this host's starts cannot be read");
    }

    /** Writes a new fingerprint with the given start count. */
    static DirectoryFingerprint write(Path directory, long starts, long copies, String address) throws IOException {
        var known = new Properties();
        String place = directory.toRealPath().toString();
        known.setProperty("starts", Long.toString(starts));
        known.setProperty("copies", Long.toString(copies));
        known.setProperty("place", place);
        known.setProperty("address", address);
        known.setProperty("file", number(AtomicPropertiesFile.begin(directory, NAME)));
        AtomicPropertiesFile.write(directory, NAME, known);
        return new DirectoryFingerprint(starts, copies, place, address, changed(directory.resolve(NAME)), false);
    }

    private static String changed(Path file) throws IOException {
        return Files.exists(file) ? Files.getAttribute(file, "unix:ctime").toString() : "";
    }

    /**
     * Returns a file's inode number, or an empty string if the file system has none. The device number is omitted
     * because it can change after a reboot.
     */
    private static String number(Path file) throws IOException {
        if (!Files.exists(file)) {
            return "";
        }
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        Matcher number = INODE.matcher(String.valueOf(key));
        return number.find() ? number.group(1) : "";
    }
}
