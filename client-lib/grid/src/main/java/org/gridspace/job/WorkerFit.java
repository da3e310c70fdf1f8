package org.gridspace.job;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.annotation.Internal;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.discovery.WorkerNeeds.Purpose;

/**
 * Decides from a worker's registration whether the worker is worth calling to a space. Whether the worker is paused is
 * not considered. Immutable.
 */
@Internal
public final class WorkerFit {
    private final boolean isLender;
    private final String owner;
    private final String user;
    private final List<OfferedJava> javas;
    private final Set<String> labels;
    private final long memoryBytes;
    private final long ownersMemoryBytes;
    private final long slots;

    /** @param attributes the worker's registration attributes */
    public WorkerFit(Map<String, String> attributes, boolean isLender) {
        this.isLender = isLender;
        this.owner = Owner.of(attributes.get(Owner.ATTRIBUTE)).key();
        this.user = attributes.getOrDefault("owner", "");
        this.javas = OfferedJava.of(attributes);
        this.labels =
                Set.copyOf(List.of(attributes.getOrDefault(JobNeeds.LABELS, "").split(",")));
        this.memoryBytes = JobNeeds.number(attributes, JobNeeds.MEMORY);
        this.ownersMemoryBytes = JobNeeds.number(JobNeeds.forJob(attributes, true), JobNeeds.MEMORY);
        this.slots = Math.max(1, JobNeeds.number(attributes, "slots"));
    }

    /** Returns the key of the worker's owner, for comparison with {@link WorkerNeeds#owner}. */
    public String owner() {
        return owner;
    }

    /** Returns whether the worker may be able to do what is needed. */
    public boolean meets(WorkerNeeds needs) {
        if (needs.purpose() == Purpose.CREDITS) {
            return !isLender && isUser(needs);
        }
        return (needs.trusted().isEmpty() || needs.trusted().contains(owner))
                && needs.labels().stream().allMatch(label -> labels.contains(label) || JobNeeds.isProgramMemory(label))
                && (needs.owner().equals(owner) || needs.user().equals(user) ? ownersMemoryBytes : memoryBytes)
                        >= needs.memoryBytes()
                && slots >= needs.slotsPerTask()
                && (javas.isEmpty() || canRun(needs));
    }

    private boolean isUser(WorkerNeeds needs) {
        return needs.user().isEmpty() || needs.user().equals(user);
    }

    private boolean canRun(WorkerNeeds needs) {
        SandboxDemand weakest = SandboxDemand.of(needs.sandbox()).orElse(SandboxDemand.PROCESS);
        return OfferedJava.forTask(javas, needs.java())
                .filter(java ->
                        java.takes(weakest, isUser(needs) || needs.owner().equals(owner)))
                .isPresent();
    }
}
