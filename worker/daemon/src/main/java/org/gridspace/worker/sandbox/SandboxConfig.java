package org.gridspace.worker.sandbox;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Sandbox} is opened with.
 *
 * @param policyFile the Java policy file that tasks run under
 * @param demanded the level that must be reached; null takes the strongest that this machine gives
 * @param slots how many tasks are to run at the same time, 1 or more
 * @param maxChildren how many children may be borrowed at the same time, from {@code slots} to 1,000; one blank spare more
 *     may be alive
 * @param memory the most memory in bytes that all children together may take, blank spares included; see {@link
 *     Sandbox#children}
 * @param priority what children get beside other programs
 */
public record SandboxConfig(
        Path policyFile, @Nullable SandboxLevel demanded, int slots, int maxChildren, long memory, Priority priority) {
    /** Checks the bounds. */
    public SandboxConfig {
        if (slots < 1 || maxChildren < slots || maxChildren > 1_000) {
            throw new IllegalArgumentException(
                    "1 <= slots <= maxChildren <= 1000 does not hold: " + slots + ", " + maxChildren);
        }
        if (memory < 1) {
            throw new IllegalArgumentException("a ceiling of " + memory + " bytes of memory");
        }
    }

    /** At the usual priority. */
    public SandboxConfig(Path policyFile, @Nullable SandboxLevel demanded, int slots, int maxChildren, long memory) {
        this(policyFile, demanded, slots, maxChildren, memory, Priority.USUAL);
    }

    /** Without a ceiling on memory. */
    public SandboxConfig(Path policyFile, @Nullable SandboxLevel demanded, int maxChildren) {
        this(policyFile, demanded, maxChildren, maxChildren, Long.MAX_VALUE);
    }
}
