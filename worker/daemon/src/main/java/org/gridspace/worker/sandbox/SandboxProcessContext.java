package org.gridspace.worker.sandbox;

import java.io.FilePermission;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.disk.Os;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings.PermissionSpec;
import org.jspecify.annotations.Nullable;

/**
 * The settings and services that all processes of a sandbox share. Immutable, except for the watchdog, which is
 * thread-safe.
 *
 * @param profile the compiled policy
 * @param settings the policy in the form that is sent to a sandbox process
 * @param watchdog kills processes that exceed their time limits
 * @param measured where the worker measures a process's resource usage, or null if it does not measure the
 *     process or the system is not Linux
 */
record SandboxProcessContext(
        SandboxProfile profile,
        SandboxProcessSettings settings,
        Watchdog watchdog,
        ResourceUsageMonitor.@Nullable Layout measured) {
    static SandboxProcessContext of(SandboxProfile profile, Watchdog watchdog) {
        List<PermissionSpec> permits = new ArrayList<>();
        profile.permissions().forEach(p -> permits.add(new PermissionSpec(p.className(), p.target(), p.actions())));
        if (profile.everythingInside()) {
            permits.add(files(BubblewrapArgs.scratch(profile), "read,write,delete"));
        }
        SandboxProcessSettings settings = new SandboxProcessSettings(
                Math.toIntExact(profile.limit(Resource.RESULT)), profile.limit(Resource.OUTPUT), permits);
        return new SandboxProcessContext(profile, settings, watchdog, null);
    }

    private static PermissionSpec files(Path folder, String actions) {
        return new PermissionSpec(FilePermission.class.getName(), folder + "/-", actions);
    }

    /** Returns a copy that also grants tasks the given actions on the contents of a directory. */
    SandboxProcessContext granting(Path folder, String actions) {
        return new SandboxProcessContext(profile, settings.with(List.of(files(folder, actions))), watchdog, measured);
    }

    /**
     * Returns a copy for a process at the given sandbox level.
     *
     * @param scratch the scratch directory as the process sees it
     * @param disk its directory on disk as the worker sees it, if it has one
     */
    SandboxProcessContext at(SandboxLevel level, Path scratch, @Nullable Path disk) {

        var layout = new ResourceUsageMonitor.Layout(level.isolated(), profile.scratch() ? scratch : null, disk);
        return new SandboxProcessContext(
                profile, settings, watchdog, Os.isLinux() && !profile.isUnconfined() ? layout : null);
    }
}
