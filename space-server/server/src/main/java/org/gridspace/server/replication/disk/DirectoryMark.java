package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * By what a host's directory is told from its copies: a file {@code mark} that says how often the directory was taken into use, where it was
 * and what number the file system gave to this very file. A copy has neither that number nor the moment at which the file last changed,
 * which is noted elsewhere; a directory that was only renamed has both. One of the two isn't enough: some file systems give other numbers
 * after each mount, and a new owner changes the moment. Immutable.
 *
 * @param starts how often the directory was taken into use
 * @param copies how many times it was a copy then: its original has fewer
 * @param place where it was then
 * @param address where other hosts reached its host then, HOST:PORT
 * @param changed when the file last changed, as the file system says
 * @param isCopy whether the file was copied since it was written
 */
public record DirectoryMark(long starts, long copies, String place, String address, String changed, boolean isCopy) {
    private static final String NAME = "mark";
    private static final Pattern NUMBER = Pattern.compile("ino=(\\d+)");

    /**
     * That of a directory; an empty one if it was never used by a release that makes marks.
     *
     * @param noted what {@link #changed} was when the file was written
     */
    static DirectoryMark of(Path directory, String noted) throws IOException {
        Path file = directory.resolve(NAME);
        try {
            Properties known = WholeFile.read(file);
            if (Files.exists(file) && !known.containsKey("starts")) {
                throw damaged(file);
            }
            String number = known.getProperty("file", "");
            String changed = changed(file);
            return new DirectoryMark(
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

    private static StorageDamaged damaged(Path file) {
        return new StorageDamaged(file, "it doesn't say how often the directory was used");
    }

    /** The directory is in use from here on, for the time after {@code starts} others. */
    static DirectoryMark write(Path directory, long starts, long copies, String address) throws IOException {
        var known = new Properties();
        String place = directory.toRealPath().toString();
        known.setProperty("starts", Long.toString(starts));
        known.setProperty("copies", Long.toString(copies));
        known.setProperty("place", place);
        known.setProperty("address", address);
        known.setProperty("file", number(WholeFile.begin(directory, NAME)));
        WholeFile.write(directory, NAME, known);
        return new DirectoryMark(starts, copies, place, address, changed(directory.resolve(NAME)), false);
    }

    private static String changed(Path file) throws IOException {
        return Files.exists(file) ? Files.getAttribute(file, "unix:ctime").toString() : "";
    }

    /** What the file system calls a file, without the device, which may have another number after the machine's next start; empty if it has no numbers. */
    private static String number(Path file) throws IOException {
        if (!Files.exists(file)) {
            return "";
        }
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        Matcher number = NUMBER.matcher(String.valueOf(key));
        return number.find() ? number.group(1) : "";
    }
}
