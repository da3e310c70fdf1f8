package org.gridspace.verify.simulation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import net.jini.core.entry.Entry;
import org.gridspace.client.ScopedSession;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Simulates a task that accesses the space through its worker, by sending wire protocol requests in a session that is
 * restricted (scoped) to the entries with one key. Some requests deliberately use a key outside the scope.
 */
final class ScopedSessionWorkload {
    private static final EntryCodec CODEC = new EntryCodec();
    private static final EntryType TYPE = CODEC.typeOf(SimulatedEntry.class);
    private static final EntryType TYPE_WITH_TEXT = CODEC.typeOf(SimulatedEntry.WithText.class);
    private static final int OUT_OF_SCOPE_PERCENT = 10;

    private final ClientWorkloadLoop loop;
    private final SimulatedClient client;
    private final SimulationContext context;
    private final ScopedSession scoped;
    private final long session;
    private final int key;
    private long lastRequest;
    private int templateTypeId;

    ScopedSessionWorkload(
            ClientWorkloadLoop loop,
            SimulatedClient client,
            SimulationContext context,
            ScopedSession scoped,
            long session,
            int key) {
        this.loop = loop;
        this.client = client;
        this.context = context;
        this.scoped = scoped;
        this.session = session;
        this.key = key;
    }

    void run(int steps) {
        for (int left = steps; left > 0 && context.counters().takeStep(); left--) {
            loop.think();
            int where = context.kernel().percent(OUT_OF_SCOPE_PERCENT) ? key + 1 : key;
            RecordedRequest action = context.profile().nextOf(where);
            client.execute(session, action, () -> {
                OperationResult result = action instanceof RecordedRequest.Write write
                        ? write(write.items().get(0))
                        : match((RecordedRequest.Match) action);
                return where != key && result instanceof OperationResult.Nothing
                        ? new OperationResult.NotDone("key is outside the scope")
                        : result;
            });
        }
    }

    void close() {
        scoped.close();
    }

    private OperationResult write(RecordedEntry item) throws Exception {
        NewEntry entry = packed(SimulatedEntry.of(item));
        return answer(number ->
                new Request.Write(number, 0, new NewEntry(entry.typeId(), entry.fields(), item.leaseMillis())));
    }

    private OperationResult match(RecordedRequest.Match match) throws Exception {
        NewEntry template = packed(SimulatedEntry.with(match.keys().get(0)));
        templateTypeId = template.typeId();
        return answer(number -> new Request.Match(
                number,
                match.takes() ? MatchKind.TAKE : MatchKind.READ,
                0,
                new EncodedTemplate(template.typeId(), template.fields()),
                match.timeoutMillis(),
                0));
    }

    private NewEntry packed(Entry entry) throws Exception {
        return outcome(scoped.pack(entry));
    }

    private OperationResult answer(LongFunction<Request> request) throws Exception {
        var answered = new CompletableFuture<Reply>();
        scoped.ask(request.apply(++lastRequest), answered::complete);
        Reply reply = outcome(answered);
        if (reply instanceof Reply.Written) {
            return new OperationResult.Done();
        } else if (reply instanceof Reply.Found found) {
            EntryType type = found.typeId() == templateTypeId ? TYPE : TYPE_WITH_TEXT;
            return new OperationResult.Found(
                    List.of(SimulatedEntry.idOf(CODEC.unpack(new PackedEntry(type, found.fields())))));
        } else if (reply instanceof Reply.NothingFound) {
            return new OperationResult.Nothing();
        } else if (reply instanceof Reply.Refused refused) {
            return refused.reason() == Refusal.UNREACHABLE
                    ? new OperationResult.Unknown(refused.detail())
                    : new OperationResult.NotDone(refused.reason().toString());
        }
        throw new IllegalStateException("unexpected reply in a scoped session: " + reply);
    }

    private <T> T outcome(CompletableFuture<T> future) throws Exception {
        client.machine().await(future, Long.MAX_VALUE);
        return future.get();
    }
}
