package org.gridspace.webui.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.admin.action.QueueActions;
import org.gridspace.admin.action.SeenDeath;
import org.gridspace.admin.entry.SpaceEditor;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.client.SpaceClient;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FailureCause;
import org.gridspace.insight.Question;

/**
 * Implements the routes under {@code /api/spaces/NAME/dead}. A change names each of its entries, so it affects only those
 * that the caller has listed. Stateless.
 */
final class DeadEntryApi {
    private static final int MAX_ENTRIES = 4096;

    private DeadEntryApi() {}

    /** One page of dead entries, with the ID of the space in which their numbers are valid. */
    record Page(String spaceId, List<Group> groups, long reached, boolean end) {}

    /**
     * The dead entries with one reason, or with one cause and their most frequent reason.
     *
     * @param diedMillis the time of each entry's death; 0 if unknown
     * @param messages the same entries by their messages
     */
    record Group(String reason, String cause, List<Long> entries, List<Long> diedMillis, List<Message> messages) {}

    /** The dead entries with one message, and that message without its values. */
    record Message(String text, String pattern, List<Long> entries) {}

    private record Death(long entry, long millis, String reason, String cause, String message) {}

    static CompletableFuture<Page> list(SpacePoller poller, long type, Map<String, List<String>> query)
            throws IOException {
        long after = ConsoleApi.number(query.getOrDefault("after", List.of("0")).get(0));
        int typeId = (int) Math.min(Integer.MAX_VALUE, type);
        SpaceClient space = poller.space();
        Function<Death, String> key = List.of("cause").equals(query.get("by")) ? Death::cause : Death::reason;
        return space.queries()
                .look(new Question.Deaths(typeId, after), Answer.Deaths.class)
                .thenApply(page -> new Page(
                        space.address().spaceId().toString(),
                        grouped(deathsOf(page), key).map(DeadEntryApi::group).toList(),
                        page.reached(),
                        page.end()));
    }

    /** Returns the deaths of a page by entry number. */
    private static List<Death> deathsOf(Answer.Deaths page) {
        Iterator<Long> millis = page.diedMillis().iterator();
        var deaths = new ArrayList<Death>();
        for (Answer.DeadGroup group : page.groups()) {
            String cause = FailureCause.of(group.reason());
            String message = FailureCause.messageOf(group.reason());
            group.entries()
                    .forEach(entry -> deaths.add(new Death(entry, millis.next(), group.reason(), cause, message)));
        }
        deaths.sort(Comparator.comparingLong(Death::entry));
        return deaths;
    }

    private static Stream<List<Death>> grouped(List<Death> deaths, Function<Death, String> key) {
        return deaths.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream();
    }

    private static Group group(List<Death> deaths) {
        List<Message> messages = grouped(deaths, Death::message)
                .map(same -> new Message(
                        same.getFirst().message(),
                        FailureCause.patternOf(same.getFirst().reason()),
                        same.stream().map(Death::entry).toList()))
                .toList();
        return new Group(
                grouped(deaths, Death::reason)
                        .max(Comparator.comparingInt(List::size))
                        .orElseThrow()
                        .getLast()
                        .reason(),
                deaths.getLast().cause(),
                deaths.stream().map(Death::entry).toList(),
                deaths.stream().map(Death::millis).toList(),
                messages);
    }

    static CompletableFuture<?> change(SpaceEditor editor, boolean removes, JsonNode body) {
        JsonNode listed = body.path("entries");
        var entries = new ArrayList<Long>();
        listed.forEach(each -> entries.add(each.isIntegralNumber() && each.canConvertToLong() ? each.asLong() : 0));
        if (!listed.isArray()
                || entries.size() > MAX_ENTRIES
                || entries.stream().anyMatch(each -> each <= 0)) {
            throw new HttpStatusException(
                    HttpResponseStatus.BAD_REQUEST, "\"entries\" must list at most " + MAX_ENTRIES + " entry numbers");
        }
        var seen = new SeenDeath(text(body, "class"), text(body, "reason"), text(body, "cause"), text(body, "message"));
        SpaceEditor inSeenSpace = editor.onlyIn(text(body, "spaceId"));
        return SpaceEditor.call(() -> {
            QueueActions space = inSeenSpace.actions();
            List<Long> still = seen.among(entries, space);
            return Map.of("changed", removes ? space.removeDead(still) : space.revive(still));
        });
    }

    static String text(JsonNode body, String name) {
        if (body.has(name) && !body.get(name).isTextual()) {
            throw new HttpStatusException(HttpResponseStatus.BAD_REQUEST, "\"" + name + "\" must be a string");
        }
        return body.path(name).asText();
    }
}
