package org.gridspace.policy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sandbox configuration compiled from a policy file: limits and paths that the operating system and the worker
 * enforce, and permissions of the JDK. Every entry of the file is either represented here or rejected;
 * none is silently ignored. Immutable.
 *
 * @param source the name of the policy file
 * @param limits the limit of every resource, in its unit
 * @param paths the files and directories that tasks may access
 * @param scratch whether tasks have a private scratch space at {@link PolicyFile#SCRATCH}
 * @param hosts the hosts to which tasks may open TCP connections; empty for no network access. The operating system can
 *     only turn network access on or off, so the sandbox process restricts the hosts
 * @param permissions the permissions that the policy grants to a job's classes, except for socket
 *     permissions, whose host names must be resolved first
 * @param everythingInside whether tasks may do anything inside the sandbox, so that only the operating system confines
 *     them; see {@link SandboxPermission}
 * @param directory the working directory of tasks; null to let the worker choose
 * @param confinement how far tasks are kept from the machine
 * @param owner what the tasks of the worker's owner get instead, or null if they get no more than others
 * @param slots the number of slots that a task occupies
 */
public record SandboxProfile(
        String source,
        Map<Resource, Long> limits,
        List<GrantedPath> paths,
        boolean scratch,
        List<GrantedHost> hosts,
        List<JobPermission> permissions,
        boolean everythingInside,
        @Nullable Path directory,
        Confinement confinement,
        @Nullable OwnerGrant owner,
        int slots) {

    /** Copies the collections and fills in the default limits of unspecified resources. */
    public SandboxProfile {
        Map<Resource, Long> all = new EnumMap<>(Resource.class);
        for (Resource resource : Resource.values()) {
            all.put(resource, limits.getOrDefault(resource, resource.standard(limits)));
        }
        limits = Map.copyOf(all);
        paths = List.copyOf(paths);
        hosts = List.copyOf(hosts);
        permissions = List.copyOf(permissions);
    }

    /** Creates a profile whose tasks run in the sandbox. */
    public SandboxProfile(
            String source,
            Map<Resource, Long> limits,
            List<GrantedPath> paths,
            boolean scratch,
            List<GrantedHost> hosts,
            List<JobPermission> permissions,
            boolean everythingInside,
            @Nullable Path directory) {
        this(
                source,
                limits,
                paths,
                scratch,
                hosts,
                permissions,
                everythingInside,
                directory,
                Confinement.SANDBOX,
                null,
                1);
    }

    /** Returns a copy with another confinement. Unconfined tasks keep only the limits, and run in this process's directory. */
    public SandboxProfile with(Confinement other) {
        OwnerGrant owners =
                owner == null ? null : new OwnerGrant(owner.profile().with(other), owner.hasShare());
        return other == Confinement.NONE
                ? new SandboxProfile(
                        source,
                        limits,
                        List.of(),
                        false,
                        List.of(),
                        List.of(),
                        true,
                        Path.of("").toAbsolutePath(),
                        other,
                        owners,
                        slots)
                : new SandboxProfile(
                        source,
                        limits,
                        paths,
                        scratch,
                        hosts,
                        permissions,
                        everythingInside,
                        directory,
                        other,
                        owners,
                        slots);
    }

    /** Returns a copy with another limit. */
    public SandboxProfile with(Resource resource, long amount) {
        Map<Resource, Long> all = new EnumMap<>(limits);
        all.put(resource, amount);
        return new SandboxProfile(
                source,
                all,
                paths,
                scratch,
                hosts,
                permissions,
                everythingInside,
                directory,
                confinement,
                owner,
                slots);
    }

    /** Returns a copy for tasks that occupy the given number of slots. */
    public SandboxProfile withSlots(int count) {
        return new SandboxProfile(
                source,
                limits,
                paths,
                scratch,
                hosts,
                permissions,
                everythingInside,
                directory,
                confinement,
                owner,
                count);
    }

    /** Returns the memory that the programs of a task may use together, in bytes. */
    public long programMemory() {
        return runsPrograms() ? limit(Resource.PROGRAM_MEMORY) * slots : 0;
    }

    /** Returns whether another profile differs from this one in more than its limits. */
    public boolean differsInAccessFrom(SandboxProfile other) {
        return !paths.equals(other.paths)
                || scratch != other.scratch
                || runsPrograms() != other.runsPrograms()
                || !hosts.equals(other.hosts)
                || !permissions.equals(other.permissions)
                || everythingInside != other.everythingInside
                || !Objects.equals(directory, other.directory);
    }

    /** Returns whether tasks may start programs inside their sandbox. */
    public boolean runsPrograms() {
        return limit(Resource.PROCESSES) > 0 && !isUnconfined();
    }

    /** Returns whether the temporary folders of tasks are in a directory of limited size on disk. */
    public boolean hasDisk() {
        return limit(Resource.DISK) > 0 && !isUnconfined();
    }

    /** Returns whether tasks may neither write the machine's files nor connect. Programs can use the sockets in granted folders. */
    public boolean confinesEffects() {
        return !isUnconfined()
                && !runsPrograms()
                && hosts.isEmpty()
                && paths.stream().noneMatch(GrantedPath::writable);
    }

    /** Returns whether tasks run as plain processes of the worker's user. */
    public boolean isUnconfined() {
        return confinement == Confinement.NONE;
    }

    /**
     * Reads and compiles a policy file.
     *
     * @throws PolicyProblem listing all problems in the file
     */
    public static SandboxProfile read(Path file) throws PolicyProblem {
        return new PolicyCompiler(PolicyFile.draft(file), null).profile();
    }

    /** Returns the profile of the default policy, which ships with Gridspace as {@code policy/worker.policy}. */
    public static SandboxProfile standard() {
        try {
            return compile(PolicyFile.standard());
        } catch (PolicyProblem e) {
            throw new IllegalStateException("the default policy is invalid", e);
        }
    }

    /** Compiles a policy. Rejects anything that a sandbox cannot enforce, and reports its position. */
    public static SandboxProfile compile(PolicyFile policy) throws PolicyProblem {
        return new PolicyCompiler(PolicyParseResult.of(policy), null).profile();
    }

    /** Describes the restrictions that the operating system cannot enforce against a hostile task, one per element. */
    public List<String> restrictionsBeyondIsolation() {
        List<String> lines = new ArrayList<>();
        for (GrantedHost host : hosts) {
            lines.add("network access limited to " + host);
        }
        for (GrantedPath path : paths) {
            if (!path.whole()) {
                lines.add("partial access to " + path.path());
            }
        }
        return lines;
    }

    /** Returns the limit of a resource, in its unit. */
    public long limit(Resource resource) {
        return limits.getOrDefault(resource, resource.standard());
    }

    /** Returns the maximum elapsed time of a task. */
    public Duration wallTime() {
        return Duration.ofMillis(limit(Resource.WALL_TIME));
    }

    /** Returns the maximum CPU time of a task across all its threads. */
    public Duration cpuTime() {
        return Duration.ofMillis(limit(Resource.CPU_TIME));
    }
}
