package org.gridspace.server.access;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.gridspace.entry.EntryType;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobIds;
import org.gridspace.keys.Member;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.SessionView.StoredEntry;
import org.gridspace.server.engine.SpaceEngine;

/** Answers questions about a space's jobs for connections that have no session. Confined to the space's thread. */
public record JobView(SpaceEngine engine) {
    /** Returns the running jobs of which a member has leased a task. */
    public Set<UUID> leasedBy(Member member) {
        var classifier = new EntryClassifier();
        Set<UUID> jobs = new HashSet<>();
        for (StoredEntry held : SessionView.heldBy(engine, MemberSessionIds.party(member))) {
            var entry = new EntryFields(classifier.classify(held.type()), held.fields());
            UUID job = entry.kind() == EntryKind.TASK ? entry.job() : null;
            if (job != null && isRunning(job)) {
                jobs.add(job);
            }
        }
        return jobs;
    }

    /** Returns whether an entry has contents of a job that does not belong to the given owner. No job belongs to an empty name. */
    public static boolean isOfOtherJob(String owner, EntryType type, byte[] fields) {
        var entry = new EntryFields(EntryClassifier.of(type), fields);
        UUID job = entry.job();
        return entry.kind().hasContents() && (job == null || owner.isEmpty() || !JobIds.belongsTo(job, owner));
    }

    /** Returns whether a job has its entry in the space. */
    public boolean isRunning(UUID job) {
        return SessionView.contains(engine, EntryClassifier.pack(JobEntry.template(job)));
    }
}
