package org.gridspace.wire;

import java.util.List;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;

/**
 * Encodes an {@link Operation} for the wire protocol, without the frame header. {@link RequestCodec} decodes the
 * result. Immutable.
 */
final class OperationEncoder implements OperationHandlers.All<WireWriter, WireWriter> {
    static final OperationHandlers<WireWriter, WireWriter> HANDLERS = new OperationHandlers<>(new OperationEncoder());

    private OperationEncoder() {}

    @Override
    public WireWriter openScope(Request.OpenScope request, WireWriter out) {
        out.begin(Opcode.OPEN_SCOPE, request.sequence());
        out.u64(request.idHigh());
        out.u64(request.idLow());
        out.number(request.leaseMillis());
        out.number(request.transaction());
        out.string(request.field());
        out.number(request.longestLeaseMillis());
        return out;
    }

    @Override
    public WireWriter write(Request.Write request, WireWriter out) {
        out.begin(Opcode.WRITE, request.sequence());
        out.number(request.transaction());
        return entry(request.entry(), out);
    }

    @Override
    public WireWriter match(Request.Match request, WireWriter out) {
        out.begin(Opcode.MATCH, request.sequence());
        out.constant(request.kind());
        out.number(request.transaction());
        template(request.template(), out);
        out.number(request.timeoutMillis());
        out.number(request.holdMillis());
        return out;
    }

    @Override
    public WireWriter claim(ClaimRequest.Claim request, WireWriter out) {
        boolean isGrouped = request.groupField() != ClaimRequest.Claim.NO_GROUPS;
        boolean hasLimit = request.since() >= ClaimRequest.GROUP_LIMIT_SINCE;
        int opcode = hasLimit ? Opcode.GROUPED_CLAIM_WITH_LIMIT : isGrouped ? Opcode.GROUPED_CLAIM : Opcode.CLAIM;
        template(request.template(), out.begin(opcode, request.sequence()));
        out.number(request.timeoutMillis());
        out.number(request.retry().attempts());
        out.number(request.retry().firstDelayMillis());
        out.number(request.retry().longestDelayMillis());
        out.number(request.count());
        out.number(request.ahead());
        if (isGrouped) {
            out.number(request.groupField());
        }
        if (hasLimit) {
            out.number(request.groupLimit());
        }
        return out;
    }

    @Override
    public WireWriter release(ClaimRequest.Release request, WireWriter out) {
        out.begin(Opcode.RELEASE, request.sequence());
        out.number(request.transaction());
        out.constant(request.kind());
        out.number(request.delayMillis());
        out.string(request.reason());
        return out;
    }

    @Override
    public WireWriter giveBack(ClaimRequest.GiveBack request, WireWriter out) {
        out.begin(Opcode.GIVE_BACK, request.sequence());
        out.number(request.take());
        out.number(request.transaction());
        out.numbers(request.entryIds());
        out.string(request.reason());
        return out;
    }

    @Override
    public WireWriter writeAfter(ClaimRequest.WriteAfter request, WireWriter out) {
        entry(request.entry(), out.begin(Opcode.WRITE_AFTER, request.sequence()));
        out.number(request.delayMillis());
        return out;
    }

    @Override
    public WireWriter writeIf(ClaimRequest.WriteIf request, WireWriter out) {
        boolean hasTimes = request.since() >= ClaimRequest.TIME_OF_DAY_SINCE;
        out.begin(hasTimes ? Opcode.WRITE_AT : Opcode.WRITE_IF, request.sequence())
                .number(request.claim());
        out.number(request.entries().size());
        for (ConditionalEntry each : request.entries()) {
            entry(each.entry(), out).number(each.delayMillis());
            if (hasTimes) {
                out.number(each.timeMillis());
            }
            out.number(each.unless().size());
            for (ConditionalEntry.Unless unless : each.unless()) {
                template(unless.template(), out);
                out.flag(unless.onlyWaiting());
            }
            NewEntry marker = each.marker();
            out.flag(marker != null);
            if (marker != null) {
                entry(marker, out);
            }
        }
        return out;
    }

    @Override
    public WireWriter remove(ClaimRequest.Remove request, WireWriter out) {
        template(request.template(), out.begin(Opcode.REMOVE, request.sequence()));
        out.number(request.afterEntryId());
        return out;
    }

    @Override
    public WireWriter count(ClaimRequest.Count request, WireWriter out) {
        template(request.template(), out.begin(Opcode.COUNT, request.sequence()));
        return out;
    }

