package org.gridspace.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import org.gridspace.common.MachineName;
import org.jspecify.annotations.Nullable;

/** Locates the user's home directory and the directories in which Gridspace stores data and caches. */
public final class UserFolder {
    /** The environment variable that names the directory for this user's Gridspace data. */
    public static final String VARIABLE = "GRIDSPACE_DIR";

    private static final String MACHINES = "machines";

    private UserFolder() {}

    /**
     * Returns the user's home directory. In a container that runs under a user ID without an account, Java knows no
     * home directory. The result is then {@code HOME} if it is writable, or else a directory for that user ID in the
     * temporary directory.
     */
    public static Path home() {
        return home(
                System.getProperty("user.home"), System.getenv("HOME"), Path.of(System.getProperty("java.io.tmpdir")));
    }

    /**
     * Returns the directory for which {@code ~} stands in Gridspace's own paths. Like a shell, and unlike Java, Gridspace
     * follows {@code HOME}, unless that directory belongs to another user, as it can under {@code sudo}, all users can write to it, or the program
     * has set {@code user.home}.
     */
    public static Path base() {
        return base(home(), System.getenv("HOME"), Path.of("/etc/passwd"));
    }

    static Path base(Path home, @Nullable String homeVariable, Path accounts) {
        if (homeVariable == null || !homeVariable.startsWith("/") || home.equals(Path.of(homeVariable))) {
            return home;
        }
        try {
            Path variable = Path.of(homeVariable);
            String user = user();
            boolean isOwn =
                    String.valueOf(Files.getAttribute(variable, "unix:uid")).equals(user)
                            && !Files.getPosixFilePermissions(variable).contains(PosixFilePermission.OTHERS_WRITE);
            List<Path> accountHomes = Files.readAllLines(accounts, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> line.split(":", -1))
                    .filter(fields -> fields.length > 5 && fields[2].equals(user))
                    .map(fields -> Path.of(fields[5]))
                    .toList();
            boolean isSetByProgram = !accountHomes.isEmpty() && !accountHomes.contains(home);
            return isOwn && !isSetByProgram && Files.isWritable(variable) ? variable : home;
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return home;
        }
    }

    /**
     * Returns the directory for this user's Gridspace data: {@code -Dgridspace.home} or {@code GRIDSPACE_DIR} if set,
     * otherwise the {@link #machineDirectory} if it exists, and else {@code ~/.gridspace}.
     */
    public static Path gridspaceDirectory() {
        String configuredPath = configuredPath();
        if (configuredPath != null) {
            return Path.of(configuredPath).toAbsolutePath();
        }
        Path usual = base().resolve(".gridspace").toAbsolutePath();
        return Files.isDirectory(usual.resolve(MACHINES)) && Files.isDirectory(machineDirectory())
                ? machineDirectory()
                : usual;
    }

    /** Returns the place for this machine's own Gridspace data in a home directory that several machines share. */
    public static Path machineDirectory() {
        return base().resolve(".gridspace")
                .resolve(MACHINES)
                .resolve("on-" + MachineName.read().replaceAll("[^\\w.-]", "_"))
                .toAbsolutePath();
    }

    /** Returns whether the user's data directory was set explicitly. If so, the machine-wide node is ignored. */
    public static boolean isExplicitlyConfigured() {
        return configuredPath() != null;
    }

    private static @Nullable String configuredPath() {
        // The policy files of the services use gridspace.home for the installation, so the launcher then sets the first
        // property.
        String configuredPath = System.getProperty(
                "gridspace.directory", System.getProperty("gridspace.home", System.getenv(VARIABLE)));
        return configuredPath == null || configuredPath.isEmpty() ? null : configuredPath;
    }

    /** Returns the data directory of the machine-wide node that the system package installs. */
    public static Path systemDirectory() {
        return Path.of("/var/lib/gridspace");
    }

    /** Returns the directory for cached data that can be regenerated. */
    public static Path cache() {
        String chosen = System.getenv("XDG_CACHE_HOME");
        Path base = chosen != null && chosen.startsWith("/") ? Path.of(chosen) : base().resolve(".cache");
        return base.resolve("gridspace");
    }

    /** Returns the cache directory for files of root that all users may read. */
    public static Path systemCache() {
        return Path.of("/var/cache/gridspace");
    }

    static Path home(@Nullable String userHome, @Nullable String homeVariable, Path temporary) {
        if (userHome != null && Path.of(userHome).isAbsolute()) {
            return Path.of(userHome);
        }
        if (homeVariable != null && Path.of(homeVariable).isAbsolute() && Files.isWritable(Path.of(homeVariable))) {
            return Path.of(homeVariable);
        }
        return temporary.resolve("gridspace-home-" + user()).toAbsolutePath();
    }

    /** Returns the user ID of this process, or the name of its user where there are no IDs. */
    public static String user() {
        try {
            return String.valueOf(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return System.getProperty("user.name", "unknown").replaceAll("\\W", "_");
        }
    }
}
