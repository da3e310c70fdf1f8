package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Story;
import org.gridspace.insight.Story.Kind;
import org.gridspace.server.engine.ReferenceHistory.Noted;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.junit.jupiter.api.Test;

/** Applies random commands to the engine and to the reference model, and compares the histories of all entries. */
class EngineHistoryModelTest {
    private static final long FIRST_SEED = Long.getLong("gridspace.model.seed", 20_270_101L);
    private static final int RUNS = Integer.getInteger("gridspace.model.runs", 6);
    private static final int STEPS = 8_000;

    @Test
    void histories_afterRandomCommands_areThoseOfTheReference() {
        Set<Kind> seen = EnumSet.noneOf(Kind.class);
        for (long seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
            var engine = new SpaceEngine(seed, EngineLimits.DEFAULT, ReferenceTransactions.POLLING);
            var reference = new ReferenceSpace(EngineLimits.DEFAULT);
            engine.keepHistory(() -> Long.MAX_VALUE, session -> "");
            run(seed, engine, reference);

            List<Story> stories = Histories.all(engine, Filter.ALL, true);
            assertThat(stories.stream().map(Story::entry).toList())
                    .as("seed %d", seed)
                    .isEqualTo(List.copyOf(reference.history.events.keySet()));
            for (Story story : stories) {
                compare("seed " + seed + ", entry " + story.entry(), story, reference);
                story.events().forEach(event -> seen.add(event.kind()));
            }
        }
        assertThat(seen).containsExactly(Kind.values());
    }

    private static void run(long seed, SpaceEngine engine, ReferenceSpace reference) {
        var source = new CommandSource(new Random(seed), reference, CommandSource.TYPES, 0);
        long[] moment = {0};
        Consumer<Command> both = command -> assertThat(Show.same(
                        reference.apply(command, moment[0], (request, outcome) -> {}),
                        engine.apply(command, moment[0], (request, outcome) -> {})))
                .as("seed %d: the outcome of %s", seed, command)
                .isTrue();
        CommandSource.TYPES.forEach(type -> both.accept(new IdempotentCommand.DefineType(type)));
        both.accept(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
        for (int step = 0; step < STEPS; step++) {
            moment[0] = source.moment();
            both.accept(source.next());
        }
    }

    private static void compare(String what, Story story, ReferenceSpace reference) {
        long id = story.entry();
        List<Noted> expected = reference.history.events.get(id);
        var told = new ArrayList<Noted>();
        story.events().forEach(event -> told.addAll(Collections.nCopies(event.times(), noted(event))));

        assertThat(told.size() + story.omitted())
                .as("%s: %s, not %s", what, told, expected)
                .isEqualTo(expected.size());
        if (told.size() == story.events().size() && story.omitted() == 0) {
            assertThat(told).as(what).isEqualTo(expected);
        } else if (story.omitted() == 0) {
            assertThat(summary(told)).as(what).isEqualTo(summary(expected));
        }
        assertThat(story.isGone())
                .as(what)
                .isEqualTo(!reference.items.containsKey(id) && !reference.claims.absent.containsKey(id));
        byte[][] values = reference.history.items.get(id).values;
        assertThat(story.cells()).as(what).hasSize(values.length);
        for (int i = 0; i < values.length; i++) {
            FieldPreview cell = story.cells().get(i);
            assertThat(cell.shown())
                    .as(what)
                    .isEqualTo(values[i] == null ? null : Arrays.copyOf(values[i], Math.min(256, values[i].length)));
        }
    }

    /** Returns what folding must preserve: the number of events of each kind, and the last of them. */
    private static Object summary(List<Noted> events) {
        var counts = new TreeMap<Kind, Integer>();
        var last = new TreeMap<Kind, Noted>();
        for (Noted event : events) {
            counts.merge(event.kind(), 1, Integer::sum);
            last.put(event.kind(), event);
        }
        return List.of(counts, last, events.get(events.size() - 1));
    }

    private static Noted noted(Story.Event event) {
        return switch (event.kind()) {
            case ABORTED, TIMED_OUT, ABANDONED -> new Noted(Kind.ABORTED, "");
            case FAILED, POSTPONED, REJECTED -> new Noted(event.kind(), event.reason());
            case WRITTEN, HELD, CLAIMED, TAKEN, REVIVED, REMOVED ->
                new Noted(event.kind(), Long.toString(event.client()));
            case PUBLISHED, COMMITTED ->
                new Noted(
                        event.kind(),
                        ReferenceHistory.links(
                                event.links().stream().map(Story.Link::entry).toList(), event.linkCount()));
            case READ, DEAD, DISCARDED, EXPIRED -> new Noted(event.kind(), "");
        };
    }
}
