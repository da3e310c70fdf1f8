package org.gridspace.webui.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.gridspace.access.Right;
import org.gridspace.admin.entry.EntryBrowser;
import org.gridspace.admin.entry.EntryForm;
import org.gridspace.admin.entry.SpaceEditor;
import org.gridspace.admin.field.FullFieldValue;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.queue.ClaimLimit;
import org.gridspace.admin.queue.QueuePast;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.admin.space.SpaceRightsLookup;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.wire.ClaimRequest.Throttle;
import org.jspecify.annotations.Nullable;

/** Implements the routes under {@code /api/spaces}. Called on threads that may block. */
final class SpaceApi {
    private final LiveViewPublisher publisher;

    SpaceApi(LiveViewPublisher publisher) {
        this.publisher = publisher;
    }

    Object list() {
        return Map.of("spaces", publisher.names(), "commandOptions", publisher.commandOptions());
    }

    SpacePoller poller(ApiRequest request) {
        return publisher.of(request.segment("space"));
    }

    /** Returns the poller, or fails at once if the space did not answer the last poll, because a request would hang. */
    private SpacePoller reachable(ApiRequest request) {
        SpacePoller poller = poller(request);
        SpaceOverview last = poller.overview();
        if (last != null && last.awayMillis() > 0) {
            throw last.alerts().stream()
                    .filter(Finding::refusesInspection)
                    .map(refusal -> new HttpStatusException(
                            refusal.deniesAccess() ? HttpResponseStatus.FORBIDDEN : HttpResponseStatus.CONFLICT,
                            refusal.evidence()))
                    .findFirst()
                    .orElseGet(HttpStatusException::spaceUnavailable);
        }
        return poller;
    }

    private static SpacePoller polled(SpacePoller poller) {
        poller.seen();
        return poller;
    }

    Object history(ApiRequest request) {
        return Map.of("points", poller(request).history());
    }

    Object past(ApiRequest request, QueuePast.Range range) {
        return poller(request).past().of(request.segment("class"), range, System.currentTimeMillis());
    }

    /** Tells a page which changes to offer. Each change checks its rights again. */
    Object rights(ApiRequest request) throws IOException {
        SpacePoller poller = poller(request);
        BrowserLogin who = request.who();
        var rights = new ArrayList<Right>(
                who == null ? List.of() : who.in(poller.rights()).granted());
        int version = poller.seen().awayMillis() > 0 ? 0 : poller.space().version();
        MemberCredentials own = version == 0 ? null : poller.space().identity().credentials();
        if (own != null) { // the space checks each change against the console's member
            boolean mayBeHost = poller.space().address().host().equals(GridNetwork.LOOPBACK);
            rights.retainAll(poller.rights().of(own.member(), mayBeHost).granted());
        }
        return Map.of("rights", rights.stream().map(Right::toString).toList(), "version", version);
    }

    Object dismiss(ApiRequest request) throws IOException {
        String name = request.segment("space");
        SpaceRightsLookup rights = publisher.rights(name);
        boolean isRegistered = publisher.isRegistered(name);
        ConsolePermissions permissions = request.login().in(isRegistered ? rights : rights.lastKnown());
        permissions.require(Right.READ);
        permissions.require(Right.ADMINISTER);
        if (isRegistered) {
            throw new HttpStatusException(
                    HttpResponseStatus.CONFLICT,
                    "The space is still registered. It can be dismissed half a minute after its last host has stopped.");
        }
        publisher.grid().forget(name);
        return Map.of("done", true);
    }

    Object waits(ApiRequest request) {
        return Map.of("waits", polled(poller(request)).waits());
    }

    Object clients(ApiRequest request) {
        return Map.of("clients", polled(poller(request)).clients());
    }

    Object transactions(ApiRequest request) throws IOException {
        return poller(request).space().queries().look(new Question.Transactions(0), Answer.Transactions.class);
    }

    Object locks(ApiRequest request) throws IOException {
        return poller(request).space().queries().look(new Question.Locks(""), Answer.Locks.class);
    }

    Object dead(ApiRequest request) throws IOException {
        return DeadEntryApi.list(reachable(request), request.number("type"), request.query());
    }

    Object diagnoseWait(ApiRequest request) throws IOException {
        SpacePoller poller = reachable(request);
        long wait = request.number("number");
        return polled(poller).diagnose(wait, request.readerIn(poller.rights()));
    }

    Object story(ApiRequest request) throws IOException {
        SpacePoller poller = reachable(request);
        long entry = request.number("number");
        return new HistoryApi(poller, request.who()).find(Filter.ALL, entry, entry);
    }

    Object entry(ApiRequest request) throws IOException {
        return browser(request).inspect(request.number("number"));
    }

    private EntryBrowser browser(ApiRequest request) throws IOException {
        SpacePoller poller = reachable(request);
        return new EntryBrowser(poller, request.readerIn(poller.rights()));
    }

    Object form(ApiRequest request) throws IOException {
        SpacePoller poller = reachable(request);
        long entry = request.number("number");
        CompletableFuture<Void> readable = browser(request).requireReadable(entry);
        return SpaceEditor.call(() -> {
            readable.get();
            return EntryForm.of(poller.space(), entry);
        });
    }

    Object encodedField(ApiRequest request) throws IOException {
        return field(request).thenApply(FileDownload::encoded);
    }

    Object fieldContent(ApiRequest request) throws IOException {
        return field(request).thenApply(field -> FileDownload.of(request.number("number"), field));
    }

    Object fieldImage(ApiRequest request) throws IOException {
        return field(request).thenApply(field -> FieldImage.in(field.value()));
    }

