package org.gridspace.webui.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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
     * The dead entries with one reason, or with one cause and the reason of the newest. Both are empty for the remaining entries.
     *
     * @param diedMillis the time of each entry's death; 0 if unknown
     */
    record Group(String reason, String cause, List<Long> entries, List<Long> diedMillis) {}

    static CompletableFuture<Page> list(SpacePoller poller, long type, Map<String, List<String>> query)
            throws IOException {
        long after = ConsoleApi.number(query.getOrDefault("after", List.of("0")).get(0));
        int typeId = (int) Math.min(Integer.MAX_VALUE, type);
        SpaceClient space = poller.space();
        String spaceId = space.address().spaceId().toString();
        if (List.of("cause").equals(query.get("by"))) {
            return space.queries()
                    .look(new Question.Deaths(typeId, after), Answer.Deaths.class)
                    .thenApply(deaths ->
                            page(spaceId, deaths.page(), deaths.diedMillis().iterator()));
        }
        return space.queries()
                .look(new Question.Dead(typeId, after), Answer.Dead.class)
                .thenApply(dead -> page(spaceId, dead, Collections.emptyIterator()));
    }

    private static Page page(String spaceId, Answer.Dead dead, Iterator<Long> diedMillis) {
        var groups = new ArrayList<Group>();
        for (Answer.DeadGroup group : dead.groups()) {
            var times = new ArrayList<Long>();
            group.entries().forEach(entry -> times.add(diedMillis.hasNext() ? diedMillis.next() : 0));
            groups.add(new Group(group.reason(), FailureCause.of(group.reason()), group.entries(), times));
        }
        return new Page(spaceId, groups, dead.reached(), dead.end());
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
        var seen = new SpaceEditor.Seen(text(body, "class"), text(body, "reason"), text(body, "cause"));
        SpaceEditor inSeenSpace = editor.onlyIn(text(body, "spaceId"));
        return SpaceEditor.call(() -> Map.of("changed", inSeenSpace.revive(entries, seen, removes)));
    }

    static String text(JsonNode body, String name) {
        if (body.has(name) && !body.get(name).isTextual()) {
            throw new HttpStatusException(HttpResponseStatus.BAD_REQUEST, "\"" + name + "\" must be a string");
        }
        return body.path(name).asText();
    }
}
