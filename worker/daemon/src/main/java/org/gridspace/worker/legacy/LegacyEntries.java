package org.gridspace.worker.legacy;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.job.AnnouncementEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskEntry;
import org.gridspace.job.TaskQueues;

/** Converts the entries of the previous release to the current ones, and back. Stateless. */
@SuppressWarnings("deprecation")
final class LegacyEntries {
    private LegacyEntries() {}

    static JobSpecEntry toSpec(JobEntry entry, AnnouncementEntry announcement) {
        JobSpecEntry spec = copy(entry, JobEntry.class, new JobSpecEntry());
        spec.priority = announcement.priority;
        spec.code = announcement.code;
        announcement.needs().ifPresent(spec::requestOffers);
        if (announcement.inputs != null) {
            spec.inputs = Stream.of(announcement.inputs.split(","))
                    .map(JobSpecEntry::fingerprint)
                    .collect(Collectors.joining(","));
        }
        return spec;
    }

    static TaskEntry plain(Entry leased) {
        return leased instanceof LaterTaskEntry later ? later.asTask() : (TaskEntry) leased;
    }

    static QueuedTaskEntry toTask(Entry leased) {
        QueuedTaskEntry task = copy(plain(leased), TaskEntry.class, new QueuedTaskEntry());
        task.queue = TaskQueues.LEGACY;
        task.java = leased instanceof LaterTaskEntry later && later.java != null
                ? LaterTaskEntry.feature(later.java)
                : QueuedTaskEntry.OLDEST_JAVA;
        return task;
    }

    /** Copies the fields that {@code type} has to the fields with the same names in {@code to}, and returns it. */
    static <F extends Entry, T extends Entry> T copy(F from, Class<F> type, T to) {
        try {
            for (Field field : type.getFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    to.getClass().getField(field.getName()).set(to, field.get(from));
                }
            }
            return to;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    to.getClass() + " cannot represent a job entry of the previous release: it lacks a field of "
                            + type,
                    e);
        }
    }
}
