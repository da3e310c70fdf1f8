package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import java.util.List;
import java.util.function.Function;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntrySelection;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.jspecify.annotations.Nullable;

/**
 * Writes the validated entries of one request. Each condition sees the earlier entries, but blocked requests get none
 * before all have been written. Use one instance per request.
 */
final class ConditionalWrite {
    private final SpaceState state;
    private final EntryStore store;
    private final Function<EncodedTemplate, CompiledTemplate> compiler;
    private final long party;

    /** The new ready entries. They are in no set, unless a condition had to see them. */
    private final LongList ready = new LongArrayList(1);

    private final LongList markers = new LongArrayList(0);
    private int shown;

    ConditionalWrite(SpaceState state, Function<EncodedTemplate, CompiledTemplate> compiler, long party) {
        this.state = state;
        this.store = state.store();
        this.compiler = compiler;
        this.party = party;
    }

    /** Commits the claim, if there is one, and returns the ID of each entry, or 0 if it was skipped. */
    long[] apply(@Nullable Transaction claim, List<ConditionalEntry> entries) {
        LongRBTreeSet freed = claim == null ? null : state.terminations().beginCommit(claim);
        if (freed != null) { // includes what the claim's transaction has written earlier
            freed.longStream().filter(id -> !store.visible().contains(id)).forEach(ready::add);
        }
        long[] ids = new long[entries.size()];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = isSkipped(entries.get(i)) ? 0 : write(entries.get(i), claim);
        }
        ready.subList(0, shown).forEach(store::removeFromSet);
        if (freed != null) {
            freed.addAll(ready);
        }
        state.terminations().available(freed == null ? ready : freed, AvailabilityCause.WRITTEN);
        state.matcher().offer(markers);
        return ids;
    }

    private boolean isSkipped(ConditionalEntry entry) {
        NewEntry marker = entry.marker();
        if (marker != null
                && select(new EncodedTemplate(marker.typeId(), marker.fields())).exists()) {
            return true;
        }
        for (ConditionalEntry.Unless unless : entry.unless()) {
            while (shown < ready.size()) {
                store.addToSet(ready.getLong(shown++));
            }
            EntrySelection matches = select(unless.template());
            if (unless.onlyWaiting() ? matches.isAnyWaiting() : matches.isAnyAlive() || isSkippedForDead(matches)) {
                return true;
            }
        }
        return false;
    }

    private boolean isSkippedForDead(EntrySelection matches) {
        long dead = matches.firstDead();
        if (dead >= 0) {
            store.typeOf(dead).statistics().flow().skipWrite(dead);
        }
        return dead >= 0;
    }

    private EntrySelection select(EncodedTemplate template) {
        return new EntrySelection(store, compiler.apply(template));
    }

    private long write(ConditionalEntry entry, @Nullable Transaction claim) {
        long now = state.context().nowMillis();
        long id = insert(entry.entry(), SpaceTime.after(now, entry.delayMillis()));
        state.history().writtenWithDelay(id, entry.delayMillis(), claim);
        if (entry.delayMillis() == 0) {
            ready.add(id);
        } else {
            store.setAttempts(id, new AttemptTable.Row(0, "", AttemptTable.Row.dueAfter(now, entry.delayMillis())));
            store.attempts().markTimeOfDay(id, entry.timeMillis());
        }
        NewEntry marker = entry.marker();
        if (marker != null) {
            long markerId = insert(marker, now);
            store.addToSet(markerId);
            markers.add(markerId);
        }
        return id;
    }

    private long insert(NewEntry entry, long leaseStartMillis) {
        long id = store.insert(entry, leaseStartMillis);
        store.table().chargeTo(party, id);
        return id;
    }
}
