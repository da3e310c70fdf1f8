package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.disk.Os;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.jspecify.annotations.Nullable;

/**
 * Finds the strongest sandbox level that passes the self-tests ({@link SandboxProber}) on this machine, and determines
 * what the machine lacks for the stronger levels. Confined to one thread.
 */
final class SandboxLevelDetector {
    private static final int ATTEMPTS = 3;

    /** The exit code of a process that has received {@code SIGKILL}. */
    private static final int KILLED = 128 + 9;

    /** A probe that is killed after this time has met one of the worker's timeouts. */
    private static final Duration SLOW = Duration.ofSeconds(10);

    private final SandboxProfile profile;
    private final TaskNetwork network;
    private final SandboxImage image;
    private final SandboxProcessContext context;
    private final SandboxResources resources;
    private final Map<String, Set<SandboxLevel>> missing = new LinkedHashMap<>();

    /**
     * The result of the detection.
     *
     * @param plan the plan for starting sandbox processes at the detected level
     * @param missing what is missing for higher levels or for the full strength of this level, one line per item,
     *     including how to fix it
     * @param probed the process that has passed the probes and can serve the first job, or null if it has been closed
     */
    record DetectedLevel(
            LaunchPlan plan, List<String> missing, @Nullable SandboxProcess probed) {}

    SandboxLevelDetector(
            SandboxProfile profile,
            TaskNetwork network,
            SandboxImage image,
            SandboxProcessContext context,
            SandboxResources resources) {
        this.profile = profile;
        this.network = network;
        this.image = image;
        this.context = context;
        this.resources = resources;
    }

    /**
     * Tries the levels in order, strongest first.
     *
     * @param demanded the only acceptable level, or null for the strongest available
     * @throws PolicyProblem if the level cannot enforce the policy
     * @throws SandboxUnavailableException if no level works, or the required level does not
     */
    DetectedLevel find(@Nullable SandboxLevel demanded) throws PolicyProblem, IOException, InterruptedException {
        List<SandboxLevel> candidates = demanded == null ? List.of(SandboxLevel.values()) : List.of(demanded);
        for (SandboxLevel level : candidates) {
            try {
                LaunchPlan plan = plan(level);
                SandboxProcess probed = probe(plan);
                return new DetectedLevel(plan, shortfalls(level, demanded), probed);
            } catch (SandboxUnavailableException e) {
                recordMissing(level, String.valueOf(e.getMessage()));
            }
        }
        String why = String.join("; ", missing.keySet());
        throw new SandboxUnavailableException(
                demanded == null
                        ? "no sandbox level is available: " + why
                        : "sandbox level " + demanded + " is not available: " + why);
    }

