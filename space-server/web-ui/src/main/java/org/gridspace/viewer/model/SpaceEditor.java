package org.gridspace.viewer.model;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import net.jini.core.lease.Lease;
import net.jini.core.lease.LeaseDeniedException;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.Onlooker;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.TypeCount;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.server.access.Right;
import org.jspecify.annotations.Nullable;

/**
 * Performs the changes that a console user can make to a space: writing, taking and renewing entries, and ending
 * requests, transactions and jobs. If a change is not made, the exception explains why. Thread-safe; methods block.
 */
public final class SpaceEditor {
    /** The time that a master is given to cancel its job itself. */
    private static final Duration MASTER_TIMEOUT = Duration.ofSeconds(5);

    private final SpacePoller sight;

    private final ConsolePermissions permission;

    /** Creates an editor with the rights of this process. */
    public SpaceEditor(SpacePoller sight) {
        this(sight, ConsolePermissions.AS_THIS_PROCESS);
    }

    /** Creates an editor for a user who may have fewer rights than this process. */
    public SpaceEditor(SpacePoller sight, ConsolePermissions permission) {
        this.permission = permission;
        this.sight = sight;
    }

    /**
     * Writes an entry of a class that the space knows, and returns the highest entry ID after the write.
     *
     * @param className the binary name of the class
     * @param version the type ID of one version of the class, or 0 for any version that has these fields
     * @param values field values as text, by field name; omitted fields are null
     * @param leaseMillis the lease duration, or {@link Lease#FOREVER}
     */
    public long write(String className, int version, Map<String, String> values, long leaseMillis) throws Exception {
        permission.require(Right.WRITE);
        SpaceClient space = sight.space();
        Collection<EntryType> known = version == 0
                ? SpacePoller.get(space.census()).stream().map(TypeCount::type).toList()
                : SpacePoller.get(space.onlooker().typesOf(List.of(version))).values();
        EntryType type = known.stream()
                .filter(each -> each.className().equals(className)
                        && each.fields().stream()
                                .map(EntryType.Field::name)
                                .toList()
                                .containsAll(values.keySet()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The space does not know a class " + className
                        + " with the fields " + String.join(", ", values.keySet())
                        + ". Check the names on the Entries page; a program must write the first entry of a class."));
        permission.requireToChange(type);
        List<EntryType.Field> fields = type.fields();
        byte[] @Nullable [] packed = new byte[fields.size()][];
        for (int i = 0; i < packed.length; i++) {
            String text = values.get(fields.get(i).name());
            packed[i] = text == null
                    ? null
                    : FieldValueTextConverter.parse(fields.get(i).typeName(), text);
        }
        var entry = new PackedEntry(type, PackedFields.pack(packed));
        SpacePoller.get(space.writePacked(entry, leaseMillis));
        return SpacePoller.get(space.onlooker().look(new Question.Figures(), Answer.Figures.class))
                .lastEntry();
    }

    /** Takes an entry out of the space. Fails if the entry is held. */
    public void take(long entry) throws Exception {
        permission.require(Right.TAKE);
        Row.Hold hold = changeableEntry(entry).hold();
        if (hold.keeping() != Row.Keeping.FREE) {
            String who = sight.clientName(hold.client());
            String remedy = switch (hold.keeping()) {
                case TOKEN -> "It disappears when the owner releases the lock.";
                case UNCONFIRMED -> "Try again when that client's session has expired.";
                case DELAYED -> "Try again when it is due.";
                case DEAD -> "Retry or remove it instead.";
                case FREE, WRITTEN, TAKEN, READ -> "Wait for the transaction to end, or abort it.";
            };
            throw new IllegalArgumentException(
                    "Entry #" + entry + " cannot be taken because it is held" + (who.isEmpty() ? "" : " by " + who)
                            + " (" + hold.keeping().name().toLowerCase(Locale.ROOT) + "). " + remedy);
        }
        try {
            sight.space().onlooker().leaseOf(entry).cancel();
        } catch (UnknownLeaseException e) {
            throw entryNotFound(entry);
        }
    }

