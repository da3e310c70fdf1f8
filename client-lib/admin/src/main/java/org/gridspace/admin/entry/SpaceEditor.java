package org.gridspace.admin.entry;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import net.jini.core.lease.Lease;
import net.jini.core.lease.LeaseDeniedException;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.access.Right;
import org.gridspace.admin.action.QueueActions;
import org.gridspace.admin.field.FieldEncoder;
import org.gridspace.admin.field.FullFieldValue;
import org.gridspace.admin.field.RowFields;
import org.gridspace.admin.job.JobCanceller;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.session.Answers;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.TypeCount;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Performs the changes that a console user can make to a space: writing, editing, taking and renewing entries, and
 * ending requests, transactions and jobs. If a change is not made, the exception explains why. Thread-safe; methods block.
 */
public final class SpaceEditor implements AutoCloseable {
    /** The time that a master is given to cancel its job itself. */
    private static final Duration MASTER_TIMEOUT = Duration.ofSeconds(5);

    /** The time for reading one large field, which takes many requests. */
    private static final Duration FIELD_TIMEOUT = Duration.ofMinutes(1);

    /** An entry that returns goes straight to the next blocked take, so it may never be free. */
    private static final String STOP_CONSUMERS = " If the entry keeps being taken, stop its consumers first.";

    private final SpacePoller poller;

    private final ConsolePermissions permission;

    private final String spaceId;
    private final @Nullable SpaceClient session;

    /** Creates an editor with the rights of this process. */
    public SpaceEditor(SpacePoller poller) {
        this(poller, ConsolePermissions.AS_THIS_PROCESS);
    }

    /** Creates an editor for a user who may have fewer rights than this process. */
    public SpaceEditor(SpacePoller poller, ConsolePermissions permission) {
        this(poller, permission, "", null);
    }

    private SpaceEditor(
            SpacePoller poller, ConsolePermissions permission, String spaceId, @Nullable SpaceClient session) {
        this.session = session;
        this.permission = permission;
        this.poller = poller;
        this.spaceId = spaceId;
    }

    /**
     * Returns an editor that refuses to change any other space, because a space that restarts without its data reuses
     * numbers.
     *
     * @param id the ID of the space that the user has seen, or an empty string for any
     */
    public SpaceEditor onlyIn(String id) {
        return new SpaceEditor(poller, permission, id, session);
    }

    /**
     * Returns an editor with a session of its own, because the history knows only the names of sessions. It must be closed.
     *
     * @param member the name of the member who uses the console, or an empty string in a grid without credentials
     */
    public SpaceEditor inSessionOf(String member) throws IOException {
        SpaceClient shared = space();
        SpaceAddress known = shared.address();
        HostPort leader = HostPort.parse(shared.queries().place(), known.port());
        SpaceClient own = SpaceClient.connect(
                new SpaceAddress(leader.host(), leader.port(), known.spaceId(), known.name(), known.replicas()),
                shared.identity());
        own.queries().introduceAs(StoryFormatter.consoleOf(member));
        return new SpaceEditor(poller, permission, spaceId, own);
    }

    /** Closes the editor's own session, if it has one. */
    @Override
    public void close() {
        if (session != null) {
            session.close();
        }
    }

    private SpaceClient space() throws IOException {
        SpaceClient space = session == null ? poller.space() : session;
        if (!spaceId.isEmpty() && !spaceId.equals(space.address().spaceId().toString())) {
            throw new IllegalArgumentException("The space has been replaced, so nothing was changed. Reload the page.");
        }
        return space;
    }

    /**
     * The result of a write.
     *
     * @param entry the ID of the new entry
     * @param warnings one sentence for each value that could not be verified
     */
    public record Written(long entry, List<String> warnings) {}

