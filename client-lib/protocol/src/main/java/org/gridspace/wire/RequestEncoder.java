package org.gridspace.wire;

/** Encodes a request without its frame header. */
record RequestEncoder(WireWriter out) implements RequestVisitor<WireWriter> {
    private WireWriter begin(int opcode, Request request) {
        return out.begin(opcode, request.sequence());
    }

    @Override
    public WireWriter operation(Operation request) {
        return request.accept(OperationEncoder.HANDLERS, out);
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
        InspectionCodec.write(request.question(), out);
        return out;
    }

    @Override
    public WireWriter acknowledgeEvents(Request.AcknowledgeEvents request) {
        begin(Opcode.ACKNOWLEDGE_EVENTS, request);
        out.number(request.upTo());
        return out;
    }

    @Override
    public WireWriter findChunks(ChunkRequest.Find request) {
        begin(Opcode.FIND_CHUNKS, request);
        ChunkCodec.write(request.names(), out);
        return out;
    }

    @Override
    public WireWriter putChunk(ChunkRequest.Put request) {
        begin(Opcode.PUT_CHUNK, request);
        ChunkCodec.write(request.name(), out);
        out.bytes(request.bytes());
        return out;
    }

    @Override
    public WireWriter getChunk(ChunkRequest.Get request) {
        begin(Opcode.GET_CHUNK, request);
        ChunkCodec.write(request.name(), out);
        return out;
    }

    @Override
    public WireWriter getAnyChunk(ChunkRequest.GetAny request) {
        begin(Opcode.GET_ANY_CHUNK, request);
        ChunkCodec.write(request.names(), out);
        out.number(request.minAgeMillis());
        return out;
    }

    @Override
    public WireWriter dropChunks(ChunkRequest.Drop request) {
        begin(Opcode.DROP_CHUNKS, request);
        ChunkCodec.write(request.names(), out);
        return out;
    }

    @Override
    public WireWriter access(AccessRequest request) {
        begin(Opcode.ACCESS, request);
        out.string(request.text());
        return out;
    }

    @Override
    public WireWriter openInput(ChunkRequest.OpenInput request) {
        begin(Opcode.OPEN_INPUT, request);
        out.string(request.input());
        return out;
    }
}
