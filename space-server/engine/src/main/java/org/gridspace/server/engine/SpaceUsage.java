package org.gridspace.server.engine;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.command.ValueLoad;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.ReasonPool;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.heap.NamedContents;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.LeasedQueryTable;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.server.engine.work.SharedHeapTable;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Reports how much data a space stores and whether a request would increase that amount. Admission control uses this
 * read-only view to decide, before a request is appended to the command log, whether the space has capacity for the
 * request.
 */
public final class SpaceUsage {
    /** The approximate size of an entry in a snapshot, without its fields. */
    private static final int STORED_ROW_BYTES = 32;

    private static final String JOB = "org.gridspace.job.JobSpecEntry";

    /** The entries with which a consumer's job starts, and with which workers join it. */
    private static final Set<String> STARTS_JOB = Set.of(
            JOB,
            "org.gridspace.job.CodeEntry",
            "org.gridspace.job.ControlEntry",
            "org.gridspace.job.JobKeyRequestEntry",
            "org.gridspace.job.JobKeyEntry",
            "org.gridspace.job.ValueRequestEntry",
            "org.gridspace.job.ValueReplyEntry",
            "org.gridspace.job.WorkerOfferEntry");

    private static final String SCHEDULE = "org.gridspace.bookkeeping.ScheduledTime";

    /** Enough for the report of a handler that has failed. */
    private static final int SMALL_RESULT_BYTES = 32 << 10;

    private final EntryStore store;
    private final TypeTree types;
    private final SessionTable sessions;
    private final TransactionTable transactions;
    private final RequestValidator validator;
    private final SharedHeapTable heaps;
    private final LoadEstimator loads;
    private final LeasedQueryTable<Registration> registrations;
    private final LeasedQueryTable<MatchSet> matchSets;

    /** Creates a view of the given engine. */
    public SpaceUsage(SpaceEngine engine) {
        SpaceState state = engine.state();
        store = state.store();
        types = state.types();
        sessions = state.sessions();
        transactions = state.transactions();
        validator = state.validator();
        loads = new LoadEstimator(state);
        heaps = state.heaps();
        registrations = state.registrations().grants();
        matchSets = state.matchSets().grants();
    }

    /** Returns the number of entries, including those held by transactions. */
    public int entries() {
        return store.table().size();
    }

    /** Returns whether the space has entries other than those of jobs, or named objects that do not expire. */
    public boolean hasLastingData() {
        for (HeapState heap : heaps.all()) {
            if (heap.expiresAtMillis() == SpaceTime.NEVER || NamedContents.holdsSomething(heap.name(), heap.nodes())) {
                return true;
            }
        }
        return types.nodes().stream().anyMatch(type -> !type.isJobEntry() && store.count(type) > 0);
    }

    /** Returns whether a client has used a class of entries that is not based on one of the grid's, or the space has a named object. */
    public boolean hasServedData() {
        return StreamSupport.stream(heaps.all().spliterator(), false)
                        .anyMatch(heap -> NamedContents.isContainer(heap.name()))
                || types.nodes().stream()
                        .map(type -> type.type().levels())
                        .anyMatch(levels -> !levels.isEmpty()
                                && levels.stream()
                                        .noneMatch(level -> level.className().startsWith("org.gridspace.")));
    }

    /** Returns the total size of the fields of all entries, in bytes. */
    public long fieldBytes() {
        return store.table().fieldBytes();
    }

    /** Returns the part of {@link #fieldBytes()} that is on disk and not in the heap. */
    public long bytesOnDisk() {
        return store.table().bytesOnDisk();
    }

    /** Returns the size of the large entries that are in the heap only because there are still few of them. */
    public long bytesBelowThreshold() {
        return store.largeValues().bytesBelowThreshold();
    }

    /**
     * Returns the number of entries charged to a {@linkplain SessionId#party() party} (a grid member). In all methods
     * of this class, party 0 stands for the whole space.
     */
    public long entries(long party) {
        return party == 0 ? entries() : store.table().parties().entries(party);
    }

    /** Returns the total size of the fields of a party's entries, in bytes. */
    public long fieldBytes(long party) {
        return party == 0 ? fieldBytes() : store.table().parties().bytes(party);
    }