    @Override
    public WireWriter throttle(ClaimRequest.Throttle request, WireWriter out) {
        out.begin(Opcode.THROTTLE, request.sequence()).string(request.className());
        out.constant(request.kind());
        out.number(request.claims());
        out.number(request.periodMillis());
        return out;
    }

    @Override
    public WireWriter listDead(ClaimRequest.ListDead request, WireWriter out) {
        template(request.template(), out.begin(Opcode.LIST_DEAD, request.sequence()));
        out.number(request.afterEntryId());
        return out;
    }

    @Override
    public WireWriter revive(ClaimRequest.Revive request, WireWriter out) {
        template(request.template(), out.begin(Opcode.REVIVE, request.sequence()));
        out.number(request.afterEntryId());
        out.number(request.lastEntryId());
        out.flag(request.removes());
        return out;
    }

    @Override
    public WireWriter endDelay(ClaimRequest.EndDelay request, WireWriter out) {
        template(request.template(), out.begin(Opcode.END_DELAY, request.sequence()));
        out.number(request.afterEntryId());
        out.number(request.lastEntryId());
        out.u8(request.kind().ordinal());
        return out;
    }

    @Override
    public WireWriter replace(ClaimRequest.Replace request, WireWriter out) {
        out.begin(Opcode.REPLACE, request.sequence()).number(request.entryId());
        out.bytes(request.fields());
        return out;
    }

    @Override
    public WireWriter withdraw(Request.Withdraw request, WireWriter out) {
        out.begin(Opcode.WITHDRAW, request.sequence());
        out.number(request.matchSequence());
        return out;
    }

