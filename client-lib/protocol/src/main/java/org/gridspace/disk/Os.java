package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Detects the operating system and hides differences between platforms. All platform-dependent code uses this class.
 * Stateless.
 */
public final class Os {
    private static final Path SELF = Path.of("/proc/self");
    private static final Path UPTIME = Path.of("/proc/uptime");

    private Os() {}

    /** Returns the {@code os.name} system property, or an empty string if it is not set. */
    public static String name() {
        return System.getProperty("os.name", "");
    }

    /**
     * Returns whether this is Windows, where open files cannot be replaced or deleted and programs need their
     * environment variables to run.
     */
    public static boolean isWindows() {
        return name().startsWith("Windows");
    }

    /**
     * Returns whether this is Linux with {@code /proc} mounted, which OS isolation, sandbox limits and idle detection
     * require.
     */
    public static boolean isLinux() {
        return name().equals("Linux") && Files.exists(SELF);
    }

    /** Describes the operating system for messages when {@link #isLinux} is false. */
    public static String describe() {
        return name().equals("Linux") ? "Linux without /proc" : name();
    }

    /** Returns the time since the machine has started, including its sleep, or 0 if the system does not report it. */
    public static long uptimeMillis() {
        try {
            return Math.round(Double.parseDouble(Files.readString(UPTIME).split(" ", 2)[0]) * 1_000);
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    /** Returns the {@code java} executable of the given Java installation. */
    public static Path java(Path home) {
        return home.resolve("bin").resolve(isWindows() ? "java.exe" : "java");
    }

    /** Returns the path of a file relative to a directory, separated by slashes as in jar files, on every platform. */
    public static String relativeName(Path folder, Path file) {
        return folder.relativize(file).toString().replace(folder.getFileSystem().getSeparator(), "/");
    }

    /**
     * Returns the usable free space on the disk of a directory, in bytes. It does not ask for the file store, because
     * that parses the table of all mounts.
     */
    public static long usableBytes(Path folder) throws IOException {
        long usable = folder.toFile().getUsableSpace();
        if (usable == 0) { // a full disk, or an error
            folder.getFileSystem().provider().checkAccess(folder);
        }
        return usable;
    }

    /** Returns whether a folder is known to be on a network file system. */
    public static boolean isOnNetwork(Path folder) {
        try {
            return isNetworkType(Files.getFileStore(folder).type());
        } catch (IOException e) {
            return false; // the table of mounts is missing or incomplete
        }
    }

    /** Returns whether the type of a file store is that of a network file system. */
    public static boolean isNetworkType(String type) {
        return type.matches("(fuse\\.)?(nfs|cifs|smb|afs|afp|ceph|lustre|gpfs|beegfs|glusterfs|sshfs).*");
    }

    /**
     * Returns whether the file system of a path has POSIX permissions. On other file systems, files inherit their
     * access rights, and a user's home directory is private.
     */
    public static boolean supportsPosixPermissions(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /**
     * Returns when the content or the attributes of a file last changed. Unlike the modification time, programs cannot
     * set this time. Returns the modification time on a file system that records no other, as on Windows.
     */
    public static FileTime changeTime(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? (FileTime) Files.getAttribute(file, "unix:ctime")
                : Files.getLastModifiedTime(file);
    }

    /** Sets the permissions of a file, such as {@code rwxr-xr-x}, if its file system has POSIX permissions. */
    public static Path setMode(Path file, String mode) throws IOException {
        return supportsPosixPermissions(file)
                ? Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode))
                : file;
    }

    /**
     * Returns the attributes that create a file with the given permissions; none if the file system has no POSIX
     * permissions.
     */
    public static FileAttribute<?>[] mode(Path path, String mode) {
        return supportsPosixPermissions(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    /** Returns whether a file has no permissions beyond the given ones. Always true without POSIX permissions. */
    public static boolean hasAtMostPermissions(Path file, String mode, LinkOption... links) throws IOException {
        return !supportsPosixPermissions(file)
                || PosixFilePermissions.fromString(mode).containsAll(Files.getPosixFilePermissions(file, links));
    }

    /** Returns whether standard output is a pipe or a socket, which some shells use instead. False if that is unknown. */
    public static boolean isOutputPipe() {
        try {
            int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & 0xF000;
            return type == 0x1000 || type == 0xC000; // S_IFIFO and S_IFSOCK
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
