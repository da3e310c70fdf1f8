package org.gridspace.webui.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.server.access.Right;
import org.gridspace.webui.model.ClaimLimit;
import org.gridspace.webui.model.ConsolePermissions;
import org.gridspace.webui.model.EntryBrowser;
import org.gridspace.webui.model.EntryForm;
import org.gridspace.webui.model.FullFieldValue;
import org.gridspace.webui.model.OwnerUsageSummary;
import org.gridspace.webui.model.SpaceEditor;
import org.gridspace.webui.model.SpaceOverview;
import org.gridspace.webui.model.SpacePoller;
import org.gridspace.webui.model.StoryFormatter;
import org.gridspace.webui.timeline.JobTimelines;
import org.gridspace.wire.ClaimRequest.Throttle;
import org.jspecify.annotations.Nullable;

/** Implements the routes under {@code /api}, which {@code openapi.json} describes. Called on threads that may block. */
final class ConsoleApi {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_ROWS = Question.MOST_LINES;

    private final LiveViewPublisher publisher;
    private final GridApi grid;
    private final SavedFilterCache filters = new SavedFilterCache();

    ConsoleApi(LiveViewPublisher publisher, JobTimelines timelines) {
        this.publisher = publisher;
        this.grid = new GridApi(publisher.grid(), new JobTimelineApi(timelines));
    }

    GridApi grid() {
        return grid;
    }

    /** Handles a GET request. A file result is sent as it is, and any other result as JSON. */
    CompletableFuture<?> get(List<String> path, Map<String, List<String>> query, @Nullable BrowserLogin who)
            throws IOException {
        if (GridApi.handles(path)) {
            Object answer = grid.get(path, query, who);
            return answer instanceof CompletableFuture<?> later ? later : done(answer);
        } else if (path.equals(List.of("spaces"))) {
            return done(Map.of("spaces", publisher.names(), "commandOptions", publisher.commandOptions()));
        } else if (path.equals(List.of("shares"))) {
            return done(Map.of("shares", OwnerUsageSummary.ofAll(publisher.workers())));
        } else if (path.size() == 2 && path.get(0).equals("filters")) {
            return done(filters.named(path.get(1)));
        } else if (path.size() < 2 || !path.get(0).equals("spaces")) {
            throw notFound();
        }
        requireReadRight(path.get(1), who);
        SpacePoller poller = publisher.of(path.get(1));
        String what = path.size() == 2 ? "" : path.get(2);
        if (path.size() <= 3) {
            return switch (what) {
                case "" -> done(overview(poller));
                case "history" -> done(Map.of("points", poller.history()));
                case "waits" -> done(Map.of("waits", waits(poller)));
                case "clients" -> done(Map.of("clients", clients(poller)));
                case "transactions" ->
                    poller.space().onlooker().look(new Question.Transactions(0), Answer.Transactions.class);
                case "locks" -> poller.space().onlooker().look(new Question.Locks(""), Answer.Locks.class);
                default -> throw notFound();
            };
        }
        reachableView(path.get(1));
        long number = number(path.get(3));
        if (DeadEntryApi.handles(path)) {
            return DeadEntryApi.list(poller, number, query);
        } else if (what.equals("waits") && path.size() == 4) {
            overview(poller);
            return poller.diagnose(number);
        } else if (what.equals("stories") && path.size() == 4) {
            return new HistoryApi(poller, who).find(Filter.ALL, number, number);
        } else if (what.equals("entries") && path.size() == 4) {
            return new EntryBrowser(poller).inspect(number);
        } else if (what.equals("forms") && path.size() == 4) {
            return SpaceEditor.call(() -> EntryForm.of(poller.space(), number));
        } else if (what.equals("entries") && path.size() <= 6) {
            return field(poller, number, path);
        }
        throw notFound();
    }

