package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.child.image.SandboxImage;
import org.gridspace.child.protocol.ChildSettings.Guard;
import org.gridspace.disk.Os;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.jspecify.annotations.Nullable;

/**
 * Finds the strongest level that probes confirm on this machine, and what is missing for those above it. Confined to one
 * thread.
 */
final class LevelSearch {
    private final SandboxProfile profile;
    private final TaskNetwork network;
    private final SandboxImage image;
    private final ChildContext context;
    private final SandboxResources resources;
    private final Map<String, Set<SandboxLevel>> missing = new LinkedHashMap<>();

    /**
     * What was found. Immutable.
     *
     * @param plan how children are started at that level
     * @param missing what higher levels, or this one in its best form, would need; one line each, with how to get it
     */
    record Found(LaunchPlan plan, List<String> missing) {}

    LevelSearch(
            SandboxProfile profile,
            TaskNetwork network,
            SandboxImage image,
            ChildContext context,
            SandboxResources resources) {
        this.profile = profile;
        this.network = network;
        this.image = image;
        this.context = context;
        this.resources = resources;
    }

    /**
     * Tries level after level.
     *
     * @param demanded the only one that will do; null for the strongest there is
     * @throws PolicyProblem if the policy grants what the level can't hold
     * @throws SandboxUnavailable if no level holds, or the demanded one doesn't
     */
    Found find(@Nullable SandboxLevel demanded) throws PolicyProblem, IOException, InterruptedException {
        List<SandboxLevel> candidates = demanded == null ? List.of(SandboxLevel.values()) : List.of(demanded);
        for (SandboxLevel level : candidates) {
            Optional<LaunchPlan> plan = confirmed(level);
            if (plan.isPresent()) {
                return new Found(plan.get(), shortfalls(level, demanded));
            }
        }
        String why = String.join("; ", missing.keySet());
        throw new SandboxUnavailable(
                demanded == null
                        ? "no sandbox level can be reached: " + why
                        : "sandbox level " + demanded + " can't be reached: " + why);
    }

    private Optional<LaunchPlan> confirmed(SandboxLevel level) throws PolicyProblem, IOException, InterruptedException {
        try {
            LaunchPlan plan = plan(level);
            Optional<String> problem = Prober.problem(
                    plan,
                    resources.factory(plan, context, Priority.USUAL),
                    profile,
                    network,
                    resources.folder().path());
            if (problem.isEmpty()) {
                return Optional.of(plan);
            }
            miss(level, problem.get());
        } catch (SandboxUnavailable e) {
            miss(level, String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }

    private void miss(SandboxLevel level, String what) {
        missing.computeIfAbsent(what, key -> EnumSet.noneOf(SandboxLevel.class)).add(level);
    }

    private LaunchPlan plan(SandboxLevel level) throws PolicyProblem, IOException {
        if (level.isolated() && !Os.isLinux()) {
            throw new SandboxUnavailable("the sandbox's walls and limits are Linux's, and this is " + Os.other());
        }
        Guard guard = level.guard(profile);
        if (guard != Guard.NONE && !image.hasSecurityManager()) {
            throw new SandboxUnavailable("children run on Java " + image.feature()
                    + ", which has no security manager (" + OsPackage.JAVA.command()
                    + ", and start the worker with it)");
        }
        boolean isForOwnTasks = profile.everythingInside() && level != SandboxLevel.FULL;
        if (guard != Guard.ALL && !isForOwnTasks && !profile.onlyByManager().isEmpty()) {
            throw new SandboxUnavailable("the policy asks for what only a security manager holds a task to: "
                    + String.join(", ", profile.onlyByManager())
                    + (profile.everythingInside() ? "; with everythingInside there is none" : ""));
        }
        if (level.isolated()) {
            Path folder = resources.folder().path();
            return LaunchPlan.isolated(
                    level,
                    profile,
                    network,
                    image,
                    SystemCallFilter.write(folder, network.reach()),
                    resources.inputs());
        }
        if (profile.scratch() && !profile.everythingInside()) {
            String why = missing.isEmpty() ? "" : ": " + String.join("; ", missing.keySet());
            throw new PolicyProblem(
                    profile.source(),
                    "grants " + PolicyFile.SCRATCH + ", whose size only the sandbox levels full and os can hold" + why);
        }
        return LaunchPlan.bare(level, profile, network, image);
    }

    private List<String> shortfalls(SandboxLevel reached, @Nullable SandboxLevel demanded) {
        List<String> lines = new ArrayList<>();
        missing.forEach((what, levels) -> lines.add(what + ": needed for "
                + levels.stream().map(SandboxLevel::toString).collect(Collectors.joining(" and "))));
        if (demanded != null && demanded != SandboxLevel.FULL) {
            lines.add("only the " + demanded + " level was asked for (--sandbox auto takes the strongest there is)");
        }
        if (!Os.isLinux()) {
            return lines;
        }
        if (!reached.isolated() && Tools.find("prlimit").isEmpty()) {
            lines.add("the operating system limits no child: prlimit is not installed ("
                    + OsPackage.UTIL_LINUX.command() + ")");
        }
        if (!reached.isolated() && Tools.setpriv().isEmpty()) {
            lines.add(Tools.withoutSetpriv() + ": children could gain rights by programs that give them");
        }
        if (Tools.find("setsid").isEmpty()) {
            lines.add("setsid is not installed (" + OsPackage.UTIL_LINUX.command()
                    + "): who kills the worker's process group also"
                    + " kills the guardian, which would end what is left of it");
        }
        return lines;
    }
}
