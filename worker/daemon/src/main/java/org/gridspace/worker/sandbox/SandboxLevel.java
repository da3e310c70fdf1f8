package org.gridspace.worker.sandbox;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings.SecurityMode;
import org.jspecify.annotations.Nullable;

/**
 * The strength with which tasks are isolated from the machine, strongest first. {@code toString} returns the name in
 * lower case.
 */
public enum SandboxLevel {
    /**
     * Bubblewrap isolation (namespaces, and no access to the machine's own files unless the policy grants it), resource
     * limits and, unless the policy allows everything inside, a security manager.
     */
    FULL(true, true),
    /**
     * Bubblewrap isolation and resource limits without a security manager, so only the operating system restricts the
     * process. Tasks of one job are not isolated from each other or from the sandbox runtime.
     */
    OS(true, false),
    /**
     * A separate process with a security manager and resource limits, but no OS isolation. If the policy allows
     * everything inside, the security manager restricts only access to the outside, and protects only against mistakes.
     */
    JVM(false, true),
    /**
     * A separate process with resource limits and nothing else. A task can do anything that the worker's user can do,
     * so this level is meant for the user's own jobs.
     */
    PROCESS(false, false);

    private final boolean isolated;
    private final boolean guarded;

    SandboxLevel(boolean isolated, boolean guarded) {
        this.isolated = isolated;
        this.guarded = guarded;
    }

    /** Returns the level with the given name, or null for {@code auto}. */
    public static @Nullable SandboxLevel parse(String name) {
        return name.equals("auto")
                ? null
                : Stream.of(values())
                        .filter(level -> level.toString().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the sandbox level must be auto, full, os, jvm or process, not " + name));
    }

    /** Returns whether processes at this level run inside bubblewrap. */
    public boolean isolated() {
        return isolated;
    }

    /** Returns the security manager mode that a sandbox process uses at this level under the given policy. */
    SecurityMode guard(SandboxProfile profile) {
        if (!guarded || isolated && profile.everythingInside()) {
            return SecurityMode.NONE;
        }
        return profile.everythingInside() ? SecurityMode.OUTWARD : SecurityMode.ALL;
    }

    /**
     * Returns whether a process without a {@link #guard} still gets a security manager for its connections, because the
     * operating system cannot tell the granted hosts and ports from others.
     */
    boolean checksHosts(SandboxProfile profile, int java) {
        return isolated
                && profile.everythingInside()
                && !profile.hosts().isEmpty()
                && SandboxImage.hasSecurityManager(java);
    }

    /** Returns what tasks could do beyond a policy, at this level and on the given version of Java. */
    public Optional<String> excess(SandboxProfile policy, int java) {
        SandboxProfile profile =
                policy.owner() == null ? policy : policy.owner().profile();
        if (!isolated) {
            return Optional.of("read all files of this user").filter(any -> guard(profile) != SecurityMode.ALL);
        } else if (!profile.everythingInside()) {
            return Optional.empty();
        } else if (!profile.hosts().isEmpty() && profile.runsPrograms()) {
            return Optional.of("connect to every address, because nothing checks the programs that they start");
        } else if (!profile.hosts().isEmpty() && !checksHosts(profile, java)) {
            return Optional.of("connect to every address, because only Java 17 to 23 can check connections");
        }
        return profile.paths().stream()
                .filter(path -> !path.whole())
                .findFirst()
                .map(path -> "use all of " + path.path() + ", because everythingInside allows only whole folders");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
