package org.gridspace.job;

import java.util.Locale;
import java.util.Optional;
import org.gridspace.annotation.PublicApi;

/**
 * The sandbox levels that a job can require for its tasks, from weakest to strongest.
 *
 * <p>Later constants count as stronger, although {@link #OS} and {@link #JVM} provide different protections. A job that
 * requires {@code jvm} also runs at {@code os}, where there is no security manager but the operating system isolates
 * the task from the machine. It never runs at {@code process}.
 *
 * <p>A job that requires a level that no worker provides is not rejected. Its tasks stay in the space until a suitable
 * worker joins.
 */
@PublicApi
public enum SandboxDemand {
    /**
     * A separate process with resource limits, which every sandbox provides. At this level, nothing prevents tasks from
     * accessing the worker's files.
     */
    PROCESS,
    /** A separate process with the JDK's security manager. */
    JVM,
    /**
     * Isolation by the operating system (namespaces, no network, a system call filter), with or without the security
     * manager.
     */
    OS,
    /**
     * Isolation by the operating system, plus the security manager if the worker's policy requires one. The default
     * policy does not.
     */
    FULL;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** Returns the name as stored in entries: {@code process}, {@code jvm}, {@code os} or {@code full}. */
    @Override
    public String toString() {
        return text;
    }

    /** Parses the output of {@link #toString}. Returns empty for any other text. */
    public static Optional<SandboxDemand> of(String text) {
        for (SandboxDemand demand : values()) {
            if (demand.text.equals(text)) {
                return Optional.of(demand);
            }
        }
        return Optional.empty();
    }

    /** Returns whether a sandbox of the given level satisfies this requirement. */
    public boolean isMetBy(SandboxDemand level) {
        return level.compareTo(this) >= 0;
    }
}
