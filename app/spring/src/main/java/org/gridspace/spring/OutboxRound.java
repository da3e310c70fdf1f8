package org.gridspace.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.gridspace.bookkeeping.OutboxReceipt;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.RequestDenied;
import org.gridspace.spring.OutboxTable.Row;
import org.gridspace.spring.OutboxTable.Span;
import org.jspecify.annotations.Nullable;

/**
 * Moves one page of rows to the space, while this process holds the outbox's lock. A round may end after any step, and the next round,
 * in any process, then continues. Confined to the relay's thread.
 *
 * <p>Consecutive writes take four steps: their entries are written together with a receipt, their rows are marked, the receipt is
 * removed, and the rows are deleted. The receipt or the mark thus always shows that a row has been written, and neither expires. A receipt
 * never outlives its rows, so one whose rows are not in this table belongs to another database.
 */
final class OutboxRound {
    private static final Logger LOG = System.getLogger(OutboxRound.class.getName());

    private final OutboxTable table;
    private final TypedSpace space;
    private final Query<OutboxReceipt> receipts;
    private final AtomicReference<@Nullable Span> examined;

    private record PendingWrite(Row row, Write write) {}

    /**
     * @param space a view that the lock guards, so that a process that has lost the lock cannot change the space
     * @param examined the rows in which an earlier round has let the removals pass
     */
    OutboxRound(OutboxTable table, TypedSpace space, AtomicReference<@Nullable Span> examined) {
        this.examined = examined;
        this.table = table;
        this.space = space;
        this.receipts = Query.of(OutboxReceipt.class).where("table").is(table.plainName());
    }

    void relayUpTo(long position) {
        try (Stream<OutboxReceipt> leftOver = space.contents(receipts)) {
            leftOver.toList().forEach(this::settle);
        }
        try {
            relay(table.rows(OutboxTable.NONE, position));
        } catch (RequestDenied e) {
            Span span = table.spanOfRemovals(Long.MAX_VALUE);
            if (span.rows() > 0 && !span.equals(examined.get())) {
                makeRoom(span.last());
                examined.set(span);
            }
            throw e;
        }
    }

    private void relay(List<Row> rows) {
        List<String> written = rows.stream().filter(Row::isWritten).map(Row::id).toList();
        if (!written.isEmpty()) {
            table.delete(written);
        }
        List<PendingWrite> writes = new ArrayList<>();
        for (Row row : rows.stream().filter(each -> !each.isWritten()).toList()) {
            Object call = restore(row);
            if (call instanceof Write write) {
                writes.add(new PendingWrite(row, write));
            } else if (call instanceof Query<?> removal) {
                write(writes);
                writes.clear();
                remove(row, removal, true);
            }
        }
        write(writes);
    }

    /** Returns a row's write or removal, or sets the row aside and returns null. */
    private @Nullable Object restore(Row row) {
        try {
            return SpaceClients.restoreCall(
                    row.payload(),
                    TestHooks.timeOfDayMillis(space.standard().address().spaceId()));
        } catch (IllegalArgumentException e) {
            setAside(row, e);
            return null;
        }
    }

    /**
     * Lets the removals pass the writes that wait, without changing the outcome. A removal that may match such a write keeps its row, so
     * that it runs again in its place. One that may change a condition of such a write does not pass.
     *
     * @param last a position that was read beforehand, because a newer removal may follow a write that commits behind this scan
     */
    private void makeRoom(long last) {
        Set<EntryType> written = new HashSet<>();
        Set<EntryType> tested = new HashSet<>();
        long after = OutboxTable.NONE;
        List<Row> page;
        do {
            page = table.rows(after, Math.min(last, table.endOfPage(after)));
            for (Row row : page) {
                after = row.position();
                Object call = row.isWritten() ? null : restore(row);
                if (call instanceof Write write) {
                    written.add(((PackedEntry) write.entry()).type());
                    tested.addAll(SpaceClients.typesOfConditions(write));
                } else if (call instanceof Query<?> removal && !mayMatch(removal, tested)) {
                    remove(row, removal, !mayMatch(removal, written));
                }
            }
        } while (!page.isEmpty());
    }

    private static boolean mayMatch(Query<?> query, Set<EntryType> types) {
        EntryType own = SpaceClients.typeOf(query);
        return types.stream().anyMatch(other -> includes(own, other) || includes(other, own));
    }

    private static boolean includes(EntryType type, EntryType subtype) {
        return type.equals(EntryType.ANY) || subtype.isOrExtends(type.className());
    }

    /** Splits a refused batch, to find the row that is at fault, or to write what still fits. */
    private void write(List<PendingWrite> batch) {
        if (batch.isEmpty()) {
            return;
        }
        List<String> ids = batch.stream().map(each -> each.row().id()).toList();
        var receipt = new OutboxReceipt(table.plainName(), UUID.randomUUID().toString(), String.join(" ", ids));
        try {
            space.writeAll(Stream.concat(batch.stream().map(PendingWrite::write), Stream.of(Write.of(receipt)))
                    .toList());
        } catch (RequestDenied | IllegalArgumentException e) {
            if (batch.size() == 1) {
                onRefusal(batch.get(0).row(), e);
            } else {
                write(batch.subList(0, batch.size() / 2));
                write(batch.subList(batch.size() / 2, batch.size()));
            }
            return;
        }
        settle(receipt);
    }

    private void settle(OutboxReceipt receipt) {
        List<String> ids = List.of(Objects.requireNonNullElse(receipt.rows, "").split(" ", -1));
        if (table.markWritten(ids)) {
            space.remove(receipts.where("id").is(Objects.requireNonNull(receipt.id)));
            table.delete(ids);
        }
    }

    /** The row is deleted before any later row is relayed, so a repetition cannot remove the entries of those. */
    private void remove(Row row, Query<?> query, boolean isFinal) {
        try {
            space.remove(query);
        } catch (RequestDenied | IllegalArgumentException e) {
            onRefusal(row, e);
            return;
        }
        if (isFinal) {
            table.delete(List.of(row.id()));
        }
    }

    /** Ends the round if waiting can help, as in a full space, because the row then keeps its place. */
    private void onRefusal(Row row, RuntimeException refusal) {
        if (refusal instanceof RequestDenied && !SpaceClients.isInvalidRequest(refusal)) {
            throw new RequestDenied(
                    "the space refuses the row with seq " + row.position() + ": " + refusal.getMessage(), refusal);
        }
        setAside(row, refusal);
    }

    private void setAside(Row row, RuntimeException reason) {
        table.setAside(row, String.valueOf(reason.getMessage()));
        LOG.log(
                Level.ERROR,
                "The row with seq " + row.position() + " in the outbox " + table + " can never be relayed: "
                        + reason.getMessage() + ". It stays in the table with the state failed, and later rows go on");
    }
}