    /** Returns the number of a party's event registrations. */
    public long registrations(long party) {
        return party == 0 ? registrations.size() : registrations.ofParty(party);
    }

    /** Returns the number of a party's requests that wait for entries or locks. Scans all sessions. */
    public long blocked(long party) {
        return sum(
                party, session -> session.waits().size() + session.lockWaits().size());
    }

    /** Returns the number of a party's sessions. Scans all sessions. */
    public long sessions(long party) {
        return sum(party, session -> 1);
    }

    private long sum(long party, ToIntFunction<SessionState> count) {
        long sum = 0;
        for (SessionState session : sessions.all()) {
            sum += party == 0 || session.id().party() == party ? count.applyAsInt(session) : 0;
        }
        return sum;
    }

    /** Returns whether a session with the given ID exists. */
    public boolean isOpen(SessionId id) {
        return sessions.get(id) != null;
    }

    /** Returns the memory used by the indexes that were built for queries, in bytes. */
    public long indexBytes() {
        return store.indexBytes();
    }

    /** Returns the number of entries that transactions have written, taken or read. */
    public int lockedEntries() {
        return store.lockCount();
    }

    /** Returns whether reading a page locks its entries, which it does if the match set has a transaction. */
    public boolean locksEntries(Request.ReadContents page) {
        MatchSet set = matchSets.get(page.contents());
        return set != null && set.transaction() != null;
    }

    /** Returns the number of unfinished transactions, including claims. */
    public int transactions() {
        return transactions.size();
    }

    /** Returns the memory used by the failed attempts and due times of entries, in bytes. */
    public long attemptBytes() {
        return store.attempts().bytes();
    }

    /** Returns the memory used by the turns of groups, in bytes. */
    public long turnBytes() {
        return store.turns().bytes();
    }

    /** Returns the part of {@link #attemptBytes} that the reasons of failed attempts use. */
    public long reasonBytes() {
        return store.attempts().reasons().bytes();
    }

    /** Returns the memory that a new reason uses, in bytes. */
    public static long bytesOfReason(String reason) {
        return ReasonPool.bytesOf(reason);
    }

    /** Returns whether an entry has this reason, so that other entries can share it. */
    public boolean hasReason(String reason) {
        return store.attempts().reasons().contains(reason);
    }

    /**
     * Returns the memory that the release of a session's claim adds without its reason, in bytes. That is 0 if the entry has
     * failed before, or if the session has no such claim.
     */
    public long bytesOfRelease(long session, long transaction) {
        Transaction own = ownTransaction(session, transaction);
        Transaction.Claim claim = own == null ? null : own.claim();
        return claim == null || store.attempts().get(claim.entryId()).failedAttempts() > 0 ? 0 : AttemptTable.ROW_BYTES;
    }

    /** A number of entries, the total size of their fields, and the part of that size that is in the heap. */
    public record Amount(long entries, long fieldBytes, long heapBytes) {}

    /** Returns the entries of a party that a command removes by committing its transaction. Other commands remove none. */
    public Amount removedBy(Command command, long party) {
        Request request =
                command instanceof Command.OfSession asked ? asked.request().asked() : null;
        long transaction = request instanceof ClaimRequest.WriteIf write ? write.claim() : 0;
        Transaction own = ownTransaction(
                command.session(), request instanceof Request.Commit commit ? commit.transaction() : transaction);
        return takenUnder(own == null ? List.of() : List.of(own), party);
    }

    /** Returns the bytes of a commit's entries that go to disk because it removes an entry from there. */
    public long resultBytesOnDisk(Command.OfSession command) {
        Amount removed = removedBy(command, 0);
        if (removed.heapBytes() == removed.fieldBytes()) {
            return 0;
        }
        Stream<NewEntry> results = switch (command.request().asked()) {
            case Request.Commit commit -> commit.lastWrites().stream();
            case ClaimRequest.WriteIf write -> write.entries().stream().map(ConditionalEntry::entry);
            default -> Stream.empty();
        };
        return results.filter(entry -> validator.refusalOf(entry) == null)
                .mapToLong(entry -> store.largeValues()
                        .bytesOnDiskAsResult(Objects.requireNonNull(types.node(entry.typeId())), entry.fields()))
                .sum();
    }

