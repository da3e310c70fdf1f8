package org.gridspace.verify.simulation;

import java.util.Collection;
import java.util.List;
import net.jini.core.entry.Entry;
import net.jini.core.transaction.Transaction;
import net.jini.space.JavaSpace05;
import net.jini.space.MatchSet;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/** Accesses the space through the standard {@code JavaSpace05} interface. */
final class JavaSpaceApi implements SpaceApi {
    private static final long LEASE_MILLIS = 60_000;

    private final JavaSpace05 space;
    private final @Nullable Transaction transaction;

    JavaSpaceApi(JavaSpace05 space, @Nullable Transaction transaction) {
        this.space = space;
        this.transaction = transaction;
    }

    @Override
    public void write(List<RecordedEntry> items) throws Exception {
        if (items.size() == 1) {
            space.write(
                    SimulatedEntry.of(items.get(0)), transaction, items.get(0).leaseMillis());
        } else {
            space.write(
                    items.stream().map(SimulatedEntry::of).toList(),
                    transaction,
                    items.stream().map(RecordedEntry::leaseMillis).toList());
        }
    }

    @Override
    public List<Long> match(RecordedRequest.Match match) throws Exception {
        if (SpaceApi.isBatch(match)) {
            List<SimulatedEntry> templates =
                    match.keys().stream().map(SimulatedEntry::with).toList();
            Collection<?> taken = space.take(templates, transaction, match.timeoutMillis(), match.most());
            return taken.stream()
                    .map(entry -> SimulatedEntry.idOf((Entry) entry))
                    .toList();
        }
        Entry found = one(match, SimulatedEntry.with(match.keys().get(0)));
        return found == null ? List.of() : List.of(SimulatedEntry.idOf(found));
    }

    @Override
    public MatchSetCursor read(RecordedRequest.Contents contents) throws Exception {
        List<SimulatedEntry> templates =
                contents.keys().stream().map(SimulatedEntry::with).toList();
        MatchSet entries = space.contents(templates, transaction, LEASE_MILLIS, contents.most());
        return () -> {
            Entry next = entries.next();
            return next == null ? 0 : SimulatedEntry.idOf(next);
        };
    }

    private @Nullable Entry one(RecordedRequest.Match match, SimulatedEntry template) throws Exception {
        if (match.takes()) {
            return match.ifExists()
                    ? space.takeIfExists(template, transaction, match.timeoutMillis())
                    : space.take(template, transaction, match.timeoutMillis());
        }
        return match.ifExists()
                ? space.readIfExists(template, transaction, match.timeoutMillis())
                : space.read(template, transaction, match.timeoutMillis());
    }
}
