package org.gridspace.worker.sandbox;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.gridspace.policy.SandboxProfile;
import org.jspecify.annotations.Nullable;

/**
 * The strength with which tasks are isolated from the machine, strongest first. {@code toString} returns the name in
 * lower case.
 */
public enum SandboxLevel {
    /**
     * Bubblewrap isolation (namespaces, and no access to the machine's own files unless the policy grants it) and resource
     * limits, by which the operating system enforces all that the policy says about the world outside the process.
     */
    FULL,
    /** The same isolation, under a policy that the operating system enforces only in part: it grants hosts, or a part of a folder. */
    OS,
    /**
     * A separate process with resource limits and nothing else. A task can do anything that the worker's user can do,
     * so this level is meant for the user's own jobs.
     */
    PROCESS;

    /** Returns the level with the given name, or null for {@code auto}. */
    public static @Nullable SandboxLevel parse(String name) {
        return name.equals("auto")
                ? null
                : Stream.of(values())
                        .filter(level -> level.toString().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the sandbox level must be auto, full, os or process, not " + name));
    }

    /** Returns whether processes at this level run inside bubblewrap. */
    public boolean isolated() {
        return this != PROCESS;
    }

    /** Returns what the owner's tasks could do beyond a policy at this level, without tampering with their process. */
    public Optional<String> excess(SandboxProfile policy) {
        if (!isolated()) {
            return Optional.of("read and change all files of this user");
        }
        return (policy.owner() == null ? policy : policy.owner().profile())
                .paths().stream()
                        .filter(path -> !path.whole())
                        .findFirst()
                        .map(path -> "use all of " + path.path() + ", because a sandbox mounts a folder whole");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
