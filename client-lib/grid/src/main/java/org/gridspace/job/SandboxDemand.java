package org.gridspace.job;

import java.util.Locale;
import java.util.Optional;
import org.gridspace.annotation.PublicApi;

/**
 * The sandbox levels that a job can require for its tasks, from weakest to strongest.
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
    /** More than a separate process. No worker has exactly this level, so it means {@link #OS}. */
    JVM,
    /**
     * Isolation by the operating system (namespaces, no network, a system call filter).
     */
    OS,
    /**
     * Isolation by the operating system, under a policy that it enforces completely, such as the default one.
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