    /**
     * Handles a read-only POST request. These use POST so that search values are in the body rather than in the URL.
     */
    CompletableFuture<?> query(List<String> path, JsonNode body, @Nullable BrowserLogin who) throws IOException {
        if (path.equals(List.of("filters"))) {
            return done(Map.of("filter", filters.save(body)));
        } else if (path.size() != 3 || !path.get(0).equals("spaces")) {
            throw notFound();
        }
        requireReadRight(path.get(1), who);
        SpacePoller poller = reachableView(path.get(1));
        var entries = new EntryBrowser(poller);
        CompletableFuture<Filter> filter = entries.filter(
                body.path("class").asText("java.lang.Object"), body.path("type").asInt(0), typed(body));
        return switch (path.get(2)) {
            case "entries" ->
                filter.thenCompose(wanted -> SpacePoller.startQuery(() -> entries.browse(
                        wanted,
                        body.path("type").asInt(0),
                        body.path("beyond").asLong(0),
                        body.path("newestFirst").asBoolean(false),
                        Math.max(1, Math.min(MAX_ROWS, body.path("count").asInt(100))))));
            case "stories" -> {
                var history = new HistoryApi(poller, who);
                long before = body.path("before").asLong(Long.MAX_VALUE);
                yield filter.thenCompose(wanted -> history.find(wanted, 0, before - 1));
            }
            case "why" ->
                filter.thenCompose(wanted -> SpacePoller.startQuery(
                        () -> poller.diagnose(wanted, !body.path("read").asBoolean(false))));
            default -> throw notFound();
        };
    }

    /** Returns whether a POST request modifies the space and therefore requires a login. */
    static boolean changes(List<String> path) {
        return GridApi.isCancellation(path)
                || DeadEntryApi.handles(path)
                || path.size() == 5
                || path.size() == 3
                        && Set.of("write", "pause", "resume", "limit").contains(path.get(2));
    }

    /** Handles a POST request that modifies the space. */
    CompletableFuture<?> change(List<String> path, JsonNode body, BrowserLogin who) throws IOException {
        if (GridApi.isCancellation(path)) {
            return grid.cancel(path.get(1), who);
        }
        ConsolePermissions permission = who.in(publisher.rights(path.get(1)));
        permission.require(Right.READ);
        reachableView(path.get(1)).space().onlooker().introduceAs(StoryFormatter.CONSOLE);
        var anywhere = new SpaceEditor(reachableView(path.get(1)), permission);
        if (DeadEntryApi.handles(path)) {
            return DeadEntryApi.change(anywhere, path.get(3), body);
        }
        SpaceEditor editor = anywhere.onlyIn(DeadEntryApi.text(body, "spaceId"));
        long lease = body.path("leaseMillis").asLong(-1);
        long leaseMillis = lease < 0 ? Long.MAX_VALUE : lease;
        String className = body.path("class").asText();
        if (path.size() == 3 && path.get(2).equals("write")) {
            return written(() -> editor.write(className, body.path("type").asInt(0), values(body), leaseMillis));
        } else if (path.size() == 3) {
            var kind = Throttle.Kind.valueOf(path.get(2).toUpperCase(Locale.ROOT));
            ClaimLimit limit =
                    kind == Throttle.Kind.LIMIT ? ClaimLimit.parse(DeadEntryApi.text(body, "rate")) : ClaimLimit.NONE;
            return SpaceEditor.execute(() -> editor.throttle(className, kind, limit));
        }
        long number = number(path.get(3));
        return switch (path.get(2) + "/" + path.get(4)) {
            case "entries/replace" -> written(() -> editor.replace(number, values(body)));
            case "entries/copy" ->
                written(() -> editor.copy(number, values(body), body.hasNonNull("leaseMillis") ? leaseMillis : null));
            case "entries/take" -> SpaceEditor.execute(() -> editor.take(number));
            case "entries/renew" -> SpaceEditor.execute(() -> editor.renew(number, leaseMillis));
            case "waits/cancel" -> SpaceEditor.execute(() -> editor.cancel(number));
            case "transactions/abort" -> SpaceEditor.execute(() -> editor.abort(number));
            default -> throw notFound();
        };
    }

