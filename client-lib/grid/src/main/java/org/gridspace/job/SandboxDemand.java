package org.gridspace.job;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The weakest sandbox a job accepts for its tasks, weakest first. What is declared later counts as stronger, though {@link
 * #OS} and {@link #JVM} hold different things: a job that demands {@code jvm} also runs at {@code os}, where there is no
 * security manager but the operating system hides the machine; it never runs at {@code process}.
 *
 * <p>A demand that no worker meets isn't refused by anybody: its tasks stay in the space until such a worker joins.
 */
public enum SandboxDemand {
    /** A process of its own with resource limits suffices: any sandbox. Nothing then keeps tasks from the worker's files. */
    PROCESS,
    /** The JDK's security manager, too; or more. */
    JVM,
    /** The operating system's isolation (namespaces, no network, a system call filter), with or without security manager. */
    OS,
    /** Both, the operating system's isolation and the security manager. */
    FULL;

    /** As it stands in entries: {@code process}, {@code jvm}, {@code os} or {@code full}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Reads what {@link #toString} wrote; empty for anything else. */
    public static Optional<SandboxDemand> of(String text) {
        return Arrays.stream(values()).filter(d -> d.toString().equals(text)).findFirst();
    }

    /** Whether a sandbox of that level will do for this demand. */
    public boolean isMetBy(SandboxDemand level) {
        return level.compareTo(this) >= 0;
    }
}
