package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Where a user's own files are. */
public final class UserFolder {
    private UserFolder() {}

    /**
     * The user's home. A container may run under a number that no user has: then Java knows none, and it's what {@code HOME} says if files can be made there, or else a folder of that number's among the temporary ones.
     */
    public static Path home() {
        return home(
                System.getProperty("user.home"), System.getenv("HOME"), Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** Where Gridspace keeps what is this user's: as {@code -Dgridspace.home} or {@code GRIDSPACE_DIR} says, else {@code ~/.gridspace}. */
    public static Path own() {
        String named = named();
        return (named != null ? Path.of(named) : home().resolve(".gridspace")).toAbsolutePath();
    }

    /** Whether somebody has said where that is; the machine's node doesn't count then. */
    public static boolean isOwnNamed() {
        return named() != null;
    }

    private static @Nullable String named() {
        String named = System.getProperty("gridspace.home", System.getenv("GRIDSPACE_DIR"));
        return named == null || named.isEmpty() ? null : named;
    }

    /** The same of the node that the package has installed for the whole machine. */
    public static Path ofMachine() {
        return Path.of("/var/lib/gridspace");
    }

    /** Where this library keeps what can be made again. */
    public static Path cache() {
        String chosen = System.getenv("XDG_CACHE_HOME");
        Path base = chosen != null && chosen.startsWith("/") ? Path.of(chosen) : home().resolve(".cache");
        return base.resolve("gridspace");
    }

    static Path home(@Nullable String known, @Nullable String said, Path temporary) {
        if (known != null && Path.of(known).isAbsolute()) {
            return Path.of(known);
        }
        if (said != null && Path.of(said).isAbsolute() && Files.isWritable(Path.of(said))) {
            return Path.of(said);
        }
        return temporary.resolve("gridspace-home-" + user()).toAbsolutePath();
    }

    private static String user() {
        try {
            return String.valueOf(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return System.getProperty("user.name", "unknown").replaceAll("\\W", "_");
        }
    }
}
