package org.gridspace.wire;

import java.util.List;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Template;

/** Writes a message without its frame. */
record RequestBody(WireWriter out) implements RequestVisitor<WireWriter> {
    private WireWriter begin(int opcode, Request request) {
        out.u8(opcode);
        out.number(request.sequence());
        return out;
    }

    private WireWriter entry(NewEntry entry) {
        out.number(entry.typeId());
        out.bytes(entry.fields());
        out.number(entry.leaseMillis());
        return out;
    }

    private void entries(List<NewEntry> entries) {
        out.number(entries.size());
        entries.forEach(this::entry);
    }

    private void template(Template template) {
        out.number(template.typeId());
        out.bytes(template.fields());
        out.number(template.conditions().size());
        for (Condition condition : template.conditions()) {
            out.number(condition.field());
            out.constant(condition.comparison());
            out.bytes(condition.value());
        }
    }

    private void templates(List<Template> templates) {
        out.number(templates.size());
        templates.forEach(this::template);
    }

    @Override
    public WireWriter openSession(Request.OpenSession request) {
        begin(Opcode.OPEN_SESSION, request);
        out.u64(request.idHigh());
        out.u64(request.idLow());
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter attachSession(Request.AttachSession request) {
        begin(Opcode.ATTACH_SESSION, request);
        out.u64(request.idHigh());
        out.u64(request.idLow());
        out.number(request.eventsArrived());
        return out;
    }

    @Override
    public WireWriter closeSession(Request.CloseSession request) {
        return begin(Opcode.CLOSE_SESSION, request);
    }

    @Override
    public WireWriter abandonSession(Request.AbandonSession request) {
        return begin(Opcode.ABANDON_SESSION, request);
    }

    @Override
    public WireWriter renewSession(Request.RenewSession request) {
        return begin(Opcode.RENEW_SESSION, request);
    }

    @Override
    public WireWriter acknowledge(Request.Acknowledge request) {
        begin(Opcode.ACKNOWLEDGE, request);
        out.number(request.floor());
        out.numbers(request.above());
        return out;
    }

    @Override
    public WireWriter openScope(Request.OpenScope request) {
        begin(Opcode.OPEN_SCOPE, request);
        out.u64(request.idHigh());
        out.u64(request.idLow());
        out.number(request.leaseMillis());
        out.number(request.transaction());
        out.string(request.field());
        out.number(request.longestLeaseMillis());
        return out;
    }

    @Override
    public WireWriter defineType(Request.DefineType request) {
        TypeCodec.write(request.type(), begin(Opcode.DEFINE_TYPE, request));
        return out;
    }

    @Override
    public WireWriter describeType(Request.DescribeType request) {
        begin(Opcode.DESCRIBE_TYPE, request);
        out.number(request.typeId());
        return out;
    }

    @Override
    public WireWriter takeCensus(Request.TakeCensus request) {
        return begin(Opcode.TAKE_CENSUS, request);
    }

    @Override
    public WireWriter introduce(Request.Introduce request) {
        begin(Opcode.INTRODUCE, request);
        out.string(request.name());
        return out;
    }

    @Override
    public WireWriter cutShort(Request.CutShort request) {
        begin(Opcode.CUT_SHORT, request);
        out.flag(request.waits());
        out.number(request.number());
        return out;
    }

    @Override
    public WireWriter ask(Request.Ask request) {
        begin(Opcode.ASK, request);
        InsightCodec.write(request.question(), out);
        return out;
    }

    @Override
    public WireWriter write(Request.Write request) {
        begin(Opcode.WRITE, request);
        out.number(request.transaction());
        return entry(request.entry());
    }

    @Override
    public WireWriter match(Request.Match request) {
        begin(Opcode.MATCH, request);
        out.constant(request.kind());
        out.number(request.transaction());
        template(request.template());
        out.number(request.timeoutMillis());
        out.number(request.holdMillis());
        return out;
    }

    @Override
    public WireWriter withdraw(Request.Withdraw request) {
        begin(Opcode.WITHDRAW, request);
        out.number(request.matchSequence());
        return out;
    }

    @Override
    public WireWriter renewLease(Request.RenewLease request) {
        begin(Opcode.RENEW_LEASE, request);
        out.constant(request.kind());
        out.number(request.id());
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter cancelLease(Request.CancelLease request) {
        begin(Opcode.CANCEL_LEASE, request);
        out.constant(request.kind());
        out.number(request.id());
        return out;
    }

    @Override
    public WireWriter writeBatch(Request.WriteBatch request) {
        begin(Opcode.WRITE_BATCH, request);
        out.number(request.transaction());
        entries(request.entries());
        return out;
    }

    @Override
    public WireWriter takeBatch(Request.TakeBatch request) {
        begin(Opcode.TAKE_BATCH, request);
        out.number(request.transaction());
        templates(request.templates());
        out.number(request.timeoutMillis());
        out.number(request.maxEntries());
        return out;
    }

    @Override
    public WireWriter openContents(Request.OpenContents request) {
        begin(Opcode.OPEN_CONTENTS, request);
        out.number(request.transaction());
        templates(request.templates());
        out.number(request.leaseMillis());
        out.number(request.maxEntries());
        out.number(request.count());
        return out;
    }

    @Override
    public WireWriter readContents(Request.ReadContents request) {
        begin(Opcode.READ_CONTENTS, request);
        out.number(request.contents());
        out.number(request.afterEntryId());
        out.number(request.count());
        return out;
    }

    @Override
    public WireWriter register(Request.Register request) {
        begin(Opcode.REGISTER, request);
        out.number(request.transaction());
        out.constant(request.kind());
        templates(request.templates());
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter deliverDirectly(Request.DeliverDirectly request) {
        begin(Opcode.DELIVER_DIRECTLY, request);
        out.number(request.registration());
        out.bytes(request.listener());
        out.bytes(request.handback());
        return out;
    }

    @Override
    public WireWriter inheritRegistrations(Request.InheritRegistrations request) {
        begin(Opcode.INHERIT_REGISTRATIONS, request);
        out.u64(request.idHigh());
        out.u64(request.idLow());
        out.number(request.eventsArrived());
        return out;
    }

    @Override
    public WireWriter acknowledgeEvents(Request.AcknowledgeEvents request) {
        begin(Opcode.ACKNOWLEDGE_EVENTS, request);
        out.number(request.upTo());
        return out;
    }

    @Override
    public WireWriter begin(Request.Begin request) {
        begin(Opcode.BEGIN, request);
        out.number(request.transaction());
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter commit(Request.Commit request) {
        begin(Opcode.COMMIT, request);
        out.number(request.transaction());
        entries(request.lastWrites());
        return out;
    }

    @Override
    public WireWriter enlist(Request.Enlist request) {
        begin(Opcode.ENLIST, request);
        out.number(request.transaction());
        out.u64(request.id());
        out.bytes(request.manager());
        return out;
    }

    @Override
    public WireWriter join(Request.Join request) {
        begin(Opcode.JOIN, request);
        out.number(request.transaction());
        out.u64(request.crashCount());
        out.bytes(request.participant());
        return out;
    }

    @Override
    public WireWriter getState(Request.GetState request) {
        begin(Opcode.GET_STATE, request);
        out.number(request.transaction());
        return out;
    }

    @Override
    public WireWriter settle(Request.Settle request) {
        begin(Opcode.SETTLE, request);
        out.number(request.transaction());
        out.flag(request.commit());
        out.number(request.waitMillis());
        return out;
    }

    @Override
    public WireWriter acquireLock(Request.AcquireLock request) {
        begin(Opcode.ACQUIRE_LOCK, request);
        out.string(request.lock());
        out.number(request.timeoutMillis());
        return out;
    }

    @Override
    public WireWriter releaseLock(Request.ReleaseLock request) {
        begin(Opcode.RELEASE_LOCK, request);
        out.string(request.lock());
        out.number(request.token());
        return out;
    }

    @Override
    public WireWriter awaitSignal(Request.AwaitSignal request) {
        begin(Opcode.AWAIT_SIGNAL, request);
        out.string(request.lock());
        out.number(request.token());
        out.string(request.condition());
        out.number(request.timeoutMillis());
        return out;
    }

    @Override
    public WireWriter signal(Request.Signal request) {
        begin(Opcode.SIGNAL, request);
        out.string(request.lock());
        out.number(request.token());
        out.string(request.condition());
        out.flag(request.all());
        return out;
    }

    @Override
    public WireWriter guarded(Request.Guarded request) {
        begin(Opcode.GUARDED, request);
        out.number(request.guards().size());
        for (Request.Guard guard : request.guards()) {
            out.string(guard.lock());
            out.number(guard.token());
        }
        var message = new WireWriter(64);
        request.request().accept(new RequestBody(message));
        out.bytes(message.toByteArray());
        return out;
    }

    @Override
    public WireWriter abort(Request.Abort request) {
        begin(Opcode.ABORT, request);
        out.number(request.transaction());
        return out;
    }

    @Override
    public WireWriter sync(HeapRequest.Sync request) {
        HeapCodec.write(
                request.step(), begin(request.step().holder() == 0 ? Opcode.SYNC : Opcode.HOLDER_SYNC, request));
        return out;
    }

    @Override
    public WireWriter readHeap(HeapRequest.ReadHeap request) {
        HeapCodec.write(request.reading(), begin(Opcode.READ_HEAP, request));
        return out;
    }

    @Override
    public WireWriter findHeap(HeapRequest.FindHeap request) {
        begin(Opcode.FIND_HEAP, request);
        out.string(request.name());
        HeapCodec.write(request.proposed(), out);
        out.number(request.leaseMillis());
        return out;
    }

    @Override
    public WireWriter findPieces(PieceRequest.Find request) {
        begin(Opcode.FIND_PIECES, request);
        PieceCodec.write(request.names(), out);
        return out;
    }

    @Override
    public WireWriter putPiece(PieceRequest.Put request) {
        begin(Opcode.PUT_PIECE, request);
        PieceCodec.write(request.name(), out);
        out.bytes(request.bytes());
        return out;
    }

    @Override
    public WireWriter getPiece(PieceRequest.Get request) {
        begin(Opcode.GET_PIECE, request);
        PieceCodec.write(request.name(), out);
        return out;
    }

    @Override
    public WireWriter dropPieces(PieceRequest.Drop request) {
        begin(Opcode.DROP_PIECES, request);
        PieceCodec.write(request.names(), out);
        return out;
    }

    @Override
    public WireWriter openInput(PieceRequest.OpenInput request) {
        begin(Opcode.OPEN_INPUT, request);
        out.string(request.input());
        return out;
    }
}
