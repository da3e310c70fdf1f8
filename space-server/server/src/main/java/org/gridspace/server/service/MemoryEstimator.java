package org.gridspace.server.service;

import java.util.List;
import java.util.function.Supplier;
import org.gridspace.insight.AccountFigures;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.HeapChangeSizeEstimator;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;

/**
 * Estimates how much memory a request adds to a space. There is one method per request type, so that a new type cannot
 * be added without an estimate. Confined to the service's thread.
 */
final class MemoryEstimator implements OperationHandlers.All<MemoryEstimate, MemoryEstimate> {
    static final int ENTRY_BYTES = AccountFigures.ENTRY_BYTES;
    /** Memory of an entry's lock, with its slots in the tables of the space and of the transaction. */
    static final int LOCK_BYTES = 160;
    /** Memory of a transaction or a claim, without its locks. */
    static final int TRANSACTION_BYTES = 2048;
    /** Overhead of a blocked request, registration, match set or lock, in addition to its templates. */
    private static final int OTHER_BYTES = 512;

    private final OperationHandlers<MemoryEstimate, MemoryEstimate> all = new OperationHandlers<>(this);
    private final Supplier<SpaceUsage> space;

    MemoryEstimator(Supplier<SpaceUsage> space) {
        this.space = space;
    }

    /** Stores the estimate for a command in {@code sum} and returns {@code sum}. */
    MemoryEstimate of(Command command, MemoryEstimate sum) {
        sum.entries = 0;
        sum.others = 0;
        sum.count = 0;
        sum.lockedWrites = 0;
        sum.locks = 0;
        sum.transactions = 0;
        sum.blocks = false;
        sum.transaction = 0;
        return command instanceof Command.OfSession asked ? asked.request().accept(all, sum) : sum;
    }

