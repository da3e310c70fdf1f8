package org.gridspace.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import org.gridspace.disk.UserFolder;
import org.gridspace.failure.PolicyDenied;
import org.jspecify.annotations.Nullable;

/**
 * The keys of this process: it is one member, or none, on all of its connections. Process-wide, since proxies turn up anywhere in it and connect by
 * themselves. Thread-safe.
 */
public final class Keys {
    /** The system property that names the folder with the keys; {@code none} for a process that is to use none. */
    public static final String PROPERTY = "gridspace.keys";
    /** The variable of the environment that does the same. */
    public static final String VARIABLE = "GRIDSPACE_KEYS";

    private static final String NONE = "none";
    private static final String FOLDER = "keys";

    private static boolean isSettled; // guarded by the class, as the next
    private static @Nullable Membership own;

    private Keys() {}

    /** Where the keys are, or would be: as the property or the variable says, else {@code ~/.gridspace/keys}; if there are none, those of the machine's node for who may read them. Empty if none are to be used. */
    public static Optional<KeyFolder> folder() {
        var shared = new KeyFolder(UserFolder.ofMachine().resolve(FOLDER));
        return ownFolder()
                .map(users -> named().isEmpty() && !UserFolder.isOwnNamed() && !users.hasKeys() && isUsable(shared)
                        ? shared
                        : users);
    }

    /** The same without the machine's node: where new keys belong. */
    public static Optional<KeyFolder> ownFolder() {
        String named = named();
        return named.equals(NONE)
                ? Optional.empty()
                : Optional.of(new KeyFolder(
                        named.isEmpty()
                                ? UserFolder.own().resolve(FOLDER)
                                : Path.of(named).toAbsolutePath()));
    }

    private static String named() {
        return Objects.requireNonNullElse(System.getProperty(PROPERTY, System.getenv(VARIABLE)), "");
    }

    private static boolean isUsable(KeyFolder shared) {
        try {
            return Files.isReadable(shared.path().resolve(KeyFolder.CERTIFICATE));
        } catch (SecurityException e) {
            return false;
        }
    }

    /**
     * Who this process is; null if it has no keys, or does without them.
     *
     * @throws PolicyDenied if it has some that can't be used
     */
    public static synchronized @Nullable Membership ofProcess() {
        if (!isSettled) {
            own = load();
            isSettled = true;
        }
        return own;
    }

    private static @Nullable Membership load() {
        KeyFolder folder;
        try {
            folder = Boolean.getBoolean("gridspace.insecure-network")
                    ? null
                    : folder().filter(KeyFolder::hasKeys).orElse(null);
        } catch (SecurityException e) {
            return null; // a downloaded proxy, which may not look
        }
        try {
            return folder == null ? null : Membership.in(folder, Clock.systemUTC());
        } catch (IOException e) {
            throw new PolicyDenied("this machine's keys can't be used: " + e.getMessage(), e);
        }
    }

    /** Looks into the folder again when next asked: for a process that has closed all its connections. */
    public static synchronized void forget() {
        if (own != null) {
            own.lasting().dropStranded();
        }
        own = null;
        isSettled = false;
    }

    /**
     * This process does without keys, as its network is declared insecure.
     *
     * @throws IllegalArgumentException if it has used them already
     */
    public static synchronized void doWithout() {
        if (own != null) {
            throw new IllegalArgumentException(
                    "this process uses its keys already, and can't be in an insecure network as well:"
                            + " start it with -Dgridspace.insecure-network=true");
        }
        isSettled = true;
    }
}
