package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Row;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryLockOwner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.server.engine.session.UnconfirmedTakes;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;

/**
 * Creates the rows of an entry listing for inspection clients, such as the web console. A row shows one entry's
 * truncated field values and the client that holds the entry.
 */
final class EntryRowFactory {
    /** Maximum number of bytes shown per field in a list of entries. */
    static final int LIST_FIELD_BYTES = 256;
    /** Maximum number of bytes shown per field for a single entry. */
    static final int DETAIL_FIELD_BYTES = 64 << 10;

    private static final DiagnosedRequest NO_REQUESTER = new DiagnosedRequest(0, true, null);

    /** The fields of job entries that everyone may see, because they only count tasks and state their requirements. */
    private static final Set<String> OPEN_FIELDS =
            Set.of("job", "ofJob", "number", "count", "java", "sandbox", "owner");

    private final @Nullable String owner;
    private final EntryStore store;
    private final TransactionTable transactions;
    private final InspectionMetadata metadata;

    /** @param owner the only owner whose jobs are shown, or null to show all */
    EntryRowFactory(SpaceState state, InspectionMetadata metadata, @Nullable String owner) {
        this.owner = owner;
        this.store = state.store();
        this.transactions = state.transactions();
        this.metadata = metadata;
    }

    /** Returns whether the value of a field may not be shown. */
    boolean hides(long id, int field) {
        return isOfOtherJob(id)
                && !OPEN_FIELDS.contains(
                        store.typeOf(id).type().fields().get(field).name());
    }

    /** Returns whether testing an entry could reveal a value that may not be shown. */
    boolean hides(long id, List<Filter.Test> tests) {
        return isOfOtherJob(id) && !tests.stream().allMatch(test -> OPEN_FIELDS.contains(test.field()));
    }

    private boolean isOfOtherJob(long id) {
        return owner != null
                && store.typeOf(id).isJobEntry()
                && metadata.isOfOtherJob(
                        owner, store.typeOf(id).type(), store.largeValues().shownFields(id));
    }

    Row of(long id, int maxBytes) {
        return of(id, maxBytes, NO_REQUESTER);
    }

    /** Creates a row with the values that are on disk too. */
    Row inDetail(long id) {
        return of(id, store.largeValues().wholeFields(id), DETAIL_FIELD_BYTES, NO_REQUESTER);
    }

    /** Creates a row that shows which client keeps the entry from the given requester. */
    Row of(long id, int maxBytes, DiagnosedRequest requester) {
        return of(id, store.largeValues().shownFields(id), maxBytes, requester);
    }

    private Row of(long id, byte[] fields, int maxBytes, DiagnosedRequest requester) {
        List<FieldPreview> cells = new ArrayList<>();
        for (int at = 0; at < fields.length; at = PackedFields.next(fields, at)) {
            cells.add(hides(id, cells.size()) ? FieldPreview.HIDDEN : cell(fields, at, maxBytes));
        }
        return new Row(
                id,
                store.table().typeId(id),
                cells,
                metadata.entryWritten(id),
                store.table().expiresAtMillis(id),
                hold(id, requester.transaction()));
    }

    /** Returns the first bytes of the field that starts at offset {@code at}. */
    static FieldPreview cell(byte[] fields, int at, int maxBytes) {
        int start = PackedFields.valueStart(fields, at);
        return start < 0
                ? FieldPreview.NULL
                : cell(Arrays.copyOfRange(fields, start, PackedFields.next(fields, at)), maxBytes);
    }

    /** Returns the first bytes of a value. */
    static FieldPreview cell(byte[] value, int maxBytes) {
        return FieldPreview.of(value.length, value.length <= maxBytes ? value : Arrays.copyOf(value, maxBytes));
    }

    /** Returns when a transaction ends unless a lease is renewed. A claim has only the lease of its session. */
    static long endMillis(Transaction transaction) {
        SessionState session = transaction.session();
        return transaction.claim() == null || session == null
                ? transaction.expiresAtMillis()
                : Math.min(transaction.expiresAtMillis(), session.expiresAtMillis());
    }

    private Row.Hold hold(long id, @Nullable Transaction asking) {
        AttemptTable.Row attempts = store.attempts().get(id);
        EntryLock lock = store.lockIfAny(id);
        if (!attempts.isReady()) {
            Row.Keeping keeping = attempts.isDead() ? Row.Keeping.DEAD : Row.Keeping.DELAYED;
            return new Row.Hold(keeping, 0, 0, attempts.dueMillis(), attempts.failedAttempts(), attempts.reason());
        } else if (lock == null) {
            return Row.Hold.NONE;
        } else if (lock.taker() != null) {
            return by(Row.Keeping.TAKEN, lock.taker());
        } else if (lock.writer() != null) {
            return by(Row.Keeping.WRITTEN, lock.writer());
        } else if (!lock.readers().isEmpty()) {
            return by(Row.Keeping.READ, reader(lock.readers(), asking));
        }
        return lock.isToken() ? new Row.Hold(Row.Keeping.TOKEN, 0, 0, SpaceTime.NEVER) : Row.Hold.NONE;
    }

    /** Returns a transaction that has read the entry, preferring one other than the requester's. */
    private @Nullable Transaction reader(LongList readers, @Nullable Transaction asking) {
        boolean isOwn = asking != null && readers.getLong(0) == asking.id();
        return transactions.get(readers.getLong(isOwn && readers.size() > 1 ? 1 : 0));
    }

    private Row.Hold by(Row.Keeping keeping, @Nullable EntryLockOwner holder) {
        if (holder instanceof UnconfirmedTakes unconfirmed) {
            SessionState session = unconfirmed.session();
            return new Row.Hold(Row.Keeping.UNCONFIRMED, 0, session.number(), session.expiresAtMillis());
        } else if (holder instanceof Transaction transaction) {
            SessionState session = transaction.session();
            long client = session == null ? metadata.lastSessionOf(transaction.id()) : session.number();
            return new Row.Hold(keeping, transaction.id(), client, endMillis(transaction));
        }
        return new Row.Hold(keeping, 0, 0, SpaceTime.NEVER);
    }
}
