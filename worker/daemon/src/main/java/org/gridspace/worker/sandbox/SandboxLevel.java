package org.gridspace.worker.sandbox;

import java.util.Locale;
import org.gridspace.child.protocol.ChildSettings.Guard;
import org.gridspace.policy.SandboxProfile;

/** How strongly tasks are kept apart from the machine, strongest first. {@code toString} is lower case. */
public enum SandboxLevel {
    /**
     * Bubblewrap (namespaces, nothing of the machine's own files but what the policy grants) and limits; and a security manager, unless the
     * policy allows everything inside.
     */
    FULL(true, true),
    /**
     * Bubblewrap and limits, no security manager: all that a child is kept from the operating system keeps it from. Tasks of
     * one job are not kept from one another, nor from the child's own runtime.
     */
    OS(true, false),
    /**
     * Security manager and limits in a process of its own; the operating system hides nothing. Where the policy allows everything inside, the
     * manager holds only what leads outside, and against mistakes only.
     */
    JVM(false, true),
    /** A process of its own with limits, and nothing else: it can do what the worker's user can. For one's own jobs. */
    PROCESS(false, false);

    private final boolean isolated;
    private final boolean guarded;

    SandboxLevel(boolean isolated, boolean guarded) {
        this.isolated = isolated;
        this.guarded = guarded;
    }

    /** Whether bubblewrap is around it. */
    public boolean isolated() {
        return isolated;
    }

    /** What a child raises against its job at this level, under that policy. */
    Guard guard(SandboxProfile profile) {
        if (!guarded || isolated && profile.everythingInside()) {
            return Guard.NONE;
        }
        return profile.everythingInside() ? Guard.OUTWARD : Guard.ALL;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
