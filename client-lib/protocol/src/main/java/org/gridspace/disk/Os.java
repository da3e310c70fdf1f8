package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** What this machine's operating system has that others lack. All that depends on it asks here. No state. */
public final class Os {
    private static final Path SELF = Path.of("/proc/self");

    private Os() {}

    /** As the system calls itself. */
    public static String name() {
        return System.getProperty("os.name", "");
    }

    /** Whether files can't be replaced or deleted while they are open, and programs need their environment. */
    public static boolean isWindows() {
        return name().startsWith("Windows");
    }

    /** Whether it's a Linux with {@code /proc}, which the walls of the sandbox, its limits and the signs of idleness are made of. */
    public static boolean isLinux() {
        try {
            return name().equals("Linux") && Files.exists(SELF);
        } catch (SecurityException e) {
            return true; // only the name may be asked for
        }
    }

    /** For messages: what it is instead. */
    public static String other() {
        return name().equals("Linux") ? "Linux without /proc" : name();
    }

    /** The program that starts the Java at that place. */
    public static Path java(Path home) {
        return home.resolve("bin").resolve(isWindows() ? "java.exe" : "java");
    }

    /** The way from a folder to a file in it, with slashes: as jars and other machines have it. */
    public static String nameIn(Path folder, Path file) {
        return folder.relativize(file).toString().replace(folder.getFileSystem().getSeparator(), "/");
    }

    /** How much more the disk of a folder could hold. Java's file stores need {@code /proc} on Linux. */
    public static long usableBytes(Path folder) throws IOException {
        return name().equals("Linux") && !isLinux()
                ? folder.toFile().getUsableSpace()
                : Files.getFileStore(folder).getUsableSpace();
    }

    /** Whether files at that place have owner, group and others. Elsewhere they inherit who may use them, and a user's home is private. */
    public static boolean hasModes(Path place) {
        return place.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Gives a file a mode such as {@code rwxr-xr-x}, where files have one. */
    public static Path setMode(Path file, String mode) throws IOException {
        return hasModes(file) ? Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode)) : file;
    }

    /** The same for a file that is to be made at that place. */
    public static FileAttribute<?>[] mode(Path place, String mode) {
        return hasModes(place)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    /** Whether a file allows nothing beyond that mode. */
    public static boolean isWithin(Path file, String mode, LinkOption... links) throws IOException {
        return !hasModes(file)
                || PosixFilePermissions.fromString(mode).containsAll(Files.getPosixFilePermissions(file, links));
    }
}
