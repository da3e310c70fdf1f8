package org.gridspace.webui.http;

import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gridspace.access.Right;
import org.gridspace.admin.entry.SpaceEditor;
import org.gridspace.admin.job.OwnerUsageSummary;
import org.gridspace.admin.queue.QueuePast;
import org.gridspace.admin.timeline.JobTimelines;
import org.gridspace.job.VoteHistoryFile;
import org.gridspace.keys.Identity;
import org.gridspace.webui.http.JobTimelineApi.Part;
import org.gridspace.webui.json.AdminJson;
import org.gridspace.wire.ClaimRequest.Throttle;

/**
 * Lists the routes under {@code /api}, which {@code openapi.json} describes, and dispatches requests to them.
 * {@link ConsoleHandler} itself answers the routes for logins, the WebSocket and that description. Thread-safe.
 *
 * <p>A route's rights decide whether it needs a login, and whether a guest must be allowed to read the space.
 * {@link GridApi} hides the jobs that a guest may not read, and {@link SpaceEditor} checks the rights for a change.
 */
final class ConsoleApi {
    static final ObjectMapper JSON = AdminJson.mapper();

    private static final Set<Right> NONE = Set.of();
    private static final Set<Right> READ = Set.of(Right.READ);
    private static final Set<Right> WRITE = Set.of(Right.READ, Right.WRITE);
    private static final Set<Right> TAKE = Set.of(Right.READ, Right.TAKE);
    private static final Set<Right> TAKE_AND_WRITE = Set.of(Right.READ, Right.TAKE, Right.WRITE);
    private static final Set<Right> ADMINISTER = Set.of(Right.READ, Right.ADMINISTER);

    private final LiveViewPublisher publisher;
    private final GridApi grid;
    private final Identity identity;
    private final List<ApiRoute> routes = new ArrayList<>();

    ConsoleApi(LiveViewPublisher publisher, JobTimelines timelines, Identity identity) {
        this.identity = identity;
        this.publisher = publisher;
        this.grid = new GridApi(publisher.grid(), new JobTimelineApi(timelines));
        addRoutes(new SpaceApi(publisher), new SavedFilterCache());
    }

