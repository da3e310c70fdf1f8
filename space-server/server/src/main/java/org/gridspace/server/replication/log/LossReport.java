package org.gridspace.server.replication.log;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gridspace.common.QuantityFormat;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.EntryLookup;
import org.gridspace.server.replication.disk.StorageDamagedException;

/**
 * Describes the entries whose large values no replica can read.
 *
 * @param folder the folder with the files of large values
 * @param lost the entries, by ID
 * @param compared the entries that the replay of the log has compared without their values; they count as lost even if that
 *     replay has removed them
 */
public record LossReport(Path folder, SortedMap<Long, EntryLookup.Head> lost, Set<Long> compared) {
    /** Adds the compared entries to the lost ones. */
    public LossReport {
        lost = new TreeMap<>(lost);
        for (long id : compared) {
            lost.putIfAbsent(id, new EntryLookup.Head("unknown", 0));
        }
    }

    /** Returns the IDs of the lost entries. */
    public long[] ids() {
        return lost.keySet().stream().mapToLong(Long::longValue).toArray();
    }

    static String entries(int count) {
        return QuantityFormat.count(count, "entry", "entries");
    }

    /** Returns the failure of a host that finds the loss while it serves clients. */
    StorageDamagedException stop() {
        return failure(
                "The space has stopped. Its next start checks all files, and reports the whole loss and the remedy");
    }

    /** Returns the failure of a start that has checked all files. */
    public StorageDamagedException refusal() {
        return failure(otherEntries() + ". Restore the files from a copy or the space from a backup, or start"
                + " with --accept-loss to remove the lost entries. For a program's folder, run"
                + " `gridspace space local --data FOLDER --accept-loss` until it prints READY");
    }

    private String otherEntries() {
        return compared.isEmpty()
                ? "All other entries are intact"
                : "Logged requests have compared these values, and may select other entries without them, so intact"
                        + " entries can be lost too, and taken ones can return";
    }

    /** Returns the message of a replica that keeps running. */
    String onAllReplicas() {
        return String.valueOf(
                failure("Every replica has this damage. Clients that get such an entry cannot go on. Restart the"
                                + " hosts with --accept-loss to remove only the lost entries")
                        .getMessage());
    }

    private StorageDamagedException failure(String remedy) {
        String classes = byClass().entrySet().stream()
                .map(each -> each.getValue().size() + " of class " + each.getKey())
                .collect(Collectors.joining(", "));
        return new StorageDamagedException(
                folder, "the large values of " + entries(lost.size()) + " are lost (" + classes + ")", remedy);
    }

    /** Returns the message that the entries are removed, with all their IDs. */
    public String removal() {
        return "removing " + entries(lost.size()) + " whose large values are lost in " + folder
                + ", because of --accept-loss: "
                + byClass().entrySet().stream()
                        .map(each -> "class " + each.getKey() + ", IDs " + each.getValue())
                        .collect(Collectors.joining("; "))
                + ". " + otherEntries();
    }

    private Map<String, List<Long>> byClass() {
        return lost.entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> Texts.cleaned(each.getValue().className(), EntryType.MAX_NAME_LENGTH),
                        TreeMap::new,
                        Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    }
}
