package org.gridspace.server.engine.work;

import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.MultiTemplateCursor;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.EntryBatch;
import org.gridspace.server.engine.session.LeasedQueryTable;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Opens match sets (the results of {@code JavaSpace05.contents}) and reads their pages.
 *
 * <p>A match set returns each entry at most once, in ascending order of ID, provided that the entry existed when the
 * set was opened and is visible when its page is read. The cost of reading a page is proportional to its size. Under a
 * transaction, the entries of each page are read-locked.
 */
public final class MatchSetManager {
    private final EntryStore store;
    private final EntryMatcher matcher;
    private final ApplyContext context;
    private final EngineLimits limits;
    private final LeasedQueryTable<MatchSet> grants;

    MatchSetManager(EntryStore store, EntryMatcher matcher, ApplyContext context, EngineLimits limits) {
        this.store = store;
        this.matcher = matcher;
        this.context = context;
        this.limits = limits;
        this.grants = new LeasedQueryTable<>(limits.matchSets(), limits.templateBytes());
    }

    public LeasedQueryTable<MatchSet> grants() {
        return grants;
    }

    /** Opens a match set and reads its first page. If that is the only page, the set is not stored. */
    public CommandOutcome open(
            Request.OpenContents request,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction) {
        if (grants.isFull()) {
            return new CommandOutcome.Refused(
                    Refusal.LIMIT,
                    "the space has reached its limit on open match sets; cancel the leases of unused ones");
        }
        long expiresAt = SpaceTime.after(context.nowMillis(), request.leaseMillis());
        var set = new MatchSet(
                grants.nextId(), patterns, session, transaction, expiresAt, store.lastId(), request.maxEntries());
        CommandOutcome.ContentsPage page = page(set, 0, request.count(), session);
        if (page.last()) {
            return new CommandOutcome.ContentsPage(0, expiresAt, true, page.entries());
        }
        grants.add(set);
        session.storeReceipt(request.sequence(), page);
        return page;
    }

    /** Reads the page that starts after the given entry. */
    public CommandOutcome.ContentsPage page(MatchSet set, long afterEntry, int count, SessionState session) {
        Transaction transaction = set.transaction();
        long rest = set.remaining(afterEntry);
        var page = new EntryBatch(Math.min(count, rest), limits);
        var entries = new MultiTemplateCursor(store, set.patterns(), true, afterEntry, false, transaction);
        long lastOfPage = afterEntry;
        boolean more = false;
        long id;
        while (!more && (id = entries.next()) >= 0 && id <= set.upToEntry()) {
            if (page.hasRoomFor(store.table().length(id))) {
                page.add(store.found(id), 0);
                store.typeOf(id).statistics().list();
                matcher.readUnder(session, transaction, id);
                lastOfPage = id;
            } else {
                more = true;
            }
        }
        int size = page.entries().size();
        set.pageRead(afterEntry, lastOfPage, size);
        return new CommandOutcome.ContentsPage(set.id(), set.expiresAtMillis(), !more || size >= rest, page.entries());
    }

    void end(MatchSet set) {
        grants.remove(set);
    }

    /** Ends the match sets that belong to a session or transaction. */
    void endAllOwnedBy(Object owner) {
        for (long id : grants.of(owner)) {
            MatchSet set = grants.get(id);
            if (set != null) {
                end(set);
            }
        }
    }
}