    private void addRoutes(SpaceApi spaces, SavedFilterCache filters) {
        add(GET, "grid", NONE, grid::overview);
        add(GET, "workers", NONE, grid::workers);
        add(GET, "shares", NONE, r -> shares());
        add(GET, "jobs", NONE, grid::jobs);
        add(GET, "jobs/{job}", READ, grid::job);
        add(GET, "jobs/{job}/stream", READ, r -> grid.timeline(r, Part.STREAM));
        add(GET, "jobs/{job}/timings", READ, r -> grid.timeline(r, Part.TIMINGS));
        add(GET, "jobs/{job}/failures", READ, r -> grid.timeline(r, Part.FAILURES));
        add(GET, "jobs/{job}/output", READ, r -> grid.timeline(r, Part.OUTPUT));
        add(GET, "jobs/{job}/report", READ, r -> grid.timeline(r, Part.REPORT));
        add(GET, "jobs/{job}/trace", READ, r -> grid.timeline(r, Part.TRACE));
        add(GET, "jobs/{job}/stacks", WRITE, grid::stacks);
        add(POST, "jobs/{job}/cancel", ADMINISTER, grid::cancel);
        add(POST, "filters", NONE, r -> Map.of("filter", filters.save(r.body())));
        add(GET, "filters/{name}", NONE, r -> filters.named(r.segment("name")));
        add(GET, "spaces", NONE, r -> spaces.list());
        add(GET, "spaces/{space}", READ, r -> spaces.poller(r).seen());
        add(GET, "spaces/{space}/history", READ, spaces::history);
        add(GET, "spaces/{space}/queues/{class}/hour", READ, r -> spaces.past(r, QueuePast.Range.HOUR));
        add(GET, "spaces/{space}/queues/{class}/day", READ, r -> spaces.past(r, QueuePast.Range.DAY));
        add(GET, "spaces/{space}/rights", READ, spaces::rights);
        add(POST, "spaces/{space}/dismiss", ADMINISTER, spaces::dismiss);
        add(GET, "spaces/{space}/clients", READ, spaces::clients);
        add(GET, "spaces/{space}/locks", READ, spaces::locks);
        add(GET, "spaces/{space}/transactions", READ, spaces::transactions);
        add(POST, "spaces/{space}/transactions/{number}/abort", ADMINISTER, r -> spaces.edit(r, SpaceEditor::abort));
        add(GET, "spaces/{space}/waits", READ, spaces::waits);
        add(GET, "spaces/{space}/waits/{number}", READ, spaces::diagnoseWait);
        add(POST, "spaces/{space}/waits/{number}/cancel", ADMINISTER, r -> spaces.edit(r, SpaceEditor::cancel));
        add(POST, "spaces/{space}/why", READ, spaces::diagnoseQuery);
        add(POST, "spaces/{space}/stories", READ, spaces::findStories);
        add(GET, "spaces/{space}/stories/{number}", READ, spaces::story);
        add(POST, "spaces/{space}/entries", READ, spaces::findEntries);
        add(GET, "spaces/{space}/entries/{number}", READ, spaces::entry);
        add(GET, "spaces/{space}/entries/{number}/{field}", READ, spaces::encodedField);
        add(GET, "spaces/{space}/entries/{number}/{field}/content", READ, spaces::fieldContent);
        add(GET, "spaces/{space}/entries/{number}/{field}/image", READ, spaces::fieldImage);
        add(GET, "spaces/{space}/forms/{number}", READ, spaces::form);
        add(POST, "spaces/{space}/write", WRITE, spaces::write);
        add(POST, "spaces/{space}/entries/{number}/copy", WRITE, spaces::copy);
        add(POST, "spaces/{space}/entries/{number}/renew", WRITE, spaces::renew);
        add(POST, "spaces/{space}/entries/{number}/replace", TAKE_AND_WRITE, spaces::replace);
        add(POST, "spaces/{space}/entries/{number}/take", TAKE, r -> spaces.edit(r, SpaceEditor::take));
        add(POST, "spaces/{space}/entries/{number}/retry", TAKE, r -> spaces.edit(r, SpaceEditor::retry));
        add(POST, "spaces/{space}/entries/{number}/give-up", TAKE, r -> spaces.edit(r, SpaceEditor::giveUp));
        add(POST, "spaces/{space}/retry", TAKE, spaces::retryAll);
        add(POST, "spaces/{space}/schedules/run", TAKE_AND_WRITE, spaces::runSchedule);
        add(GET, "spaces/{space}/dead/{type}", READ, spaces::dead);
        add(POST, "spaces/{space}/dead/revive", TAKE_AND_WRITE, spaces::reviveDead);
        add(POST, "spaces/{space}/dead/remove", TAKE, spaces::removeDead);
        add(POST, "spaces/{space}/pause", TAKE, r -> spaces.throttle(r, Throttle.Kind.PAUSE));
        add(POST, "spaces/{space}/resume", TAKE, r -> spaces.throttle(r, Throttle.Kind.RESUME));
        add(POST, "spaces/{space}/limit", TAKE, r -> spaces.throttle(r, Throttle.Kind.LIMIT));
    }

    private Map<String, Object> shares() throws IOException {
        return Map.of(
                "shares", OwnerUsageSummary.ofAll(publisher.workers()), "records", VoteHistoryFile.recordsOf(identity));
    }

    private void add(HttpMethod method, String pattern, Set<Right> rights, ApiRoute.Handler handler) {
        routes.add(new ApiRoute(method, pattern, rights, handler));
    }

    List<ApiRoute> routes() {
        return List.copyOf(routes);
    }

    GridApi grid() {
        return grid;
    }

    /** Returns the route for the decoded segments of a path below {@code /api/}. */
    Optional<ApiRoute> find(HttpMethod method, List<String> path) {
        return routes.stream()
                .filter(route ->
                        route.method().equals(method) && route.match(path).isPresent())
                .findFirst();
    }

    /**
     * Answers a request, and may block. The space checks only the read right of the console's own member, so the console
     * checks that of a guest.
     */
    CompletableFuture<?> answer(ApiRoute route, ApiRequest request) throws IOException {
        String space = request.segments().get("space");
        BrowserLogin who = request.who();
        if (space != null && !route.changes() && who != null && who.isGuest()) {
            route.rights().forEach(who.in(publisher.rights(space))::require);
        }
        Object result = route.handler().handle(request);
        return result instanceof CompletableFuture<?> later ? later : CompletableFuture.completedFuture(result);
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