    /**
     * Revives or removes those of the given entries that are still dead, and returns their number. It sends one request
     * for each, because a range of IDs could include an entry that the user has not seen.
     */
    public CompletableFuture<Long> revive(List<Long> entries, boolean removes) throws IOException {
        permission.require(Right.TAKE);
        if (!removes) {
            permission.require(Right.WRITE);
        }
        Onlooker onlooker = sight.space().onlooker();
        List<CompletableFuture<Boolean>> changes =
                entries.stream().map(entry -> onlooker.revive(entry, removes)).toList();
        return CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new))
                .thenApply(all -> changes.stream().filter(CompletableFuture::join).count());
    }

    /** Renews the lease of an entry for the given duration from now. */
    public void renew(long entry, long leaseMillis) throws Exception {
        permission.require(Right.WRITE);
        changeableEntry(entry);
        SpaceLease lease = sight.space().onlooker().leaseOf(entry);
        try {
            lease.renew(leaseMillis);
        } catch (UnknownLeaseException | LeaseDeniedException e) {
            throw entryNotFound(entry);
        }
    }

    /** Returns an entry that exists and that the user may change. */
    private Row changeableEntry(long entry) throws Exception {
        Answer.Page page =
                SpacePoller.get(sight.space().onlooker().look(new Question.Inspect(entry), Answer.Page.class));
        if (page.rows().isEmpty()) {
            throw entryNotFound(entry);
        }
        Row row = page.rows().get(0);
        SpacePoller.get(sight.space().onlooker().typesOf(List.of(row.type())))
                .values()
                .forEach(permission::requireToChange);
        return row;
    }

    /** Cancels a job. The space would attribute this to the console's member, so only administrators may do it. */
    public void cancelJob(JobSummary job) throws Exception {
        permission.require(Right.ADMINISTER);
        if (!job.isOpen()) {
            throw new IllegalArgumentException("The job has already ended, so there is nothing to cancel.");
        }
        try {
            JobCanceller.cancel(sight.proxy().typed(), job, MASTER_TIMEOUT);
        } catch (GridUnavailable e) {
            throw new IOException("cannot cancel the job", e);
        }
    }

    /** Cancels a blocked request of any client. */
    public void cancel(long request) throws Exception {
        cutShort(true, request);
    }

    /** Aborts a transaction of any client. */
    public void abort(long transaction) throws Exception {
        cutShort(false, transaction);
        Answer.Transactions after = SpacePoller.get(
                sight.space().onlooker().look(new Question.Transactions(transaction - 1), Answer.Transactions.class));
        boolean goesOn = after.transactions().stream()
                .anyMatch(each ->
                        each.transaction() == transaction && !each.entries().isEmpty());
        if (goesOn) {
            throw new IllegalArgumentException("This transaction has been prepared for an external transaction"
                    + " manager, so only that manager can commit or abort it. Start the manager if it is down.");
        }
    }

    private void cutShort(boolean waits, long number) throws Exception {
        permission.require(Right.ADMINISTER);
        try {
            SpacePoller.get(sight.space().onlooker().cutShort(waits, number));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestRefused && RequestRefused.denialOf(e) == null) {
                throw new IllegalArgumentException(
                        "The request or transaction has already ended, so there is nothing to do.", e);
            }
            throw e;
        }
    }

    private static IllegalArgumentException entryNotFound(long entry) {
        return new IllegalArgumentException(
                "Entry #" + entry + " no longer exists: it was taken, or its lease expired.");
    }

    /** A change to a space that may fail. */
    @FunctionalInterface
    public interface Change {
        /** Performs the change. */
        void make() throws Exception;
    }

    /** Performs a change on the calling thread and returns its result as a completed future. */
    @SuppressWarnings("checkstyle:IllegalCatch") // every failure is returned in the future
    public static CompletableFuture<Map<String, Boolean>> execute(Change change) {
        try {
            change.make();
            return CompletableFuture.completedFuture(Map.of("done", true));
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return CompletableFuture.failedFuture(e);
        }
    }
}
