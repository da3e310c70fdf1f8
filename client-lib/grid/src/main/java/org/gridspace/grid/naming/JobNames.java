package org.gridspace.grid.naming;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.gridspace.common.Texts;
import org.gridspace.job.JobDetailsEntry;

/**
 * The names of a job's slow and failed work, and what else only its master can say about the results. It is stored as a
 * second {@link JobDetailsEntry}, with a format byte for which the readers of {@code JobDetails} skip it. Immutable.
 *
 * @param reused the number of tasks and elements whose results have come from the cache
 * @param tasks labels such as "element 39 (broken.jpg)", by task number
 * @param failures for each cause in the job's details, the labels of its first failures
 * @param failedTasks the first tasks that have returned a failure as a value, which their workers count as successes
 */
public record JobNames(long reused, Map<Integer, String> tasks, List<List<String>> failures, Set<Integer> failedTasks) {
    /** The names of a job about which there is nothing to say. */
    public static final JobNames NONE = new JobNames(0, Map.of(), List.of(), Set.of());

    private static final int FORMAT = 'N';
    private static final int MAX_LABEL = 170;

    /** Returns the label of a task, which is its number if nothing more is known. */
    public String ofTask(int task) {
        return tasks.getOrDefault(task, "task " + task);
    }

    /** Returns the labels of the first failures with the cause that has the given position. */
    public List<String> ofCause(int position) {
        return position < failures.size() ? failures.get(position) : List.of();
    }

    /** Encodes the names. */
    public JobDetailsEntry toEntry(UUID job, long writtenMillis) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeLong(reused);
            out.writeShort(tasks.size());
            for (Map.Entry<Integer, String> task : tasks.entrySet()) {
                out.writeInt(task.getKey());
                out.writeUTF(task.getValue());
            }
            out.writeByte(failures.size());
            for (List<String> labels : failures) {
                out.writeUTF(String.join("\n", labels));
            }
            out.writeShort(failedTasks.size());
            for (int task : failedTasks) {
                out.writeInt(task);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        JobDetailsEntry entry = JobDetailsEntry.template(job);
        entry.writtenMillis = writtenMillis;
        entry.data = bytes.toByteArray();
        return entry;
    }

    /** Decodes an entry, whose content is untrusted. Returns empty if it is malformed or has another format. */
    public static Optional<JobNames> of(JobDetailsEntry entry) {
        byte[] data = entry.data;
        if (data == null || data.length == 0 || data.length > JobDetailsEntry.MAX_BYTES || data[0] != FORMAT) {
            return Optional.empty();
        }
        try (var in = new DataInputStream(new ByteArrayInputStream(data, 1, data.length - 1))) {
            var names = new JobNames(Math.max(0, in.readLong()), new HashMap<>(), new ArrayList<>(), new HashSet<>());
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                names.tasks.put(in.readInt(), cleaned(in.readUTF()));
            }
            for (int left = in.readUnsignedByte(); left > 0; left--) {
                names.failures.add(in.readUTF().lines().map(JobNames::cleaned).toList());
            }
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                names.failedTasks.add(in.readInt());
            }
            return Optional.of(names);
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    private static String cleaned(String label) {
        return Texts.cleaned(label, MAX_LABEL);
    }
}
