package org.gridspace.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import org.gridspace.annotation.Internal;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.session.ClientName;
import org.gridspace.client.session.Endpoint;
import org.gridspace.client.session.EventReceiver;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Inspects and administers a space on behalf of tools such as the command line and the web console. It is a thin layer
 * over a {@link SpaceClient}. Thread-safe.
 */
@Internal
public final class SpaceQueries {

    private final SpaceClient client;

    SpaceQueries(SpaceClient client) {
        this.client = client;
    }

    /** Returns the name by which this program identifies itself to spaces: its program name, process and machine. */
    public static String ownName() {
        return ClientName.OF_THIS_PROGRAM;
    }

    /**
     * Sends a read-only inspection query to the space.
     *
     * @param question the query
     * @param hopedFor the type of answer that the query produces
     */
    public <A extends Answer> CompletableFuture<A> look(Question question, Class<A> hopedFor) {
        Session session = client.session();
        if (session.hostVersion() < question.hostVersion()) { // such a host would end the connection
            return CompletableFuture.failedFuture(new RequestRefused(
                    "the host of the space runs an earlier release of Gridspace, which cannot answer this query;"
                            + " upgrade the hosts first"));
        }
        return new SimpleCall<>(Reply.Told.class, (Reply.Told told, long sent) -> hopedFor.cast(told.answer()))
                .send(session, 0, sequence -> new Request.Ask(sequence, question));
    }

    /** Lists all entries that match a filter, newest first, with only the first bytes of each value. */
    public CompletableFuture<List<Row>> rows(Filter filter) {
        return rowsBefore(filter, 0, new ArrayList<>());
    }

    private CompletableFuture<List<Row>> rowsBefore(Filter filter, long entry, List<Row> rows) {
        return look(new Question.Browse(filter, entry, true, Question.MOST_LINES), Answer.Page.class)
                .thenCompose(page -> {
                    rows.addAll(page.rows());
                    return page.end()
                            ? CompletableFuture.completedFuture(rows)
                            : rowsBefore(filter, page.reached(), rows);
                });
    }

    /** Returns the accounts of all of the user's classes, for which it asks page by page. */
    public CompletableFuture<Answer.Accounts> accounts() {
        return look(new Question.Accounts(0), Answer.Accounts.class).thenCompose(this::withLaterPages);
    }

    private CompletableFuture<Answer.Accounts> withLaterPages(Answer.Accounts earlier) {
        return earlier.next() == 0
                ? CompletableFuture.completedFuture(earlier)
                : look(new Question.Accounts(earlier.next()), Answer.Accounts.class)
                        .thenCompose(page -> withLaterPages(page.after(earlier)));
    }

    /** Returns the pauses and limits, ordered by class name. A class can have one before the space knows the class. */
    public CompletableFuture<List<Answer.Throttle>> throttles() {
        return look(new Question.Throttles(), Answer.Throttles.class).thenApply(Answer.Throttles::all);
    }

    /** Returns the space's time of day in milliseconds since the epoch. */
    public CompletableFuture<Long> timeOfDayMillis() {
        return look(new Question.TimeOfDay(), Answer.Time.class).thenApply(Answer.Time::nowMillis);
    }

    /**
     * Returns the text of the space's access rules, optionally replacing them first.
     *
     * @param next the new rules, or an empty string to leave them unchanged
     */
    public CompletableFuture<String> access(String next) {
        return new SimpleCall<>(Reply.AccessIs.class, (Reply.AccessIs is, long sent) -> is.text())
                .send(client.session(), 0, sequence -> new AccessRequest(sequence, next));
    }

    /** Makes the current session appear under another program name than the other sessions of this process. */
    public void introduceAs(String program) {
        ClientName.introduceAs(client.session(), program);
    }

    /** Returns whether the space has been destroyed while this client was connected to it. Does not block. */
    public boolean isDestroyed() {
        return client.isSpaceDestroyed();
    }

    /** Returns the host and port to which requests are currently sent. */
    public String place() {
        Endpoint place = client.session().place();
        return HostPort.text(place.host(), place.port());
    }

    /**
     * Ends another client's waiting request or transaction as if it had timed out.
     *
     * @param waits true for a waiting request, false for a transaction
     * @param number the number of the request or transaction in the space
     */
    public CompletableFuture<Boolean> cutShort(boolean waits, long number) {
        return new SimpleCall<>(Reply.Done.class, (Reply.Done done, long sent) -> true)
                .send(client.session(), 0, sequence -> new Request.CutShort(sequence, waits, number));
    }

