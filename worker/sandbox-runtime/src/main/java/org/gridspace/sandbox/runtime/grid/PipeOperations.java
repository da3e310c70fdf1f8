package org.gridspace.sandbox.runtime.grid;

import java.time.Duration;
import java.util.Optional;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.PackedEntry;
import org.gridspace.task.JobOperations;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobSpaceException.Happened;
import org.gridspace.task.JobSpaceException.Reason;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Implements a task's read, take and write operations over the pipe to the worker, with or without a transaction.
 * Thread-safe.
 */
class PipeOperations implements JobOperations {
    /** The time to wait for one of Gridspace's own entries that is in use. Clients hold these entries only briefly. */
    static final long OWN_TIMEOUT_MILLIS = 10_000;

    private final TaskContext link;
    private final long transaction;

    /** The objects that all operations of one task share. */
    record TaskContext(SpaceRequester requester, EntryTypeIdCache types, JobEntryPacker job, EntryCodec codec) {}

    /** @param transaction the transaction number, or 0 for no transaction */
    PipeOperations(TaskContext link, long transaction) {
        this.link = link;
        this.transaction = transaction;
    }

    TaskContext link() {
        return link;
    }

    long transaction() {
        return transaction;
    }

    @Override
    public Duration write(Entry entry, Duration lease) {
        NewEntry written = newEntry(entry, DurationMillis.lease(lease));
        MemoryOrder.release();
        Reply reply = link.requester().call(n -> new Request.Write(n, transaction, written));
        if (!(reply instanceof Reply.Written done)) {
            throw SpaceRequester.unexpected(reply);
        }
        if (done.leaseMillis() < written.leaseMillis()) {
            link.requester()
                    .port()
                    .warn(ProgramEnvironment.SANDBOX_NOTICE + "has shortened the lease of a task's entry to "
                            + done.leaseMillis() / 1_000 + " s, the limit for untrusted workers and lenders."
                            + " Raise the job option lease(), or trust the worker's owner with trust()");
        }
        return DurationMillis.duration(done.leaseMillis());
    }

    NewEntry newEntry(Entry entry, long leaseMillis) {
        PackedEntry packed = link.job().packToWrite(entry);
        return new NewEntry(link.types().idOf(packed.type()), packed.fields(), leaseMillis);
    }

    @Override
    public <T extends Entry> Optional<T> read(T template, Duration wait) {
        return match(MatchKind.READ, template, wait);
    }

    @Override
    public <T extends Entry> Optional<T> take(T template, Duration wait) {
        return match(MatchKind.TAKE, template, wait);
    }

    @Override
    public <T extends Entry> Optional<T> readIfExists(T template, Duration wait) {
        return match(MatchKind.READ_IF_EXISTS, template, wait);
    }

    @Override
    public <T extends Entry> Optional<T> takeIfExists(T template, Duration wait) {
        return match(MatchKind.TAKE_IF_EXISTS, template, wait);
    }

    private <T extends Entry> Optional<T> match(MatchKind kind, T template, Duration wait) {
        Reply.Found found = find(kind, template, DurationMillis.timeout(wait));
        if (found == null) {
            return Optional.empty();
        }
        MemoryOrder.acquire();
        @SuppressWarnings("unchecked") // A match is an instance of the template's class or of a subclass.
        T entry = (T) unpack(found, kind.takes(), template.getClass());
        return Optional.of(entry);
    }

    /** Returns a matching entry, or null if none was found before the timeout. */
    Reply.@Nullable Found find(MatchKind kind, Entry template, long timeoutMillis) {
        EncodedTemplate pattern = templateOf(template);
        Reply reply = link.requester()
                .callInterruptibly(n -> new Request.Match(n, kind, transaction, pattern, timeoutMillis, 0));
        if (reply instanceof Reply.Found found) {
            return found;
        }
        if (reply instanceof Reply.NothingFound) {
            return null;
        }
        if (reply instanceof Reply.Withdrawn) {
            throw new JobSpaceException(Reason.INTERRUPTED, Happened.NO, "interrupted before an entry was found", null);
        }
        throw SpaceRequester.unexpected(reply);
    }

    /** Like {@link #find}, for a checkpoint, progress report or mark. Not interruptible. */
    Reply.@Nullable Found findOwn(MatchKind kind, Entry template) {
        EncodedTemplate pattern = templateOf(template);
        long millis =
                kind == MatchKind.READ ? 0 : OWN_TIMEOUT_MILLIS; // a request that may wait looks like a blocked task
        Reply reply = link.requester().call(n -> new Request.Match(n, kind, transaction, pattern, millis, 0));
        if (reply instanceof Reply.Found || reply instanceof Reply.NothingFound) {
            return reply instanceof Reply.Found found ? found : null;
        }
        throw SpaceRequester.unexpected(reply);
    }

    /** Reads one of Gridspace's own entries, which orders no shared memory. */
    Optional<SharedEntry> readOwn(SharedEntry template) {
        return Optional.ofNullable(findOwn(MatchKind.READ, template))
                .map(found -> (SharedEntry) unpack(found, false, SharedEntry.class));
    }

    /** Removes all of Gridspace's own entries that match a template. */
    void takeAll(Entry template) {
        Reply.Found found;
        do {
            found = findOwn(MatchKind.TAKE_IF_EXISTS, template);
        } while (found != null && template instanceof SharedEntry); // only marks can exist several times
    }

    private EncodedTemplate templateOf(Entry template) {
        PackedEntry packed = link.job().pack(template);
        return new EncodedTemplate(link.types().idOf(packed.type()), packed.fields());
    }

    private Entry unpack(Reply.Found found, boolean taken, Class<?> expected) {
        Happened happened = taken ? Happened.YES : Happened.NO;
        try {
            Entry entry = link.codec().unpack(new PackedEntry(link.types().typeOf(found.typeId()), found.fields()));
            if (expected.isInstance(entry)) {
                return entry;
            }
            throw new JobSpaceException(
                    Reason.UNREADABLE,
                    happened,
                    "the matching entry is not an instance of " + expected.getName(),
                    null);
        } catch (UnusableEntryException e) {
            throw new JobSpaceException(
                    Reason.UNREADABLE, happened, "cannot read the matching entry: " + describeCause(e), e);
        } catch (IllegalArgumentException e) {
            throw new JobSpaceException(Reason.UNREADABLE, happened, "the matching entry is malformed", e);
        }
    }

    private static String describeCause(UnusableEntryException e) {
        Throwable[] causes = e.nestedExceptions;
        return causes == null || causes.length == 0 ? String.valueOf(e.getMessage()) : String.valueOf(causes[0]);
    }
}