    /**
     * Probes a level with a new process, and returns that process if it can go on to serve a job. A process that was killed, as after a timeout, shows nothing about the level.
     *
     * @throws SandboxUnavailableException if the level does not work
     */
    private @Nullable SandboxProcess probe(LaunchPlan plan) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return probeOnce(plan);
            } catch (SandboxProcessDiedException e) {
                boolean wasKilled = e.exitCode() == KILLED || e.exitCode() < 0;
                if (attempt < ATTEMPTS
                        && (wasKilled || e.lastOutput().toString().contains("temporarily unavailable"))) {
                    continue;
                } else if (wasKilled && e.ran().compareTo(SLOW) > 0) {
                    throw new IOException(
                            "this machine is too busy to verify the sandbox: " + e.getMessage() + "; try again later",
                            e);
                }
                throw new SandboxUnavailableException(
                        wasKilled
                                ? "the sandbox probe failed: " + e.getMessage()
                                : SandboxProber.explain(plan.level(), new IOException(e.getMessage(), e)));
            }
        }
    }

    private @Nullable SandboxProcess probeOnce(LaunchPlan plan)
            throws SandboxUnavailableException, SandboxProcessDiedException, InterruptedException {
        SandboxProcess process;
        try {
            process = resources.factory(plan, context, ProcessPriority.USUAL).create();
        } catch (IOException e) {
            if (e.getCause() instanceof SandboxProcessDiedException died) {
                throw died;
            }
            throw new SandboxUnavailableException(SandboxProber.explain(plan.level(), e));
        }
        boolean isKept = false;
        try {
            Optional<String> problem = SandboxProber.problem(
                    plan, process, profile, network, resources.folder().path());
            if (problem.isPresent()) {
                throw new SandboxUnavailableException(problem.get());
            }
            // The probe runs at the usual priority.
            isKept = resources.priority() == ProcessPriority.USUAL && unloadProbe(process);
            return isKept ? process : null;
        } finally {
            if (!isKept) {
                process.close();
            }
        }
    }

    private static boolean unloadProbe(SandboxProcess process) {
        try {
            process.unloadProbe();
            return true;
        } catch (SandboxProcessDiedException e) { // the level works, and the first job gets a new process
            return false;
        }
    }

    private void recordMissing(SandboxLevel level, String what) {
        missing.computeIfAbsent(what, key -> EnumSet.noneOf(SandboxLevel.class)).add(level);
    }

    /** Returns the plan for a level, without probing it. */
    LaunchPlan plan(SandboxLevel level) throws PolicyProblem, IOException {
        if (level.isolated() && !Os.isLinux()) {
            throw new SandboxUnavailableException(
                    "OS isolation and resource limits require Linux, but this is " + Os.describe());
        }
        if (level == SandboxLevel.FULL && !profile.restrictionsBeyondIsolation().isEmpty()) {
            throw new SandboxUnavailableException("the policy contains rules that a malicious task could evade: "
                    + String.join(", ", profile.restrictionsBeyondIsolation()));
        }
        if (level.isolated()) {
            Path folder = network.hostsFile().resolveSibling("");
            return LaunchPlan.isolated(
                    level,
                    profile,
                    network,
                    image,
                    SystemCallFilter.write(folder, network.reach(), profile.runsPrograms()),
                    resources.inputs());
        }
        if (profile.scratch() && !profile.everythingInside()) {
            String why = missing.isEmpty() ? "" : ": " + String.join("; ", missing.keySet());
            throw new PolicyProblem(
                    profile.source(),
                    "grants " + PolicyFile.SCRATCH
                            + ", whose size can be limited only at the sandbox levels full and os" + why);
        }
        return LaunchPlan.bare(level, profile, network, image);
    }

    private List<String> shortfalls(SandboxLevel reached, @Nullable SandboxLevel demanded) {
        List<String> lines = new ArrayList<>();
        missing.forEach((what, levels) -> lines.add(what + ": needed for "
                + levels.stream().map(SandboxLevel::toString).collect(Collectors.joining(" and "))));
        if (demanded != null && demanded != SandboxLevel.FULL) {
            lines.add("the " + demanded
                    + " level was requested explicitly (--sandbox auto selects the strongest available level)");
        }
        if (!reached.isolated() && profile.runsPrograms()) {
            lines.add("programs that your own tasks start run without a sandbox");
        }
        if (!Os.isLinux()) {
            return lines;
        }
        if (!reached.isolated() && SystemTools.find("prlimit").isEmpty()) {
            lines.add("sandbox processes have no kernel resource limits: prlimit is not installed ("
                    + OsPackage.UTIL_LINUX.command() + ")");
        }
        if (!reached.isolated() && SystemTools.setpriv().isEmpty()) {
            lines.add(
                    SystemTools.withoutSetpriv() + ": sandbox processes could gain privileges through setuid programs");
        }
        if (reached.isolated() && profile.runsPrograms() && SystemTools.areKernelSettingsLocked()) {
            lines.add("this container allows no private /proc: programs cannot use /proc, /dev/fd or /dev/stderr");
        }
        if (SystemTools.find("setsid").isEmpty()) {
            lines.add("setsid is not installed (" + OsPackage.UTIL_LINUX.command()
                    + "): killing the worker's process group also kills the cleanup"
                    + " process, so sandbox processes may be left behind");
        }
        return lines;
    }
}
