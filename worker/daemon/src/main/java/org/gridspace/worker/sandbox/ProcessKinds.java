package org.gridspace.worker.sandbox;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.gridspace.worker.sandbox.SandboxLevelDetector.DetectedLevel;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of processes that one sandbox starts: those for any task, and those for the tasks of the worker's owner,
 * with each size of heap that a job can get. Thread-safe.
 */
final class ProcessKinds {
    private final SandboxProfile plain;
    private final OwnerAllowance allowance;
    private final SandboxResources resources;
    private final SandboxImage image;
    private final SandboxProfile ofSpares;
    private final TaskNetwork network;
    private final TaskNetwork ownersNetwork;
    private final DetectedLevel detected;
    private final SandboxLevel ownersLevel;

    @GuardedBy("this")
    private final Map<SandboxProfile, SandboxProcessFactory> factories = new HashMap<>();

    /**
     * Detects the sandbox level.
     *
     * @param expectsOwner whether spare processes are those for the owner's tasks
     */
    ProcessKinds(
            SandboxProfile plain,
            OwnerAllowance allowance,
            boolean expectsOwner,
            @Nullable SandboxLevel demanded,
            SandboxImage image,
            SandboxResources resources)
            throws PolicyProblem, IOException, InterruptedException {
        this.plain = plain;
        this.allowance = allowance;
        this.resources = resources;
        this.image = image;
        SandboxProfile owners = allowance.profileFor(OwnerAllowance.Needs.NONE);
        Path folder = resources.folder().path();
        ofSpares = expectsOwner ? owners : plain;
        network = TaskNetwork.of(plain, folder);
        if (!owners.differsInAccessFrom(plain)) {
            ownersNetwork = network;
            detected = detector(ofSpares, network).find(demanded);
            ownersLevel = detected.plan().level();
            return;
        }
        ownersNetwork = TaskNetwork.of(
                owners, Os.setMode(Files.createDirectory(folder.resolve(SandboxDirectory.OWNER)), "rwxr-xr-x"));
        DetectedLevel ofAll = detector(plain, network).find(demanded);
        SandboxLevel level = ofAll.plan().level();
        boolean isOwnersWeaker = level == SandboxLevel.FULL
                && !owners.restrictionsBeyondIsolation().isEmpty();
        DetectedLevel ofOwner = detector(owners, ownersNetwork).find(isOwnersWeaker ? SandboxLevel.OS : level);
        ownersLevel = ofOwner.plan().level();
        SandboxProcess unused = (expectsOwner ? ofAll : ofOwner).probed();
        if (unused != null) {
            unused.close();
        }
        List<String> missing = Stream.concat(
                        ofAll.missing().stream(), ofOwner.missing().stream().filter(line -> line.contains("/proc")))
                .distinct()
                .toList();
        detected = new DetectedLevel(ofAll.plan(), missing, (expectsOwner ? ofOwner : ofAll).probed());
    }

    private SandboxLevelDetector detector(SandboxProfile profile, TaskNetwork taskNetwork) {
        return new SandboxLevelDetector(
                profile, taskNetwork, image, SandboxProcessContext.of(profile, resources.watchdog()), resources);
    }

    /** Returns the level of the processes for any task, and a process that can be the first spare. */
    DetectedLevel detected() {
        return detected;
    }

    SandboxProfile plain() {
        return plain;
    }

    OwnerAllowance allowance() {
        return allowance;
    }

    SandboxProfile ofSpares() {
        return ofSpares;
    }

    /** Returns the factory for {@link #plain} or for a profile of the {@link #allowance}. */
    synchronized SandboxProcessFactory factory(SandboxProfile profile) throws IOException {
        SandboxProcessFactory factory = factories.get(profile);
        if (factory == null) {
            boolean isPlain = profile.equals(plain);
            TaskNetwork taskNetwork = isPlain ? network : ownersNetwork;
            try {
                LaunchPlan plan = detector(profile, taskNetwork)
                        .plan(isPlain ? detected.plan().level() : ownersLevel);
                factory = resources.factory(
                        plan, SandboxProcessContext.of(profile, resources.watchdog()), resources.priority());
            } catch (PolicyProblem e) {
                throw new IOException(e.getMessage(), e);
            }
            factories.put(profile, factory);
        }
        return factory;
    }
}