    /** Returns the entries that the transactions of a session have taken. Scans these transactions. */
    public Amount takenBy(long session) {
        SessionState found = sessions.get(session);
        return takenUnder(found == null ? List.of() : found.transactions().values(), 0);
    }

    private Amount takenUnder(Collection<Transaction> holders, long party) {
        long entries = 0;
        long bytes = 0;
        long heapBytes = 0;
        for (Transaction holder : holders) {
            for (long id : holder.taken()) {
                if (store.table().contains(id) && (party == 0 || store.table().party(id) == party)) {
                    entries++;
                    bytes += store.table().length(id);
                    heapBytes += store.table().fields(id).length;
                }
            }
        }
        return new Amount(entries, bytes, heapBytes);
    }

    private @Nullable Transaction ownTransaction(long session, long transaction) {
        SessionState found = sessions.get(session);
        return found == null ? null : found.transactions().get(transaction);
    }

    /** Returns the accounted size of the shared objects in all heaps, in bytes. */
    public long heapBytes() {
        return heaps.weight();
    }

    /** Returns whether the request has completed or is blocked, so that a retry is not executed again. */
    public boolean isKnown(Command.Origin request) {
        SessionState session = sessions.get(request.session());
        return isDone(request) || session != null && session.waitsFor(request.sequence());
    }

    /** Returns whether the request has completed, so that a retry is answered without being executed again. */
    public boolean isDone(Command.Origin request) {
        SessionState session = sessions.get(request.session());
        return session != null
                && (session.isFinished(request.sequence()) || session.receipt(request.sequence()) != null);
    }

    /** Returns whether a transaction has taken an entry. Its writes serve to drain the space, and may exceed a limit a little. */
    public boolean hasTaken(long sessionId, long transaction) {
        SessionState session = transaction == 0 ? null : sessions.get(sessionId);
        Transaction found = session == null ? null : transactions.get(session, transaction);
        return found != null && !found.taken().isEmpty();
    }

    /**
     * Returns whether a write is one without which a program could not start to consume: the declaration of a schedule, or an
     * entry with which handlers run as tasks. The entries that handlers return get no share of the room for these. A commit
     * that follows a take does get it if it writes only job entries of up to 32 KiB each, so small results of tasks can use it up.
     */
    public boolean isNeededByConsumer(Command command) {
        SessionState session = sessions.get(command.session());
        if (session == null || !(command instanceof Command.OfSession asked)) {
            return false;
        } else if (asked.request() instanceof Request.Write write) {
            return write.transaction() == 0 && isNeededByJob(write.entry(), session);
        } else if (asked.request() instanceof ClaimRequest.WriteIf write) {
            return write.claim() == 0
                    && write.entries().size() == 1
                    && write.entries().get(0).marker() == null
                    && classOf(write.entries().get(0).entry()).equals(SCHEDULE);
        }
        return asked.request() instanceof Request.Commit commit
                && hasTaken(command.session(), commit.transaction())
                && commit.lastWrites().stream()
                        .allMatch(entry -> isJobEntry(entry) && entry.fields().length <= SMALL_RESULT_BYTES);
    }

    /** Returns whether a command writes the entry of a job, which its code and tasks follow. */
    public boolean startsJob(Command command) {
        return command instanceof Command.OfSession asked
                && asked.request() instanceof Request.Write write
                && isJobEntry(write.entry())
                && classOf(write.entry()).equals(JOB);
    }

    private boolean isNeededByJob(NewEntry entry, SessionState session) {
        if (!isJobEntry(entry)) {
            return false;
        }
        Map.Entry<Long, Transaction> latest = session.transactions().lastEntry();
        return latest != null && latest.getValue().claim() != null || STARTS_JOB.contains(classOf(entry));
    }

    private boolean isJobEntry(NewEntry entry) {
        TypeNode type = types.node(entry.typeId());
        return type != null && type.isJobEntry();
    }

    private String classOf(NewEntry entry) {
        TypeNode type = types.node(entry.typeId());
        return type == null ? "" : type.type().className();
    }

