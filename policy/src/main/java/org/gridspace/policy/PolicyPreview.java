package org.gridspace.policy;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A policy compiled as if all its paths existed, so that it can be inspected on another machine or before the paths are
 * created. Immutable.
 *
 * @param profile the profile that results if all paths exist
 * @param absent the paths that do not exist on this machine, sorted; a sandbox cannot start while any is missing
 */
public record PolicyPreview(SandboxProfile profile, List<Path> absent) {
    /** Copies the list. */
    public PolicyPreview {
        absent = List.copyOf(absent);
    }

    /**
     * Reads and compiles a policy file.
     *
     * @throws PolicyProblem listing all problems except missing paths
     */
    public static PolicyPreview read(Path file) throws PolicyProblem {
        Set<Path> absent = new TreeSet<>();
        SandboxProfile profile = new PolicyCompiler(PolicyFile.draft(file), absent).profile();
        return new PolicyPreview(profile, List.copyOf(absent));
    }

    /** Returns the profile without the missing paths, with which a sandbox can be started on this machine. */
    public SandboxProfile withoutAbsentPaths() {
        return new SandboxProfile(
                profile.source(),
                profile.limits(),
                profile.paths().stream()
                        .filter(path -> !absent.contains(path.path()))
                        .toList(),
                profile.scratch(),
                profile.hosts(),
                profile.permissions(),
                profile.everythingInside(),
                absent.stream().anyMatch(path -> path.equals(profile.directory())) ? null : profile.directory());
    }
}