    /**
     * Returns the next page of the dead entries of a type and its subtypes, oldest first, or an empty list at the end.
     *
     * @param afterEntry the last entry of the previous page; 0 for none
     */
    public CompletableFuture<List<AttemptedEntry>> deadEntries(EntryType type, long afterEntry) {
        Session session = ClaimOperations.open(client);
        byte[] anyValues = PackedFields.pack(new byte[type.fieldCount()][]);
        var call = new SimpleCall<>(Reply.Attempted.class, (Reply.Attempted page, long sent) -> page.entries());
        session.typeIds()
                .with(
                        type,
                        typeId -> call.send(
                                session,
                                anyValues.length,
                                sequence -> new ClaimRequest.ListDead(
                                        sequence, new EncodedTemplate(typeId, anyValues), afterEntry)),
                        call::failed);
        return call.future();
    }

    /** Makes one dead entry available again, or removes it. The result is false if the entry is no longer dead. */
    public CompletableFuture<Boolean> revive(long entry, boolean removes) {
        var any = new EncodedTemplate(0, PackedEntry.ANY.fields());
        return new SimpleCall<>(Reply.Committed.class, (Reply.Committed done, long sent) -> done.entryIds().length > 0)
                .send(
                        ClaimOperations.open(client),
                        0,
                        sequence -> new ClaimRequest.Revive(sequence, any, entry - 1, entry, removes));
    }

    /** Makes one delayed entry due or dead. The result is false if the entry is not in a state that the change applies to. */
    public CompletableFuture<Boolean> endDelay(long entry, ClaimRequest.EndDelay.Kind kind) {
        var any = new EncodedTemplate(0, PackedEntry.ANY.fields());
        return new SimpleCall<>(Reply.Committed.class, (Reply.Committed done, long sent) -> done.entryIds().length > 0)
                .send(
                        ClaimOperations.open(client),
                        0,
                        sequence -> new ClaimRequest.EndDelay(sequence, any, entry - 1, entry, kind));
    }

    /**
     * Replaces an entry atomically, as {@link ClaimRequest.Replace} describes. The result is the ID of the replacement, or 0
     * if the entry is held or does not exist.
     */
    public CompletableFuture<Long> replace(long entry, byte[] fields) {
        return new SimpleCall<>(
                        Reply.Committed.class,
                        (Reply.Committed done, long sent) -> done.entryIds().length == 0 ? 0L : done.entryIds()[0])
                .send(
                        ClaimOperations.open(client),
                        fields.length,
                        sequence -> new ClaimRequest.Replace(sequence, entry, fields));
    }

    /** Reads a matching entry in packed form. */
    public PendingMatch<PackedEntry> read(PackedTemplate template, long timeoutMillis) {
        return client.matchCall(MatchKind.READ, template, timeoutMillis, 0).start();
    }

    /** Writes an entry and returns its ID. */
    public CompletableFuture<Long> write(PackedEntry entry, long leaseMillis) {
        return client.writePacked(entry, leaseMillis).thenApply(SpaceLease::id);
    }

    /** Returns the lease of the entry with the given id. The id is sufficient to renew or cancel the lease. */
    public SpaceLease leaseOf(long entry) {
        return client.entryLease(entry, System.currentTimeMillis(), null);
    }

    /** Resolves the type ids that appear in answers from {@link #look}. */
    public CompletableFuture<Map<Integer, EntryType>> typesOf(Collection<Integer> numbers) {
        var types = new CompletableFuture<Map<Integer, EntryType>>();
        client.session().types().withAll(numbers, types::complete, types::completeExceptionally);
        return types;
    }

    /** Returns the types that this session has already looked up, without asking the space. */
    public List<EntryType> knownTypes() {
        return client.session().types().known();
    }

    /** Like the next method, for a template without comparisons. */
    public CompletableFuture<SpaceLease> watchPacked(PackedEntry template, long leaseMillis, EventReceiver receiver) {
        return watchPacked(new PackedTemplate(template), leaseMillis, receiver);
    }

    /** Notifies the receiver of matching entries as they become visible, until the lease ends. */
    public CompletableFuture<SpaceLease> watchPacked(
            PackedTemplate template, long leaseMillis, EventReceiver receiver) {
        return client.registerPacked(EventKind.VISIBLE, List.of(template), leaseMillis, receiver, 0)
                .thenApply(AcceptedEventRegistration::lease);
    }

    /**
     * Like {@link SpaceClient#takePacked}, but the take becomes final only when the receiver returns. Unlike a held take,
     * it needs no right to transactions.
     *
     * @param receiver runs on another thread, and may block. If it throws an exception, the future fails with it, and
     *     the entry returns to its position when the client is closed
     */
    public PendingMatch<PackedEntry> takeInto(
            PackedTemplate template, long timeoutMillis, Consumer<PackedEntry> receiver) {
        return new MatchCall<PackedEntry>(
                        client.session(),
                        MatchKind.TAKE,
                        0,
                        template,
                        JiniDurations.timeout(timeoutMillis),
                        0,
                        (session, entry, reply) -> {
                            receiver.accept(entry);
                            return entry;
                        })
                .receivedOn(ForkJoinPool.commonPool())
                .start();
    }
}