    private static MemoryEstimate entries(MemoryEstimate sum, long transaction, List<NewEntry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            sum.entries += bytes(entries.get(i));
        }
        sum.count = entries.size();
        sum.transaction = transaction;
        return sum;
    }

    private static long bytes(NewEntry entry) {
        return entry.fields().length + ENTRY_BYTES;
    }

    private static MemoryEstimate other(MemoryEstimate sum, long bytes) {
        sum.others = OTHER_BYTES + bytes;
        return sum;
    }

    private static MemoryEstimate blocking(MemoryEstimate sum, long bytes) {
        sum.blocks = true;
        return other(sum, bytes);
    }

    private static long bytes(List<EncodedTemplate> templates) {
        long sum = 0;
        for (int i = 0; i < templates.size(); i++) {
            sum += bytes(templates.get(i));
        }
        return sum;
    }

    private static long bytes(EncodedTemplate template) {
        long sum = template.fields().length;
        for (Condition condition : template.conditions()) {
            sum += condition.value().length;
        }
        return sum;
    }

    // ----- entries

    @Override
    public MemoryEstimate write(Request.Write request, MemoryEstimate sum) {
        sum.entries = bytes(request.entry());
        sum.lockedWrites = request.transaction() == 0 ? 0 : 1;
        sum.count = 1;
        sum.transaction = request.transaction();
        return sum;
    }

    @Override
    public MemoryEstimate writeBatch(Request.WriteBatch request, MemoryEstimate sum) {
        sum.lockedWrites = request.transaction() == 0 ? 0 : request.entries().size();
        return entries(sum, request.transaction(), request.entries());
    }

    @Override
    public MemoryEstimate match(Request.Match request, MemoryEstimate sum) {
        sum.transactions = request.holdMillis() > 0 ? 1 : 0;
        sum.locks = request.holdMillis() > 0 || request.transaction() != 0 ? 1 : 0;
        return request.timeoutMillis() == 0 ? sum : blocking(sum, bytes(request.template()));
    }

    @Override
    public MemoryEstimate takeBatch(Request.TakeBatch request, MemoryEstimate sum) {
        sum.locks = request.transaction() == 0 ? 0 : Math.min(RequestLimits.BATCH_ENTRIES, request.maxEntries());
        return request.timeoutMillis() == 0 ? sum : blocking(sum, bytes(request.templates()));
    }

    // ----- claimed, delayed and dead entries

    @Override
    public MemoryEstimate claim(ClaimRequest.Claim request, MemoryEstimate sum) {
        sum.locks = Math.min(RequestLimits.CLAIMED_ENTRIES, (long) request.count() + request.ahead());
        sum.transactions = sum.locks;
        return request.timeoutMillis() == 0 ? sum : blocking(sum, bytes(request.template()));
    }

    /** Not counted, because a release is never refused. {@link ReleaseFitter} makes it fit instead. */
    @Override
    public MemoryEstimate release(ClaimRequest.Release request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate writeAfter(ClaimRequest.WriteAfter request, MemoryEstimate sum) {
        return entries(sum, 0, List.of(request.entry()));
    }

    /** Counts the entries that will be skipped too, because that is not known yet. */
    @Override
    public MemoryEstimate writeIf(ClaimRequest.WriteIf request, MemoryEstimate sum) {
        for (ConditionalEntry each : request.entries()) {
            NewEntry marker = each.marker();
            sum.entries += bytes(each.entry()) + (marker == null ? 0 : bytes(marker));
            sum.entries += each.timeMillis() == 0 ? 0 : AttemptTable.TIME_OF_DAY_BYTES;
            sum.count += marker == null ? 1 : 2;
        }
        sum.transaction = request.claim();
        return sum;
    }

    @Override
    public MemoryEstimate remove(ClaimRequest.Remove request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate count(ClaimRequest.Count request, MemoryEstimate sum) {
        return sum;
    }

    /** Not counted, because their number is limited, and an operator may need to resume a class of a full space. */
    @Override
    public MemoryEstimate throttle(ClaimRequest.Throttle request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate listDead(ClaimRequest.ListDead request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate revive(ClaimRequest.Revive request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate giveBack(ClaimRequest.GiveBack request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate endDelay(ClaimRequest.EndDelay request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate replace(ClaimRequest.Replace request, MemoryEstimate sum) {
        sum.entries = request.fields().length + ENTRY_BYTES;
        sum.count = 1;
        return sum;
    }

    // ----- leases

    @Override
    public MemoryEstimate renewLease(Request.RenewLease request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate renewTransactions(RenewTransactions request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate cancelLease(Request.CancelLease request, MemoryEstimate sum) {
        return sum;
    }

    // ----- match sets and registrations

    @Override
    public MemoryEstimate openContents(Request.OpenContents request, MemoryEstimate sum) {
        sum.locks = request.transaction() == 0 ? 0 : request.count();
        return other(sum, bytes(request.templates()));
    }

    @Override
    public MemoryEstimate readContents(Request.ReadContents request, MemoryEstimate sum) {
        sum.locks = space.get().locksEntries(request) ? request.count() : 0;
        return sum;
    }

    @Override
    public MemoryEstimate register(Request.Register request, MemoryEstimate sum) {
        return other(sum, bytes(request.templates()));
    }

    @Override
    public MemoryEstimate deliverDirectly(Request.DeliverDirectly request, MemoryEstimate sum) {
        return other(sum, (long) request.listener().length + request.handback().length);
    }

    /** Adds nothing, because the registrations already exist. */
    @Override
    public MemoryEstimate inheritRegistrations(Request.InheritRegistrations request, MemoryEstimate sum) {
        return sum;
    }

    // ----- transactions

    @Override
    public MemoryEstimate begin(Request.Begin request, MemoryEstimate sum) {
        sum.transactions = 1;
        return sum;
    }

    @Override
    public MemoryEstimate commit(Request.Commit request, MemoryEstimate sum) {
        return entries(sum, request.transaction(), request.lastWrites());
    }

    @Override
    public MemoryEstimate abort(Request.Abort request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate enlist(Request.Enlist request, MemoryEstimate sum) {
        return other(sum, request.manager().length);
    }

    @Override
    public MemoryEstimate join(Request.Join request, MemoryEstimate sum) {
        return other(sum, request.participant().length);
    }

    @Override
    public MemoryEstimate getState(Request.GetState request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate settle(Request.Settle request, MemoryEstimate sum) {
        return sum;
    }

    // ----- locks

    @Override
    public MemoryEstimate acquireLock(Request.AcquireLock request, MemoryEstimate sum) {
        return request.timeoutMillis() == 0 ? other(sum, 0) : blocking(sum, 0);
    }

    @Override
    public MemoryEstimate releaseLock(Request.ReleaseLock request, MemoryEstimate sum) {
        return sum;
    }

    /** Adds nothing, because the wait replaces the lock ownership. */
    @Override
    public MemoryEstimate awaitSignal(Request.AwaitSignal request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate signal(Request.Signal request, MemoryEstimate sum) {
        return sum;
    }

    // ----- shared objects

    @Override
    public MemoryEstimate sync(HeapRequest.Sync request, MemoryEstimate sum) {
        HeapStep step = request.step();
        long bytes = HeapChangeSizeEstimator.of(step.changes());
        boolean isShort = step.then() instanceof HeapStep.Nothing || step.then() instanceof HeapStep.End;
        return bytes == 0 && isShort ? sum : other(sum, bytes);
    }

    @Override
    public MemoryEstimate readHeap(HeapRequest.ReadHeap request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate findHeap(HeapRequest.FindHeap request, MemoryEstimate sum) {
        return other(sum, 0);
    }

    @Override
    public MemoryEstimate renewHeap(HeapRequest.RenewHeap request, MemoryEstimate sum) {
        return sum;
    }

    // ----- session state

    @Override
    public MemoryEstimate openScope(Request.OpenScope request, MemoryEstimate sum) {
        return other(sum, 0);
    }

    @Override
    public MemoryEstimate withdraw(Request.Withdraw request, MemoryEstimate sum) {
        return sum;
    }

    @Override
    public MemoryEstimate guarded(Request.Guarded request, MemoryEstimate sum) {
        return request.request() instanceof Operation guarded ? guarded.accept(all, sum) : sum;
    }
}
