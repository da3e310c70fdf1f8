package org.gridspace.worker.sandbox;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a {@link Sandbox}.
 *
 * @param policyFile the Java policy file that tasks run under
 * @param demanded the required sandbox level, or null for the strongest that this machine supports
 * @param slots the number of tasks that run at the same time, at least 1
 * @param maxChildren the number of processes that may be borrowed at the same time, from {@code slots} to 1,000; one
 *     spare process may exist in addition
 * @param memory the maximum memory of all processes together in bytes, including spares; see {@link Sandbox#maxProcesses}
 * @param priority the priority of the processes relative to other programs
 * @param keepsInputs whether the input directory outlasts the sandbox
 * @param expectsOwner whether the spare process is one for the tasks of the worker's owner
 */
public record SandboxConfig(
        Path policyFile,
        @Nullable SandboxLevel demanded,
        int slots,
        int maxChildren,
        long memory,
        ProcessPriority priority,
        boolean keepsInputs,
        boolean expectsOwner) {
    /** Validates the process counts and the memory limit. */
    public SandboxConfig {
        if (slots < 1 || maxChildren < slots || maxChildren > 1_000) {
            throw new IllegalArgumentException(
                    "a sandbox needs at least 1 slot, and a process limit between the number of slots and 1000; the slots and the limit are "
                            + slots + ", " + maxChildren);
        }
        if (memory < 1) {
            throw new IllegalArgumentException("the memory limit must be positive, not " + memory + " bytes");
        }
    }

    /** Creates a configuration whose spare process can run any task. */
    public SandboxConfig(
            Path policyFile,
            @Nullable SandboxLevel demanded,
            int slots,
            int maxChildren,
            long memory,
            ProcessPriority priority,
            boolean keepsInputs) {
        this(policyFile, demanded, slots, maxChildren, memory, priority, keepsInputs, false);
    }

    /** Creates a configuration with the default priority. */
    public SandboxConfig(Path policyFile, @Nullable SandboxLevel demanded, int slots, int maxChildren, long memory) {
        this(policyFile, demanded, slots, maxChildren, memory, ProcessPriority.USUAL, false);
    }

    /** Creates a configuration without a memory limit. */
    public SandboxConfig(Path policyFile, @Nullable SandboxLevel demanded, int maxChildren) {
        this(policyFile, demanded, maxChildren, maxChildren, Long.MAX_VALUE);
    }
}
