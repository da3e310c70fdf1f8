package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.policy.GrantedPath;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;

/**
 * Builds the bubblewrap options for the paths that a policy grants. Stateless.
 *
 * <p>Bubblewrap resolves each path again for every sandbox process. If a granted path lies inside a writable one, a
 * task could replace a directory between the two with a symbolic link. The next process would then see the link's
 * target, and bubblewrap before 0.12 would create the mount point outside the sandbox (CVE-2026-87766). The directories
 * between the two paths are therefore made mount points too, which a task can neither rename nor delete.
 */
final class GrantedMounts {
    private GrantedMounts() {}

    /**
     * Returns the options. Outer directories come first, so that inner ones are mounted on top of them.
     *
     * @throws PolicyProblem if a symbolic link leads from a writable directory to a granted path, or into one
     */
    static List<String> of(SandboxProfile profile) throws IOException, PolicyProblem {
        TreeMap<Path, Boolean> granted = new TreeMap<>();
        profile.paths().forEach(each -> granted.merge(each.path(), each.writable(), Boolean::logicalOr));
        TreeMap<Path, Boolean> mounts = new TreeMap<>(granted);
        for (Path path : granted.keySet()) {
            requireNoLinks(profile, path);
            List<Path> between = new ArrayList<>();
            Path outer = path.getParent();
            for (; outer != null && !granted.containsKey(outer); outer = outer.getParent()) {
                between.add(outer);
            }
            if (outer != null && granted.getOrDefault(outer, false)) {
                between.forEach(each -> mounts.put(each, true));
            }
        }
        List<String> options = new ArrayList<>();
        for (Map.Entry<Path, Boolean> mount : mounts.entrySet()) {
            options.add(mount.getValue() ? "--bind" : "--ro-bind");
            options.add(mount.getKey().toRealPath().toString());
            options.add(mount.getKey().toString());
        }
        return options;
    }

    private static void requireNoLinks(SandboxProfile profile, Path path) throws IOException, PolicyProblem {
        Path real = path.toRealPath();
        for (GrantedPath outer : profile.paths()) {
            Path outerReal = outer.path().toRealPath();
            boolean isInsideByName = path.startsWith(outer.path());
            boolean isLinked = isInsideByName
                    ? !real.equals(outerReal.resolve(outer.path().relativize(path)))
                    : real.startsWith(outerReal) && !real.equals(outerReal);
            if (outer.writable() && isLinked) {
                throw new PolicyProblem(
                        profile.source(),
                        "'" + path + "' is refused: it involves a symbolic link and the writable directory '"
                                + outer.path() + "', so a task could redirect it; grant both by their real paths");
            }
        }
    }
}