    /**
     * Returns whether a take or read would be answered immediately instead of being stored as a blocked request,
     * because a matching entry is available to all clients or a template is invalid.
     */
    public boolean hasImmediateMatch(Operation request) {
        if (request instanceof Request.Match match) {
            return hasImmediateMatch(List.of(match.template()), match.kind().takes());
        } else if (request instanceof ClaimRequest.Claim claim) {
            return hasImmediateMatch(List.of(claim.template()), true);
        }
        return request instanceof Request.TakeBatch take && hasImmediateMatch(take.templates(), true);
    }

    /**
     * Returns whether a heap request needs no additional capacity: it finds an existing heap, or it is a step that
     * neither grows the heap nor blocks. Each session may also have one blocked request for updates per heap, because
     * it would otherwise not learn that another process wants a monitor that it holds.
     */
    public boolean needsNoCapacity(Command.OfSession command) {
        Operation request = command.request();
        if (request instanceof HeapRequest.FindHeap find) {
            return heaps.named(find.name()) != null;
        }
        HeapState heap =
                request instanceof HeapRequest.Sync sync ? heaps.get(sync.step().heap()) : null;
        if (heap == null) {
            return false;
        }
        HeapStep step = ((HeapRequest.Sync) request).step();
        return proceedsWithoutWaiting(heap, step.then(), command.session())
                && (step.changes().isEmpty() || heap.nodes().growth(step.changes()) <= 0);
    }

    private static boolean proceedsWithoutWaiting(HeapState heap, HeapStep.Wait then, long session) {
        if (then instanceof HeapStep.Enter enter) {
            NamedLock monitor = heap.monitor(enter.node());
            return enter.timeoutMillis() == 0
                    || monitor == null
                    || monitor.isFree() && monitor.waitQueue().firstActive() == null;
        }
        return !(then instanceof HeapStep.Watch) || heap.watchersOf(session) == null;
    }

    /** Returns the entries on disk that a request would bring back into the heap, because it compares their large values. */
    public ValueLoad loadFor(Command.OfSession command) {
        return bytesOnDisk() == 0 || isDone(command.origin()) ? ValueLoad.NONE : loads.of(command);
    }

    /** Loads the entries of {@link #loadFor} before the request is logged, so that they count when later ones are admitted. */
    public void load(Command.OfSession command) {
        loads.load(command);
    }

    /** Returns the command that must come before a claim with groups, so that the claim has no long backlog to index, or null. */
    public ServiceCommand.@Nullable ExtendIndex stepBefore(Command command) {
        if (command instanceof Command.OfSession asked
                && asked.request() instanceof ClaimRequest.Claim claim
                && claim.groupField() != ClaimRequest.Claim.NO_GROUPS
                && sessions.get(asked.session()) instanceof SessionState session
                && session.scope() == null
                && !isDone(asked.origin())) {
            var step = new ServiceCommand.ExtendIndex(claim.template(), claim.groupField(), claim.groupLimit());
            CompiledTemplate pattern = validator.patternOf(step);
            return pattern != null && store.groups().isBehind(pattern, step.groupField(), step.groupLimit())
                    ? step
                    : null;
        }
        return null;
    }

    /** Records why a claim is refused before the log, so that inspection clients can tell. This changes no outcome. */
    public void noteRefusal(Command command, String reason, long nowMillis) {
        if (command instanceof Command.OfSession asked
                && asked.request().asked() instanceof ClaimRequest.Claim claim
                && types.node(claim.template().typeIdWithoutFlags()) instanceof TypeNode type) {
            type.statistics().flow().refuse(reason, nowMillis);
        }
    }

    private boolean hasImmediateMatch(List<EncodedTemplate> templates, boolean takes) {
        return validator.refusalOfTemplates(templates) != null
                || validator.patterns(templates).stream().anyMatch(pattern -> store.find(pattern, takes, null) >= 0);
    }

    /** Returns roughly how many bytes the state needs on disk: two snapshots, and its large values once. */
    public long storedBytes() {
        return 2 * (fieldBytes() + heapBytes() + (long) entries() * STORED_ROW_BYTES) - bytesOnDisk();
    }
}
