package org.gridspace.grid;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.code.BlobStore;
import org.gridspace.code.SharedValues;
import org.jspecify.annotations.Nullable;

/** What one task has captured that is too large to travel with it. Stays on the space's hosts until the task has ended. Thread-safe. */
final class Captured implements BlobStore {
    private final JobInputs inputs;
    private final @Nullable SharedValues shared;
    private final List<JobInputs.Lent> all = new ArrayList<>(); // guarded by this

    /** @param shared what the job's tasks share; null for nothing */
    Captured(JobInputs inputs, @Nullable SharedValues shared) {
        this.inputs = inputs;
        this.shared = shared;
    }

    @Override
    public @Nullable SharedValues shared() {
        return shared;
    }

    @Override
    public @Nullable String store(Content content) {
        JobInputs.Lent lent = inputs.lend(content);
        if (lent == null) {
            return null;
        }
        synchronized (this) {
            all.add(lent);
        }
        return lent.name();
    }

    /** Whether all travels with the task. */
    synchronized boolean isNothing() {
        return all.isEmpty();
    }

    /** The task has ended. */
    synchronized void end() {
        all.forEach(each -> each.end().run());
        all.clear();
    }
}
