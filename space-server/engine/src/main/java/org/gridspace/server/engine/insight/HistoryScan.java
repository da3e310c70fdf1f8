package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.entries.EntryScanner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.HistoryRing;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;

/**
 * Answers a {@link Question.History} in three passes. The first finds the newest matching entries in the space, the
 * second finds those in the ring, and the third collects their events. Confined to the engine's thread.
 */
final class HistoryScan implements InspectionTask {
    private final Question.History question;
    private final SpaceState state;
    private final EntryStore store;
    private final HistoryRing ring;
    private final InspectionMetadata metadata;
    private final QueryPredicates query;
    private final PredicateEvaluator onBeginnings;
    private final long startMillis;
    private final Long2ObjectRBTreeMap<TypeNode> chosen = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectOpenHashMap<StoryBuilder> stories = new Long2ObjectOpenHashMap<>();
    private final Long2ObjectOpenHashMap<String> names = new Long2ObjectOpenHashMap<>();
    private @Nullable EntryScanner present;
    private HistoryRing.Cursor cursor;
    private boolean isCollecting;
    private boolean hasOlder;

    // The events of a commit are adjacent in the ring.
    private long commit;
    private StoryBuilder.Links taken = new StoryBuilder.Links();
    private StoryBuilder.Links written = new StoryBuilder.Links();

    private HistoryScan(Question.History question, SpaceState state, HistoryRing ring, InspectionMetadata metadata) {
        this.question = question;
        this.state = state;
        this.ring = ring;
        this.metadata = metadata;
        store = state.store();
        startMillis = state.context().nowMillis();
        query = QueryPredicates.of(question.filter(), state.types().nodes());
        onBeginnings = PredicateEvaluator.byNames(
                query.tests().stream().map(HistoryScan::shortened).toList());
        List<TypeNode> types = state.types().nodes().stream()
                .filter(type -> type.hasHistory() && query.canMatchType(type))
                .toList();
        present = EntryScanner.through(store, types, store.sets(), Math.min(question.last(), store.lastId()) + 1, true);
        cursor = ring.cursor();
    }

    static InspectionTask of(Question.History question, SpaceState state, InspectionMetadata metadata) {
        HistoryRing ring = state.history().ring();
        return ring == null
                ? InspectionTask.answered(
                        new Answer.History(List.of(), false, Answer.History.OFF, metadata.nowMillis(), false))
                : InspectionTask.thorough(() -> new HistoryScan(question, state, ring, metadata));
    }

    private static Filter.Test shortened(Filter.Test test) {
        int length = Math.min(test.value().length, HistoryRing.FIELD_BYTES);
        return new Filter.Test(test.field(), test.comparison(), Arrays.copyOf(test.value(), length));
    }

    @Override
    public @Nullable Answer advance(int entries) {
        for (int i = 0; i < entries; i++) {
            if (present != null) {
                long id = present.next();
                choosePresent(id);
                if (query.evaluator().needsDisk(store, id)) {
                    break;
                }
            } else if (!cursor.next()) {
                if (isCollecting || chosen.isEmpty()) {
                    return currentAnswer();
                }
                startCollecting();
            } else if (isCollecting) {
                collect();
            } else {
                chooseRecorded();
            }
        }
        return null;
    }

    private void choosePresent(long id) {
        if (id < question.first() || hasOlder) {
            present = null;
            cursor = ring.cursor();
            if (question.first() == question.last() && !chosen.isEmpty()) {
                startCollecting();
            }
        } else if (matchesNow(id)) {
            choose(id, store.typeOf(id));
        }
    }

    private boolean matchesNow(long id) {
        return store.table().contains(id) && query.evaluator().accepts(store, id);
    }

    /** Also considers the entries that have changed their set during the first pass, which may have missed them. */
    private void chooseRecorded() {
        Story.Kind kind = cursor.kind();
        long id = cursor.entry();
        boolean isRecent = cursor.millis() >= startMillis;
        if (kind == null || !kind.isRemoval() && !isRecent || id < question.first() || id > question.last()) {
            return;
        }
        TypeNode type = Objects.requireNonNull(state.types().node(cursor.type()));
        if (query.canMatchType(type) && (isRecent && matchesNow(id) || kind.isRemoval() && matchesRemoved(type))) {
            choose(id, type);
        }
    }

    private boolean matchesRemoved(TypeNode type) {
        if (query.tests().isEmpty() || !question.showsRemoved()) {
            return query.tests().isEmpty();
        }
        List<FieldPreview> cells = cursor.cells(type.fieldCount());
        byte[] @Nullable [] values = new byte[cells.size()][];
        for (int i = 0; i < values.length; i++) {
            values[i] = cells.get(i).shown();
        }
        return onBeginnings.failed(type, PackedFields.pack(values)) == 0;
    }

    private void choose(long id, TypeNode type) {
        chosen.put(id, type);
        if (chosen.size() > Question.History.MOST_STORIES) {
            chosen.remove(chosen.firstLongKey());
            hasOlder = true;
        }
    }

    /** The stories describe this moment, at which the cursor ends. */
    private void startCollecting() {
        isCollecting = true;
        cursor = ring.cursor();
        var rows = new EntryRowFactory(state, metadata, null);
        for (var each : chosen.long2ObjectEntrySet()) {
            long id = each.getLongKey();
            boolean isGone = !store.table().contains(id);
            List<FieldPreview> cells =
                    isGone ? List.of() : rows.of(id, HistoryRing.FIELD_BYTES).cells();
            stories.put(id, new StoryBuilder(id, each.getValue(), isGone, cells));
        }
    }

    private void collect() {
        Story.Kind kind = cursor.kind();
        if (kind == null) {
            if (names.containsKey(cursor.client())) {
                names.put(cursor.client(), cursor.text());
            }
            return;
        }
        boolean commits = kind == Story.Kind.COMMITTED || kind == Story.Kind.PUBLISHED;
        if (commits) {
            if (cursor.transaction() != commit) {
                taken = new StoryBuilder.Links();
                written = new StoryBuilder.Links();
            }
            (kind == Story.Kind.COMMITTED ? taken : written).add(cursor.entry(), cursor.type());
        }
        commit = commits ? cursor.transaction() : 0;
        StoryBuilder story = stories.get(cursor.entry());
        if (story != null) {
            story.add(
                    kind, cursor, !commits ? new StoryBuilder.Links() : kind == Story.Kind.COMMITTED ? written : taken);
            names.put(cursor.client(), state.history().nameOf(cursor.client()));
        }
    }

    @Override
    public Answer currentAnswer() {
        List<Story> newestFirst = stories.keySet()
                .longStream()
                .mapToObj(id -> stories.get(id).build(names::get, question.showsRemoved()))
                .sorted((one, other) -> Long.compare(other.entry(), one.entry()))
                .toList();
        return new Answer.History(
                newestFirst, hasOlder, ring.sinceMillis(), metadata.nowMillis(), question.showsRemoved());
    }
}
