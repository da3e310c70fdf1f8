package org.gridspace.admin.entry;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gridspace.admin.session.SpaceTimeLag;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.Story;

/**
 * One page of the histories of entries, with the types that it refers to. Immutable.
 *
 * @param lagMillis the difference to add to a space time to get a time of day
 * @param problem why the space has no history, or an empty string if it has one
 */
public record EntryHistory(Answer.History answer, Map<Integer, EntryType> types, long lagMillis, String problem) {
    /** Says what a user without the right {@code administer} does not get. */
    public static final String WITHHELD =
            "Without the right 'administer', the values of removed entries are neither shown nor matched.";

    /** Asks a space. */
    public static CompletableFuture<EntryHistory> read(SpaceClient space, Question.History question) {
        return space.queries().look(question, Answer.History.class).thenCompose(answer -> {
            var numbers = new HashSet<Integer>();
            for (Story story : answer.stories()) {
                numbers.add(story.type());
                story.events().forEach(event -> event.links().forEach(link -> numbers.add(link.type())));
            }
            String problem = answer.sinceMillis() == Answer.History.OFF
                    ? "the space keeps no history, because its host was started with -Dgridspace.history=0"
                    : "";
            return space.queries()
                    .typesOf(numbers)
                    .thenCombine(
                            SpaceTimeLag.readMillis(space),
                            (types, lag) -> new EntryHistory(answer, types, lag, problem));
        });
    }

    /** Returns the type with the given ID. */
    public EntryType type(int id) {
        return types.getOrDefault(id, EntryType.ANY);
    }

    /** Returns a name such as {@code Order 7}. */
    public String label(long entry, int type) {
        return EntryType.simpleName(type(type).className()) + " " + entry;
    }

    /** Tells one of the stories in words. */
    public List<StoryFormatter.Line> lines(Story story) {
        return new StoryFormatter(this, story).lines();
    }
}
