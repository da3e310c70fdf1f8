package org.gridspace.webui.http;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gridspace.access.Right;
import org.gridspace.admin.entry.EntryHistory;
import org.gridspace.admin.entry.StoryFormatter;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Story;
import org.jspecify.annotations.Nullable;

/** Implements the routes for the histories of entries. Called on threads that may block. */
final class HistoryApi {
    private final SpacePoller poller;
    private final boolean showsRemoved;

    /** The response; {@code openapi.json} describes its components. */
    record Stories(
            List<Told> stories,
            boolean hasOlder,
            long since,
            long now,
            long lagMillis,
            String withheld,
            String problem) {}

    record Told(
            long entry,
            String name,
            String className,
            boolean gone,
            List<Field> fields,
            List<StoryFormatter.Line> lines) {}

    record Field(String name, FieldValueFormat.@Nullable DisplayValue value) {}

    /** The space sees only the console's own rights, so the console checks those of a guest. */
    HistoryApi(SpacePoller poller, @Nullable BrowserLogin who) throws IOException {
        this.poller = poller;
        this.showsRemoved = who == null
                || !who.isGuest()
                || who.in(poller.rights()).rights().contains(Right.ADMINISTER);
    }

    /** Returns the histories of the newest matching entries in a range of IDs. */
    CompletableFuture<Stories> find(Filter filter, long first, long last) {
        var question = new Question.History(filter, first, Math.max(0, last), showsRemoved);
        return SpacePoller.startQuery(() -> EntryHistory.read(poller.space(), question))
                .thenApply(HistoryApi::response);
    }

    private static Stories response(EntryHistory history) {
        Answer.History answer = history.answer();
        boolean isKept = history.problem().isEmpty();
        return new Stories(
                answer.stories().stream().map(story -> told(history, story)).toList(),
                answer.hasOlder(),
                isKept ? answer.sinceMillis() : 0,
                answer.nowMillis(),
                history.lagMillis(),
                isKept && !answer.showsRemoved() ? EntryHistory.WITHHELD : "",
                history.problem());
    }

    private static Told told(EntryHistory history, Story story) {
        EntryType type = history.type(story.type());
        List<EntryType.Field> declared = type.fields();
        List<Field> fields = IntStream.range(0, declared.size())
                .mapToObj(i -> new Field(
                        declared.get(i).name(),
                        i < story.cells().size()
                                ? FieldValueFormat.of(story.cells().get(i))
                                : null))
                .toList();
        String name = EntryType.simpleName(type.className());
        return new Told(story.entry(), name, type.className(), story.isGone(), fields, history.lines(story));
    }
}
