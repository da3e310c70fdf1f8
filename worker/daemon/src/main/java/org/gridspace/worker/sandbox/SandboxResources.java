package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What a sandbox needs before its level is known, and what ends last. Thread-safe.
 *
 * @param folder where its files are
 * @param inputs where inputs of jobs appear
 * @param starter starts its processes
 * @param guardian ends them when this process can't
 * @param watch ends what takes too long
 */
record SandboxResources(
        WorkFolder folder, Path inputs, Starter starter, Guardian guardian, Watch watch, Priority priority)
        implements AutoCloseable {
    /** @param inputs where another sandbox has them for this one, too; null for a folder of its own */
    static SandboxResources open(@Nullable Path inputs, Priority priority) throws IOException {
        WorkFolder folder = WorkFolder.planned();
        Guardian guardian = Guardian.of(folder.path()); // first: a process that is killed now leaves nothing either
        try {
            folder.create();
            return new SandboxResources(
                    folder, inputs == null ? folder.inputs() : inputs, new Starter(), guardian, new Watch(), priority);
        } catch (IOException e) {
            guardian.close();
            throw e;
        }
    }

    ChildFactory factory(LaunchPlan plan, ChildContext context, Priority its) {
        return new ChildFactory(
                plan, starter, guardian, folder.path(), context.granting(seenInputs(plan.level()), "read"), its);
    }

    /** What children at that level call the folder for inputs. */
    Path seenInputs(SandboxLevel level) {
        return level.isolated() ? Path.of(Walls.INPUTS) : inputs;
    }

    /** Kills the children and removes the files; the guardian sees to it that this is so when it returns. */
    @Override
    public void close() {
        watch.closeChildren();
        starter.close();
        watch.close();
        guardian.close();
        folder.close();
    }
}