    /**
     * Writes an entry of a class that the space knows.
     *
     * @param className the binary name of the class
     * @param version the type ID of one version of the class, or 0 for any version that has these fields
     * @param values field values as text, by field name; omitted fields are null
     * @param leaseMillis the lease duration, or {@link Lease#FOREVER}
     */
    public Written write(String className, int version, Map<String, @Nullable String> values, long leaseMillis)
            throws Exception {
        permission.require(Right.WRITE);
        SpaceClient space = space();
        Collection<EntryType> known = version == 0
                ? Answers.get(space.census()).stream().map(TypeCount::type).toList()
                : Answers.get(space.queries().typesOf(List.of(version))).values();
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
        var all = new LinkedHashMap<String, @Nullable String>();
        type.fields().forEach(field -> all.put(field.name(), values.get(field.name())));
        var encoder = new FieldEncoder(space, type);
        PackedEntry entry = encoder.change(PackedFields.pack(new byte[type.fieldCount()][]), all);
        return new Written(Answers.get(space.queries().write(entry, leaseMillis)), encoder.warnings());
    }

    /**
     * Writes a copy of an entry. The copy is available at once.
     *
     * @param changes new values as text, or null, by field name; the other fields keep their bytes
     * @param leaseMillis the lease duration, or null for a copy that expires with the original
     */
    public Written copy(long entry, Map<String, @Nullable String> changes, @Nullable Long leaseMillis)
            throws Exception {
        permission.require(Right.WRITE);
        SpaceClient space = space();
        RowFields source = changeableEntry(entry);
        var encoder = new FieldEncoder(space, source.type());
        PackedEntry copy = encoder.change(packedFields(source.row()), changes);
        long lease = leaseMillis == null ? remainingMillis(source.row()) : leaseMillis;
        return new Written(Answers.get(space.queries().write(copy, lease)), encoder.warnings());
    }

    /**
     * Replaces an entry atomically. The replacement keeps the lease and any delay; that of a dead entry is available at once.
     *
     * @param changes new values as text, or null, by field name; the other fields keep their bytes
     */
    public Written replace(long entry, Map<String, @Nullable String> changes) throws Exception {
        permission.require(Right.TAKE);
        permission.require(Right.WRITE);
        SpaceClient space = space();
        RowFields source = actions().entry(entry);
        if (source.type().isJobEntry()) {
            throw new IllegalArgumentException("Entry #" + entry + " belongs to a job, so it cannot be edited.");
        }
        var encoder = new FieldEncoder(space, source.type());
        byte[] fields = encoder.change(packedFields(source.row()), changes).fields();
        long replacement = Answers.get(space.queries().replace(entry, fields));
        if (replacement == 0) {
            Row.Hold hold = actions().entry(entry).row().hold();
            throw switch (hold.keeping()) {
                case FREE, DELAYED, DEAD ->
                    new IllegalArgumentException("Entry #" + entry
                            + " was not changed, because it was held at that moment. Try again." + STOP_CONSUMERS);
                case WRITTEN, TAKEN, UNCONFIRMED, READ, TOKEN -> entryHeld(entry, hold, "edited");
            };
        }
        return new Written(replacement, encoder.warnings());
    }

