package org.gridspace.worker.sandbox;

import java.io.FilePermission;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.child.protocol.ChildSettings;
import org.gridspace.child.protocol.ChildSettings.Guard;
import org.gridspace.child.protocol.ChildSettings.Permit;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;

/**
 * What all children of a sandbox share. Immutable but for the watch, which is thread-safe.
 *
 * @param profile what the policy says
 * @param settings the same as a child is told it
 * @param watch ends what takes too long
 * @param measures whether the worker measures what a child uses, as nobody does inside
 */
record ChildContext(SandboxProfile profile, ChildSettings settings, Watch watch, boolean measures) {
    static ChildContext of(SandboxProfile profile, TaskNetwork network, Watch watch) {
        List<Permit> permits = new ArrayList<>(network.permits());
        profile.permissions().forEach(p -> permits.add(new Permit(p.className(), p.target(), p.actions())));
        if (profile.everythingInside()) {
            permits.add(files(Walls.scratch(profile), "read,write,delete"));
        }
        ChildSettings settings = new ChildSettings(
                Math.toIntExact(profile.limit(Resource.RESULT)),
                profile.limit(Resource.OUTPUT),
                Math.toIntExact(profile.limit(Resource.THREADS)),
                Math.toIntExact(profile.limit(Resource.FILES)),
                permits);
        return new ChildContext(profile, settings, watch, false);
    }

    private static Permit files(Path folder, String actions) {
        return new Permit(FilePermission.class.getName(), folder + "/-", actions);
    }

    /** The same for children whose tasks may also do that with what is in the folder. */
    ChildContext granting(Path folder, String actions) {
        return new ChildContext(profile, settings.with(List.of(files(folder, actions))), watch, measures);
    }

    /** The same for children at that level. */
    ChildContext at(SandboxLevel level) {
        Guard guard = level.guard(profile);
        boolean measures = profile.scratch() && level.isolated() && guard != Guard.ALL;
        return new ChildContext(profile, settings.guarded(guard), watch, measures);
    }
}