    private CompletableFuture<FullFieldValue> field(ApiRequest request) throws IOException {
        SpacePoller poller = reachable(request);
        long entry = request.number("number");
        int index = (int) Math.min(Integer.MAX_VALUE, request.number("field"));
        SpaceClient space = poller.space();
        return browser(request)
                .requireReadable(entry)
                .thenCompose(readable -> FullFieldValue.read(space, entry, index));
    }

    Object findEntries(ApiRequest request) throws IOException {
        SpacePoller poller = reachable(request);
        JsonNode body = request.body();
        EntryBrowser browser = browser(request);
        long beyond = body.path("beyond").asLong(0);
        boolean newestFirst = body.path("newestFirst").asBoolean(false);
        int count = Math.clamp(body.path("count").asInt(100), 1, Question.MOST_LINES);
        return filter(poller, body)
                .thenCompose(wanted ->
                        SpacePoller.startQuery(() -> body.path("internal").asBoolean(true)
                                ? browser.browse(wanted, body.path("type").asInt(0), beyond, newestFirst, count)
                                : browser.browseUsersClasses(wanted, beyond, newestFirst, count)));
    }

    Object findStories(ApiRequest request) throws IOException {
        SpacePoller poller = reachable(request);
        CompletableFuture<Filter> filter = filter(poller, request.body());
        var history = new HistoryApi(poller, request.who());
        long before = request.body().path("before").asLong(Long.MAX_VALUE);
        return filter.thenCompose(wanted -> history.find(wanted, 0, before - 1));
    }

    Object diagnoseQuery(ApiRequest request) throws IOException {
        SpacePoller poller = reachable(request);
        boolean takes = !request.body().path("read").asBoolean(false);
        ConsolePermissions reader = request.readerIn(poller.rights());
        return filter(poller, request.body())
                .thenCompose(wanted -> SpacePoller.startQuery(() -> poller.diagnose(wanted, takes, reader)));
    }

    private static CompletableFuture<Filter> filter(SpacePoller poller, JsonNode body) throws IOException {
        var conditions = new ArrayList<EntryBrowser.FieldCondition>();
        for (JsonNode each : body.path("where")) {
            conditions.add(new EntryBrowser.FieldCondition(
                    each.path("field").asText(),
                    each.path("comparison").asText("is"),
                    each.path("type").asText(""),
                    each.path("value").asText()));
        }
        String className = body.path("class").asText("java.lang.Object");
        return new EntryBrowser(poller).filter(className, body.path("type").asInt(0), conditions);
    }

    Object write(ApiRequest request) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            JsonNode body = request.body();
            String className = body.path("class").asText();
            return written(() -> editor.write(className, body.path("type").asInt(0), values(body), leaseMillis(body)));
        }
    }

    Object replace(ApiRequest request) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            return written(() -> editor.replace(request.number("number"), values(request.body())));
        }
    }

    Object copy(ApiRequest request) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            JsonNode body = request.body();
            Long leaseMillis = body.hasNonNull("leaseMillis") ? leaseMillis(body) : null;
            return written(() -> editor.copy(request.number("number"), values(body), leaseMillis));
        }
    }

    Object renew(ApiRequest request) throws IOException {
        return edit(request, (editor, entry) -> editor.renew(entry, leaseMillis(request.body())));
    }

    Object throttle(ApiRequest request, Throttle.Kind kind) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            JsonNode body = request.body();
            ClaimLimit limit =
                    kind == Throttle.Kind.LIMIT ? ClaimLimit.parse(DeadEntryApi.text(body, "rate")) : ClaimLimit.NONE;
            return SpaceEditor.execute(
                    () -> editor.actions().throttle(body.path("class").asText(), kind, limit));
        }
    }

    Object retryAll(ApiRequest request) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            return SpaceEditor.call(() -> editor.actions().retry(DeadEntryApi.text(request.body(), "class")))
                    .thenApply(count -> Map.of("done", true, "changed", count));
        }
    }

    Object runSchedule(ApiRequest request) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            return SpaceEditor.execute(() -> editor.actions().runSchedule(DeadEntryApi.text(request.body(), "name")));
        }
    }

    Object reviveDead(ApiRequest request) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            return DeadEntryApi.change(editor, false, request.body());
        }
    }

    Object removeDead(ApiRequest request) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            return DeadEntryApi.change(editor, true, request.body());
        }
    }

    /** Changes the entry, blocked request or transaction whose number is in the path. */
    @FunctionalInterface
    interface Edit {
        void apply(SpaceEditor editor, long number) throws Exception;
    }

    Object edit(ApiRequest request, Edit edit) throws IOException {
        try (SpaceEditor editor = editor(request)) {
            return SpaceEditor.execute(() -> edit.apply(editor, request.number("number")));
        }
    }

    /** Returns an editor with the user's rights, for the space that the user has seen. */
    private SpaceEditor editor(ApiRequest request) throws IOException {
        ConsolePermissions permissions = request.login().in(publisher.rights(request.segment("space")));
        permissions.require(Right.READ);
        Member member = request.login().member();
        return new SpaceEditor(reachable(request), permissions)
                .onlyIn(DeadEntryApi.text(request.body(), "spaceId"))
                .inSessionOf(member == null ? "" : member.name());
    }

    private static long leaseMillis(JsonNode body) {
        long lease = body.path("leaseMillis").asLong(-1);
        if (lease == 0) {
            throw new IllegalArgumentException("A lease of 0 would remove the entry. Give a longer one.");
        }
        return lease < 0 ? Long.MAX_VALUE : lease;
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
}