    /** Reads the complete fields of an entry. An entry never changes, so several requests see the same values. */
    private byte[] packedFields(Row row) throws Exception {
        byte[] @Nullable [] values = new byte[row.cells().size()][];
        for (int i = 0; i < values.length; i++) {
            FieldPreview cell = row.cells().get(i);
            values[i] = cell.shown() == null || cell.isWhole()
                    ? cell.shown()
                    : FullFieldValue.read(space(), row.entry(), i)
                            .get(FIELD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                            .value();
        }
        return PackedFields.pack(values);
    }

    private long remainingMillis(Row row) throws Exception {
        if (row.expiresMillis() == Long.MAX_VALUE) {
            return Lease.FOREVER;
        }
        var figures = Answers.get(space().queries().look(new Question.Figures(), Answer.Figures.class));
        return Math.max(1, row.expiresMillis() - figures.nowMillis());
    }

    /** Returns the actions on the queues, with the user's rights. */
    public QueueActions actions() throws IOException {
        return QueueActions.inConsole(space(), permission);
    }

    /** Takes an entry out of the space. Fails if the entry is held or dead. */
    public void take(long entry) throws Exception {
        if (!actions().removeWaiting(entry)) {
            throw entryHeld(entry, actions().entry(entry).row().hold(), "taken");
        }
    }

    /** Makes an entry due that waits for a retry or is postponed. */
    public void retry(long entry) throws Exception {
        requireChanged(entry, actions().retry(entry));
    }

    /** Makes an entry dead that waits for a retry or is postponed. */
    public void giveUp(long entry) throws Exception {
        requireChanged(entry, actions().giveUp(entry));
    }

    private static void requireChanged(long entry, boolean isChanged) {
        if (!isChanged) {
            throw new IllegalArgumentException("Entry #" + entry
                    + " was not changed, because it neither waits for a retry nor is postponed at this moment.");
        }
    }

    /** Renews the lease of an entry for the given duration from now. */
    public void renew(long entry, long leaseMillis) throws Exception {
        permission.require(Right.WRITE);
        changeableEntry(entry);
        SpaceLease lease = space().queries().leaseOf(entry);
        try {
            lease.renew(leaseMillis);
        } catch (UnknownLeaseException | LeaseDeniedException e) {
            throw QueueActions.entryNotFound(entry);
        }
    }

    /** Returns an entry that exists and that the user may change. */
    private RowFields changeableEntry(long entry) throws Exception {
        RowFields found = actions().entry(entry);
        permission.requireToChange(found.type());
        return found;
    }

    private IllegalArgumentException entryHeld(long entry, Row.Hold hold, String action) {
        String who = poller.clientName(hold.client());
        String remedy = switch (hold.keeping()) {
            case TOKEN -> "It disappears when the owner releases the lock.";
            case UNCONFIRMED -> "Try again when that client's session has expired.";
            case DEAD -> "Revive or remove it instead.";
            case FREE, DELAYED, WRITTEN, TAKEN, READ ->
                "Wait for the transaction to end, or abort it." + STOP_CONSUMERS;
        };
        return new IllegalArgumentException("Entry #" + entry + " cannot be " + action + " because it is held"
                + (who.isEmpty() ? "" : " by " + who) + " ("
                + hold.keeping().name().toLowerCase(Locale.ROOT) + "). "
                + remedy);
    }

    /** Cancels a job. The space would attribute this to the console's member, so only administrators may do it. */
    public void cancelJob(JobSummary job) throws Exception {
        permission.require(Right.ADMINISTER);
        if (!job.isOpen()) {
            throw new IllegalArgumentException("The job has already ended, so there is nothing to cancel.");
        }
        try {
            JobCanceller.cancel(poller.proxy().typed(), job, MASTER_TIMEOUT);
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
        Answer.Transactions after = Answers.get(
                space().queries().look(new Question.Transactions(transaction - 1), Answer.Transactions.class));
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
            Answers.get(space().queries().cutShort(waits, number));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestRefused && RequestRefused.denialOf(e) == null) {
                throw new IllegalArgumentException(
                        "The request or transaction has already ended, so there is nothing to do.", e);
            }
            throw e;
        }
    }

    /** A change to a space that may fail. */
    @FunctionalInterface
    public interface Change {
        /** Performs the change. */
        void make() throws Exception;
    }

    /** Performs a change on the calling thread and returns its result as a completed future. */
    public static CompletableFuture<Map<String, Boolean>> execute(Change change) {
        return call(() -> {
            change.make();
            return Map.of("done", true);
        });
    }

    /** Runs a blocking action on the calling thread and returns its result as a completed future. */
    @SuppressWarnings("checkstyle:IllegalCatch") // every failure is returned in the future
    public static <T> CompletableFuture<T> call(Callable<T> action) {
        try {
            return CompletableFuture.completedFuture(action.call());
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return CompletableFuture.failedFuture(e);
        }
    }
}
