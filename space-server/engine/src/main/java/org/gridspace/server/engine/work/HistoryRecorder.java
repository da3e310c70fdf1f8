package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/**
 * Records what happens to entries in a {@link HistoryRing}, and tells a {@link FlowRecorder}. The history is not part of the space's state: no outcome
 * depends on it, and snapshots do not contain it. An entry must be in the table when its event is recorded. Confined to
 * the engine's thread.
 */
public final class HistoryRecorder {
    private final EntryStore store;
    private final ApplyContext context;
    private final LongOpenHashSet mentioned = new LongOpenHashSet(); // the open sessions that events refer to
    private final Long2ObjectOpenHashMap<String> loggedNames = new Long2ObjectOpenHashMap<>(); // of open sessions
    private LongFunction<String> names = session -> "";
    private final FlowRecorder flows;
    private @Nullable HistoryRing ring;
    private long actor;
    private long lastMentioned;

    HistoryRecorder(EntryStore store, ApplyContext context) {
        this.store = store;
        this.context = context;
        this.flows = new FlowRecorder(store, this::nameOf);
    }

    FlowRecorder flows() {
        return flows;
    }

    /**
     * Starts to record.
     *
     * @param limitBytes supplies the size limit, which may change; it is not called until the first page is full
     * @param clientNames returns the name of a client that is not named in the log, or an empty string
     */
    public void start(LongSupplier limitBytes, LongFunction<String> clientNames) {
        ring = new HistoryRing(limitBytes, store.lastId() == 0 ? 0 : context.nowMillis());
        names = clientNames;
    }

    /** Returns the recorded events, or null if recording has not been started. */
    public @Nullable HistoryRing ring() {
        return ring;
    }

    void name(long client, String name) {
        loggedNames.put(client, name);
    }

    /** Returns the name of an open session's client, or an empty string. */
    public String nameOf(long client) {
        return loggedNames.getOrDefault(client, names.apply(client));
    }

    /** Sets the session whose command is being applied, or null while the space acts by itself. */
    public void actAs(@Nullable SessionState session) {
        actor = session == null ? 0 : clientOf(session);
    }

    private static long clientOf(SessionState session) {
        return session.scope() == null ? session.number() : Story.TASK;
    }

    /** Records an event that the current command has caused. */
    void record(Story.Kind kind, long id, @Nullable Transaction transaction) {
        append(kind, id, actor, transaction, 0, "");
    }

    /** Records an event of a session whose request may have been blocked, and so need not be the current command. */
    void record(Story.Kind kind, long id, @Nullable Transaction transaction, SessionState session) {
        append(kind, id, clientOf(session), transaction, 0, "");
    }

    /** Records a write outside a transaction, or among the results of a claim. */
    void writtenWithDelay(long id, long delayMillis, @Nullable Transaction claim) {
        append(claim == null ? Story.Kind.WRITTEN : Story.Kind.PUBLISHED, id, actor, claim, delayMillis, "");
    }

    /** Records a claim that was made ahead. The ring stays in order of time, so the claim's age is stored as the delay. */
    void claimedAhead(Transaction transaction, Transaction.Claim claim) {
        long client = clientOf(Objects.requireNonNull(transaction.session()));
        append(
                Story.Kind.CLAIMED,
                claim.entryId(),
                client,
                transaction,
                context.nowMillis() - claim.aheadSinceMillis(),
                "");
    }

    /** Records the release of a claim, which leaves its entry in the given state. */
    void released(
            long id, @Nullable Transaction claim, ClaimRequest.Release.Kind how, String reason, AttemptTable.Row row) {
        Story.Kind kind = switch (how) {
            case FAILED, FAILED_WITH_DELAY -> Story.Kind.FAILED;
            case POSTPONED, UNREAD -> Story.Kind.POSTPONED;
            case REJECTED -> Story.Kind.REJECTED;
        };
        append(kind, id, actor, claim, row.isDelayed() ? row.dueMillis() - context.nowMillis() : 0, reason);
        if (row.isDead()) {
            append(Story.Kind.DEAD, id, 0, claim, 0, "");
        }
    }

    /** Records the name of an ended session after its events, so that the ring keeps the name as long as these. */
    void ended(SessionState session) {
        long client = session.number();
        actor = actor == client ? 0 : actor;
        String name = mentioned.remove(client) ? nameOf(client) : "";
        loggedNames.remove(client);
        if (ring != null && !name.isEmpty()) {
            ring.begin(null, context.nowMillis(), 0, 0, client, 0, HistoryRing.textBytes(name));
            ring.text(0, name);
        }
    }

    private void append(
            Story.Kind kind, long id, long client, @Nullable Transaction under, long delayMillis, String text) {
        HistoryRing to = ring;
        TypeNode type = store.typeOf(id);
        if (!type.hasHistory()) {
            return;
        }
        long now = context.nowMillis();
        flows.record(kind, id, type, client, under, now);
        if (to == null) {
            return;
        }
        if (client != lastMentioned) {
            mentioned.add(client);
            lastMentioned = client;
        }
        long transaction = under == null ? 0 : under.id();
        if (kind.isRemoval()) {
            byte[] fields = store.largeValues().shownFields(id);
            to.begin(kind, now, id, type.id(), client, transaction, HistoryRing.valueBytes(fields, type.fieldCount()));
            to.values(fields, type.fieldCount());
        } else {
            to.begin(kind, now, id, type.id(), client, transaction, HistoryRing.textBytes(text));
            if (delayMillis > 0 || !text.isEmpty()) {
                to.text(delayMillis, text);
            }
        }
    }
}