    private static CompletableFuture<?> written(Callable<SpaceEditor.Written> write) {
        return SpaceEditor.call(write)
                .thenApply(done -> Map.of("done", true, "entry", done.entry(), "warnings", done.warnings()));
    }

    private static Map<String, @Nullable String> values(JsonNode body) {
        var values = new LinkedHashMap<String, @Nullable String>();
        for (Map.Entry<String, JsonNode> each : body.path("values").properties()) {
            if (each.getValue().isContainerNode()) {
                throw new IllegalArgumentException("field '" + each.getKey() + "': the value must be a string or null");
            }
            values.put(
                    each.getKey(),
                    each.getValue().isNull() ? null : each.getValue().asText());
        }
        return values;
    }

    /** Checks that a guest has the read right. For the console's own member, the space itself makes this check. */
    private void requireReadRight(String space, @Nullable BrowserLogin who) throws IOException {
        if (who != null && who.isGuest()) {
            who.in(publisher.rights(space)).require(Right.READ);
        }
    }

    /**
     * Returns the view of a space, or fails immediately if the space did not respond to the last poll, because a
     * request would only hang.
     */
    private SpacePoller reachableView(String name) {
        SpacePoller poller = publisher.of(name);
        SpaceOverview last = poller.overview();
        if (last != null && last.awayMillis() > 0) {
            throw HttpStatusException.spaceUnavailable();
        }
        return poller;
    }

    private static SpaceOverview overview(SpacePoller poller) {
        return poller.seen();
    }

    private static Object waits(SpacePoller poller) {
        overview(poller);
        return poller.waits();
    }

    private static Object clients(SpacePoller poller) {
        overview(poller);
        return poller.clients();
    }

    /** Returns a field as a file: its encoded form, its content, or the image that it contains. */
    private static CompletableFuture<?> field(SpacePoller poller, long entry, List<String> path) throws IOException {
        String as = path.size() == 5 ? "" : path.get(5);
        int place = (int) Math.min(Integer.MAX_VALUE, number(path.get(4)));
        Function<FullFieldValue, Object> file = switch (as) {
            case "" -> FileDownload::encoded;
            case "content" -> field -> FileDownload.of(entry, field);
            case "image" -> field -> FieldImage.in(field.value());
            default -> throw notFound();
        };
        return FullFieldValue.read(poller.space(), entry, place).thenApply(file);
    }

    private static List<EntryBrowser.FieldCondition> typed(JsonNode body) {
        var typed = new ArrayList<EntryBrowser.FieldCondition>();
        for (JsonNode each : body.path("where")) {
            typed.add(new EntryBrowser.FieldCondition(
                    each.path("field").asText(),
                    each.path("comparison").asText("is"),
                    each.path("type").asText(""),
                    each.path("value").asText()));
        }
        return typed;
    }

    private static CompletableFuture<Object> done(Object value) {
        return CompletableFuture.completedFuture(value);
    }

    static long number(String text) {
        try {
            return Math.max(0, Long.parseLong(text));
        } catch (NumberFormatException e) {
            throw notFound();
        }
    }

    static HttpStatusException notFound() {
        return new HttpStatusException(HttpResponseStatus.NOT_FOUND, "Not found. /api/openapi.json lists the routes.");
    }

    static JsonNode parse(byte[] body) {
        try {
            JsonNode parsed = JSON.readTree(body);
            if (parsed == null || !parsed.isObject()) {
                throw new HttpStatusException(HttpResponseStatus.BAD_REQUEST, "the request body must be a JSON object");
            }
            return parsed;
        } catch (IOException e) {
            String why = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
            throw new HttpStatusException(
                    HttpResponseStatus.BAD_REQUEST, "invalid JSON: " + why + "; send one JSON object");
        }
    }
}
