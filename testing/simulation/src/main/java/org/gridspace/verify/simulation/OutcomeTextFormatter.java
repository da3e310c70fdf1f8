package org.gridspace.verify.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;

/**
 * Converts command outcomes into text so that they can be compared. Equal outcomes produce equal text, and arrays are
 * represented by their content.
 */
final class OutcomeTextFormatter {
    private OutcomeTextFormatter() {}

    /** @param values has the entries of which the outcome contains only the heads */
    static String of(CommandOutcome outcome, ValueStore values) {
        if (outcome instanceof CommandOutcome.Found found) {
            return "Found[" + one(found.entry(), values) + ", " + found.transaction() + "]";
        } else if (outcome instanceof CommandOutcome.FoundBatch batch) {
            return batch.entries().stream()
                    .map(entry -> one(entry, values))
                    .collect(Collectors.joining(", ", "FoundBatch[", "]"));
        } else if (outcome instanceof CommandOutcome.Attempted attempted) {
            return attempted.entries().stream()
                    .map(each -> one(each.entry(), values) + ":" + each.transaction() + ":" + each.failedAttempts()
                            + ":" + each.reason())
                    .collect(Collectors.joining(", ", "Attempted[", "]"));
        } else if (outcome instanceof CommandOutcome.WrittenBatch written) {
            return "WrittenBatch" + Arrays.toString(written.entryIds()) + Arrays.toString(written.expiresAtMillis());
        } else if (outcome instanceof CommandOutcome.Inherited inherited) {
            return "Inherited" + Arrays.toString(inherited.registrations());
        } else if (outcome instanceof CommandOutcome.Committed committed) {
            return "Committed" + Arrays.toString(committed.entryIds());
        } else if (outcome instanceof CommandOutcome.ContentsPage page) {
            return page.entries().stream()
                    .map(entry -> one(entry, values))
                    .collect(Collectors.joining(", ", "ContentsPage[", ", " + page.contents() + "]"));
        } else if (outcome instanceof CommandOutcome.Synced synced) {
            HeapNews news = synced.news();
            long nodes = 0;
            for (HeapNews.Node node : news.nodes()) {
                nodes = 31 * nodes + one(node);
            }
            return "Synced[" + nodes + ", " + news.token() + ", " + news.signalled() + ", " + news.epoch() + ", "
                    + news.all() + ", " + news.recalls() + ", " + news.round() + "]";
        }
        return outcome.toString();
    }

    private static long one(HeapNews.Node node) {
        List<HeapPart> parts = node instanceof HeapNews.Whole whole
                ? whole.parts()
                : node instanceof HeapNews.Changed changed ? changed.parts() : List.of();
        long digest = 31 * node.node() + node.version();
        for (HeapPart part : parts) {
            digest = 31 * (31 * digest + part.at()) + Arrays.hashCode(part.bytes());
        }
        return digest;
    }

    private static String one(FoundEntry entry, ValueStore values) {
        FoundEntry.Stored stored = entry.stored();
        byte[] fields = stored == null ? entry.fields() : values.read(stored.id());
        return entry.entryId() + ":" + entry.typeId() + ":" + Arrays.hashCode(fields);
    }
}