    @Override
    public WireWriter renewLease(Request.RenewLease request, WireWriter out) {
        out.begin(Opcode.RENEW_LEASE, request.sequence());
        out.constant(request.kind());
        out.number(request.id());
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter renewTransactions(RenewTransactions request, WireWriter out) {
        out.begin(Opcode.RENEW_TRANSACTIONS, request.sequence());
        out.number(request.renewals().size());
        for (RenewTransactions.Renewal renewal : request.renewals()) {
            out.number(renewal.transaction());
            out.number(renewal.leaseMillis());
        }
        return out;
    }

    @Override
    public WireWriter cancelLease(Request.CancelLease request, WireWriter out) {
        out.begin(Opcode.CANCEL_LEASE, request.sequence());
        out.constant(request.kind());
        out.number(request.id());
        return out;
    }

    @Override
    public WireWriter writeBatch(Request.WriteBatch request, WireWriter out) {
        out.begin(Opcode.WRITE_BATCH, request.sequence());
        out.number(request.transaction());
        entries(request.entries(), out);
        return out;
    }

    @Override
    public WireWriter takeBatch(Request.TakeBatch request, WireWriter out) {
        out.begin(Opcode.TAKE_BATCH, request.sequence());
        out.number(request.transaction());
        templates(request.templates(), out);
        out.number(request.timeoutMillis());
        out.number(request.maxEntries());
        return out;
    }

    @Override
    public WireWriter openContents(Request.OpenContents request, WireWriter out) {
        out.begin(Opcode.OPEN_CONTENTS, request.sequence());
        out.number(request.transaction());
        templates(request.templates(), out);
        out.number(request.leaseMillis());
        out.number(request.maxEntries());
        out.number(request.count());
        return out;
    }

    @Override
    public WireWriter readContents(Request.ReadContents request, WireWriter out) {
        out.begin(Opcode.READ_CONTENTS, request.sequence());
        out.number(request.contents());
        out.number(request.afterEntryId());
        out.number(request.count());
        return out;
    }

    @Override
    public WireWriter register(Request.Register request, WireWriter out) {
        out.begin(Opcode.REGISTER, request.sequence());
        out.number(request.transaction());
        out.constant(request.kind());
        templates(request.templates(), out);
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter deliverDirectly(Request.DeliverDirectly request, WireWriter out) {
        out.begin(Opcode.DELIVER_DIRECTLY, request.sequence());
        out.number(request.registration());
        out.bytes(request.listener());
        out.bytes(request.handback());
        return out;
    }

    @Override
    public WireWriter inheritRegistrations(Request.InheritRegistrations request, WireWriter out) {
        out.begin(Opcode.INHERIT_REGISTRATIONS, request.sequence());
        out.u64(request.idHigh());
        out.u64(request.idLow());
        out.number(request.eventsArrived());
        return out;
    }

    @Override
    public WireWriter begin(Request.Begin request, WireWriter out) {
        out.begin(Opcode.BEGIN, request.sequence());
        out.number(request.transaction());
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter commit(Request.Commit request, WireWriter out) {
        out.begin(Opcode.COMMIT, request.sequence());
        out.number(request.transaction());
        entries(request.lastWrites(), out);
        return out;
    }

    @Override
    public WireWriter abort(Request.Abort request, WireWriter out) {
        out.begin(Opcode.ABORT, request.sequence());
        out.number(request.transaction());
        return out;
    }

    @Override
    public WireWriter enlist(Request.Enlist request, WireWriter out) {
        out.begin(Opcode.ENLIST, request.sequence());
        out.number(request.transaction());
        out.u64(request.id());
        out.bytes(request.manager());
        return out;
    }

    @Override
    public WireWriter join(Request.Join request, WireWriter out) {
        out.begin(Opcode.JOIN, request.sequence());
        out.number(request.transaction());
        out.u64(request.crashCount());
        out.bytes(request.participant());
        return out;
    }

    @Override
    public WireWriter getState(Request.GetState request, WireWriter out) {
        out.begin(Opcode.GET_STATE, request.sequence());
        out.number(request.transaction());
        return out;
    }

    @Override
    public WireWriter settle(Request.Settle request, WireWriter out) {
        out.begin(Opcode.SETTLE, request.sequence());
        out.number(request.transaction());
        out.flag(request.commit());
        out.number(request.waitMillis());
        return out;
    }

    @Override
    public WireWriter acquireLock(Request.AcquireLock request, WireWriter out) {
        out.begin(Opcode.ACQUIRE_LOCK, request.sequence());
        out.string(request.lock());
        out.number(request.timeoutMillis());
        return out;
    }

    @Override
    public WireWriter releaseLock(Request.ReleaseLock request, WireWriter out) {
        out.begin(Opcode.RELEASE_LOCK, request.sequence());
        out.string(request.lock());
        out.number(request.token());
        return out;
    }

    @Override
    public WireWriter awaitSignal(Request.AwaitSignal request, WireWriter out) {
        out.begin(Opcode.AWAIT_SIGNAL, request.sequence());
        out.string(request.lock());
        out.number(request.token());
        out.string(request.condition());
        out.number(request.timeoutMillis());
        return out;
    }

    @Override
    public WireWriter signal(Request.Signal request, WireWriter out) {
        out.begin(Opcode.SIGNAL, request.sequence());
        out.string(request.lock());
        out.number(request.token());
        out.string(request.condition());
        out.flag(request.all());
        return out;
    }

    @Override
    public WireWriter guarded(Request.Guarded request, WireWriter out) {
        out.begin(Opcode.GUARDED, request.sequence());
        out.number(request.guards().size());
        for (Request.Guard guard : request.guards()) {
            out.string(guard.lock());
            out.number(guard.token());
        }
        var message = new WireWriter(64);
        request.request().accept(new RequestEncoder(message));
        out.bytes(message.toByteArray());
        return out;
    }

    @Override
    public WireWriter sync(HeapRequest.Sync request, WireWriter out) {
        HeapCodec.write(
                request.step(),
                out.begin(request.step().holder() == 0 ? Opcode.SYNC : Opcode.HOLDER_SYNC, request.sequence()));
        return out;
    }

    @Override
    public WireWriter readHeap(HeapRequest.ReadHeap request, WireWriter out) {
        HeapCodec.write(request.reading(), out.begin(Opcode.READ_HEAP, request.sequence()));
        return out;
    }

    @Override
    public WireWriter findHeap(HeapRequest.FindHeap request, WireWriter out) {
        out.begin(Opcode.FIND_HEAP, request.sequence());
        out.string(request.name());
        HeapCodec.write(request.proposed(), out);
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter renewHeap(HeapRequest.RenewHeap request, WireWriter out) {
        HeapCodec.write(request.heap(), out.begin(Opcode.RENEW_HEAP, request.sequence()));
        out.number(request.leaseMillis());
        return out;
    }

    private static WireWriter entry(NewEntry entry, WireWriter out) {
        out.number(entry.typeId());
        out.bytes(entry.fields());
        out.number(entry.leaseMillis());
        return out;
    }

    private static void entries(List<NewEntry> entries, WireWriter out) {
        out.number(entries.size());
        entries.forEach(entry -> entry(entry, out));
    }

    private static void template(EncodedTemplate template, WireWriter out) {
        out.number(template.typeId());
        out.bytes(template.fields());
        out.number(template.conditions().size());
        for (Condition condition : template.conditions()) {
            out.number(condition.field());
            out.constant(condition.comparison());
            out.bytes(condition.value());
        }
    }

    private static void templates(List<EncodedTemplate> templates, WireWriter out) {
        out.number(templates.size());
        templates.forEach(template -> template(template, out));
    }
}
