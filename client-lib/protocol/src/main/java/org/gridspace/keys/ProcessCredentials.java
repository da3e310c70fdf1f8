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
 * Finds the default credentials of this process. This class is used only by entry points, such as commands and
 * {@code Grid.connect}, and by objects that cannot receive an identity as an argument. All other code is given an
 * {@link Identity}. Thread-safe.
 */
public final class ProcessCredentials {
    /** The system property that names the credentials directory. The value {@code none} disables credentials. */
    public static final String PROPERTY = "gridspace.keys";
    /** The environment variable that is used if {@link #PROPERTY} is not set. */
    public static final String VARIABLE = "GRIDSPACE_KEYS";

    private static final String NONE = "none";
    private static final String FOLDER = "keys";

    private static volatile @Nullable Identity loaded; // written under the lock of the class, as is the next field
    private static volatile boolean hasInsecureNetwork;

    private ProcessCredentials() {}

    /**
     * Returns the credentials directory, which may not exist: the one named by the system property or environment
     * variable, otherwise {@code ~/.gridspace/keys}. If the default directory has no credentials, falls back to those
     * of the machine-wide node, provided that they are readable. Empty if credentials are disabled.
     */
    public static Optional<CredentialsDirectory> folder() {
        var shared = new CredentialsDirectory(UserFolder.systemDirectory().resolve(FOLDER));
        return userFolder()
                .map(users -> configuredPath().isEmpty()
                                && !UserFolder.isExplicitlyConfigured()
                                && !users.hasCredentials()
                                && isUsable(shared)
                        ? shared
                        : users);
    }

    /**
     * Returns the directory for new credentials: like {@link #folder}, but without the fallback to the machine-wide
     * node.
     */
    public static Optional<CredentialsDirectory> userFolder() {
        String configuredPath = configuredPath();
        return configuredPath.equals(NONE)
                ? Optional.empty()
                : Optional.of(new CredentialsDirectory(
                        configuredPath.isEmpty()
                                ? UserFolder.gridspaceDirectory().resolve(FOLDER)
                                : Path.of(configuredPath).toAbsolutePath()));
    }

    private static String configuredPath() {
        return Objects.requireNonNullElse(System.getProperty(PROPERTY, System.getenv(VARIABLE)), "");
    }

    private static boolean isUsable(CredentialsDirectory shared) {
        return Files.isReadable(shared.path().resolve(CredentialsDirectory.CERTIFICATE));
    }

    /**
     * Returns the identity for an entry point that was given no credentials: {@link Identity#INSECURE} on a network
     * that is declared insecure, and otherwise the member in {@link #folder}, if there is one.
     *
     * @throws PolicyDenied if credentials exist but cannot be used
     */
    public static synchronized Identity forNetwork(boolean isInsecure) {
        if (isInsecure) {
            hasInsecureNetwork = true;
            return Identity.INSECURE;
        }
        Identity present = loaded;
        if (present == null) {
            present = load();
            loaded = present;
        }
        return present;
    }

    /**
     * Returns the identity for objects that were given none, such as the proxies that a program deserializes. It is
     * the member in {@link #folder}, unless the process has used only insecure networks so far.
     *
     * @throws PolicyDenied if credentials exist but cannot be used
     */
    public static Identity identity() {
        Identity present = loaded;
        return present != null ? present : forNetwork(hasInsecureNetwork);
    }

    /** Returns the credentials of {@link #identity}, or null if it has none. */
    public static @Nullable MemberCredentials ofProcess() {
        return identity().credentials();
    }

    private static Identity load() {
        CredentialsDirectory folder;
        if (Boolean.getBoolean("gridspace.insecure-network")) {
            return Identity.INSECURE;
        }
        folder = folder().filter(CredentialsDirectory::hasCredentials).orElse(null);
        try {
            return folder == null ? Identity.ANONYMOUS : Identity.of(MemberCredentials.in(folder, Clock.systemUTC()));
        } catch (IOException e) {
            throw new PolicyDenied("cannot use this machine's credentials: " + e.getMessage(), e);
        }
    }

    /**
     * Discards the loaded credentials, so that they are read again on next use. Call only after closing all
     * connections that use them.
     */
    public static synchronized void reset() {
        loaded = null;
    }
}
