package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.HistoryRing;

/** Collects the events of one entry, and folds repeated attempts. Confined to the engine's thread. */
final class StoryBuilder {
    /** The longest attempt: a read, a take and a return. */
    private static final int ATTEMPT_EVENTS = 3;

    private final long entry;
    private final TypeNode type;
    private final boolean isGone;
    private final List<Step> steps = new ArrayList<>();
    private List<FieldPreview> cells;
    private int omitted;

    /** The entries that a commit has taken, or those that it has written. */
    static final class Links {
        private static final int MAX_SHOWN = 8;

        private final List<Story.Link> first = new ArrayList<>();
        private int count;

        void add(long entry, int type) {
            if (count++ < MAX_SHOWN) {
                first.add(new Story.Link(entry, type));
            }
        }
    }

    /** An event whose links and whose client's name may be further on in the ring. */
    private static final class Step {
        private final Story.Kind kind;
        private final long lastMillis;
        private final long client;
        private final long transaction;
        private final long delayMillis;
        private final String reason;
        private final Links links;
        private long firstMillis;
        private int times = 1;

        Step(Story.Kind kind, HistoryRing.Cursor event, Links links) {
            this.kind = kind;
            this.links = links;
            boolean isClaim = kind == Story.Kind.CLAIMED; // its delay is the time until it was recorded
            firstMillis = event.millis() - (isClaim ? event.delayMillis() : 0);
            lastMillis = firstMillis;
            client = event.client();
            transaction = event.transaction();
            delayMillis = kind.isRemoval() || isClaim ? 0 : event.delayMillis();
            reason = kind.isRemoval() ? "" : event.text();
        }

        Story.Event toEvent(String name, boolean hides) {
            return new Story.Event(
                    kind,
                    times,
                    firstMillis,
                    lastMillis,
                    client,
                    name,
                    transaction,
                    delayMillis,
                    hides ? "" : reason,
                    links.first,
                    links.count);
        }
    }

    StoryBuilder(long entry, TypeNode type, boolean isGone, List<FieldPreview> cells) {
        this.entry = entry;
        this.type = type;
        this.isGone = isGone;
        this.cells = cells;
    }

    void add(Story.Kind kind, HistoryRing.Cursor event, Links links) {
        if (kind.isReturn()
                && !steps.isEmpty()
                && steps.get(steps.size() - 1).kind.isReturn()) {
            return; // the abort that follows the release of a claim
        } else if (kind.isRemoval()) {
            cells = event.cells(type.fieldCount());
        }
        steps.add(new Step(kind, event, links));
        if (kind == Story.Kind.READ) {
            fold(1);
        }
        for (int length = 2; kind.isReturn() && length <= ATTEMPT_EVENTS; length++) {
            fold(length);
        }
        if (steps.size() > Story.MOST_EVENTS) {
            omitted += steps.remove(Story.FIRST_EVENTS).times;
        }
    }

    /** Merges the last steps with those before them, if they are of the same kinds. */
    private void fold(int length) {
        int start = steps.size() - 2 * length;
        for (int i = start; i < start + length; i++) {
            if (i < 0 || steps.get(i).kind != steps.get(i + length).kind) {
                return;
            }
        }
        for (int i = 0; i < length; i++) {
            Step earlier = steps.remove(start);
            Step later = steps.get(start + length - 1);
            later.times += earlier.times;
            later.firstMillis = earlier.firstMillis;
        }
    }

    /** A reason often quotes values, so it is withheld together with them. */
    Story build(LongFunction<String> names, boolean showsRemoved) {
        boolean hides = isGone && !showsRemoved;
        List<Story.Event> events = steps.stream()
                .map(step -> step.toEvent(names.apply(step.client), hides))
                .toList();
        return new Story(entry, type.id(), isGone, hides ? List.of() : cells, events, omitted);
    }
}
