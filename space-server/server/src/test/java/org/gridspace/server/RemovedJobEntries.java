package org.gridspace.server;

import java.util.List;
import java.util.UUID;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.job.QueuedTaskEntry;

/** Creates job entries that a space may still store, although their class no longer exists. */
public final class RemovedJobEntries {
    private RemovedJobEntries() {}

    /** Returns a task of a job that differs from a current one only in the name of its class. */
    public static PackedEntry task(UUID job) {
        PackedEntry current = new EntryCodec().pack(QueuedTaskEntry.template(job));
        var removed = new EntryType.Level(
                "org.gridspace.job.TaskEntry", current.type().fields());
        return new PackedEntry(new EntryType(List.of(removed)), current.fields());
    }
}
