package org.gridspace.worker.sandbox;

import java.util.Locale;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings.SecurityMode;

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

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
