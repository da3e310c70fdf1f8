package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.Template;

/** Requests as frames. Static functions; {@code docs/wire-format.md} describes the bytes. */
public final class RequestCodec {
    private static final MatchKind[] MATCHES = MatchKind.values();
    private static final LeaseKind[] LEASES = LeaseKind.values();
    private static final EventKind[] EVENTS = EventKind.values();
    private static final Comparison[] COMPARISONS = Comparison.values();
    /** What one message takes at least: an opcode and a sequence number. */
    private static final int MIN_MESSAGE_BYTES = 2;
    /** What one entry to be written takes at least. */
    private static final int MIN_ENTRY_BYTES = 3;
    /** What one template takes at least. */
    private static final int MIN_TEMPLATE_BYTES = 3;
    /** What one condition takes at least. */
    private static final int MIN_CONDITION_BYTES = 3;
    /** What one guard takes at least. */
    private static final int MIN_GUARD_BYTES = 2;

    private RequestCodec() {}

    /**
     * Appends a request as a frame of its own.
     *
     * @throws IllegalArgumentException if it is longer than a frame; then nothing is appended
     */
    public static void write(Request request, WireWriter out) {
        int start = out.beginFrame();
        writeMessage(request, out);
        out.endFrame(start);
    }

    /** Appends a request without a frame. */
    public static void writeMessage(Request request, WireWriter out) {
        request.accept(new RequestBody(out));
    }

    /** Appends requests as one batch frame: at least one, at most {@link WireLimits#BATCH_MESSAGES}. */
    public static void writeBatch(List<Request> requests, WireWriter out) {
        int start = out.beginFrame();
        out.u8(Opcode.REQUEST_BATCH);
        out.number(requests.size());
        for (Request request : requests) {
            var message = new WireWriter(64);
            writeMessage(request, message);
            out.bytes(message.toByteArray());
        }
        out.endFrame(start);
    }

    /** Reads a frame: one request, or those of a batch in their order. */
    public static List<Request> read(WireReader frame) throws WireFormatException {
        int opcode = frame.u8();
        if (opcode != Opcode.REQUEST_BATCH) {
            return List.of(readMessage(opcode, frame));
        }
        int count = frame.count(WireLimits.BATCH_MESSAGES, MIN_MESSAGE_BYTES + 1, "messages in a batch");
        if (count == 0) {
            throw new WireFormatException("an empty batch");
        }
        var requests = new ArrayList<Request>(count);
        for (int i = 0; i < count; i++) {
            WireReader message = frame.slice(frame.number(WireLimits.FRAME_BYTES, "length of a message"));
            requests.add(readMessage(message));
        }
        frame.finish();
        return requests;
    }

    /** The number of the request that a frame begins with; 0 if it is a batch, or has none. */
    public static long sequence(WireReader frame) throws WireFormatException {
        return frame.u8() == Opcode.REQUEST_BATCH ? 0 : frame.number();
    }

    /** Reads the one request that all of these bytes are. Logs keep such bytes: what is read once is read for good. */
    public static Request readMessage(WireReader message) throws WireFormatException {
        return readMessage(message.u8(), message);
    }

    private static Request readMessage(int opcode, WireReader in) throws WireFormatException {
        long sequence = in.number();
        if (sequence == 0 != (opcode == Opcode.ACKNOWLEDGE || opcode == Opcode.ACKNOWLEDGE_EVENTS)) {
            throw new WireFormatException("the number of a request is missing, or it must not have one");
        }
        Request request = switch (opcode) {
            case Opcode.OPEN_SESSION -> new Request.OpenSession(sequence, in.u64(), in.u64(), in.number());
            case Opcode.ATTACH_SESSION -> new Request.AttachSession(sequence, in.u64(), in.u64(), in.number());
            case Opcode.CLOSE_SESSION -> new Request.CloseSession(sequence);
            case Opcode.ABANDON_SESSION -> new Request.AbandonSession(sequence);
            case Opcode.RENEW_SESSION -> new Request.RenewSession(sequence);
            case Opcode.ACKNOWLEDGE -> new Request.Acknowledge(sequence, in.number(), readAbove(in));
            case Opcode.OPEN_SCOPE -> readScope(sequence, in);
            case Opcode.DEFINE_TYPE -> new Request.DefineType(sequence, TypeCodec.read(in));
            case Opcode.DESCRIBE_TYPE -> new Request.DescribeType(sequence, readTypeId(in));
            case Opcode.TAKE_CENSUS -> new Request.TakeCensus(sequence);
            case Opcode.INTRODUCE -> new Request.Introduce(sequence, readClientName(in));
            case Opcode.CUT_SHORT -> new Request.CutShort(sequence, in.flag(), in.number());
            case Opcode.ACCESS ->
                new AccessRequest(sequence, in.string(WireLimits.ACCESS_CHARS, "characters of rights"));
            case Opcode.ASK -> new Request.Ask(sequence, InsightCodec.readQuestion(in));
            case Opcode.WRITE -> new Request.Write(sequence, in.number(), readEntry(in));
            case Opcode.MATCH -> readMatch(sequence, in);
            case Opcode.WITHDRAW -> new Request.Withdraw(sequence, in.number());
            case Opcode.RENEW_LEASE -> new Request.RenewLease(sequence, in.constant(LEASES), in.number(), in.number());
            case Opcode.CANCEL_LEASE -> new Request.CancelLease(sequence, in.constant(LEASES), in.number());
            case Opcode.WRITE_BATCH -> new Request.WriteBatch(sequence, in.number(), readEntries(in));
            case Opcode.TAKE_BATCH ->
                new Request.TakeBatch(sequence, in.number(), readTemplates(in), in.number(), in.number());
            case Opcode.OPEN_CONTENTS ->
                new Request.OpenContents(
                        sequence, in.number(), readTemplates(in), in.number(), in.number(), readPageSize(in));
            case Opcode.READ_CONTENTS -> new Request.ReadContents(sequence, in.number(), in.number(), readPageSize(in));
            case Opcode.BEGIN -> new Request.Begin(sequence, in.number(), in.number());
            case Opcode.COMMIT -> readCommit(sequence, in);
            case Opcode.ABORT -> new Request.Abort(sequence, in.number());
            case Opcode.ENLIST -> new Request.Enlist(sequence, in.number(), in.u64(), readMarshalled(in));
            case Opcode.JOIN -> new Request.Join(sequence, in.number(), in.u64(), readMarshalled(in));
            case Opcode.GET_STATE -> new Request.GetState(sequence, in.number());
            case Opcode.SETTLE -> new Request.Settle(sequence, in.number(), in.flag(), in.number());
            case Opcode.REGISTER ->
                new Request.Register(sequence, in.number(), in.constant(EVENTS), readTemplates(in), in.number());
            case Opcode.DELIVER_DIRECTLY ->
                new Request.DeliverDirectly(sequence, in.number(), readListener(in), readListener(in));
            case Opcode.INHERIT_REGISTRATIONS ->
                new Request.InheritRegistrations(sequence, in.u64(), in.u64(), in.number());
            case Opcode.ACKNOWLEDGE_EVENTS -> new Request.AcknowledgeEvents(sequence, in.number());
            case Opcode.ACQUIRE_LOCK -> new Request.AcquireLock(sequence, readLockName(in), in.number());
            case Opcode.RELEASE_LOCK -> new Request.ReleaseLock(sequence, readLockName(in), in.number());
            case Opcode.AWAIT_SIGNAL ->
                new Request.AwaitSignal(sequence, readLockName(in), in.number(), readLockName(in), in.number());
            case Opcode.SIGNAL ->
                new Request.Signal(sequence, readLockName(in), in.number(), readLockName(in), in.flag());
            case Opcode.GUARDED -> readGuarded(sequence, in);
            default -> HeapCodec.read(opcode, sequence, in);
        };
        in.finish();
        return request;
    }

    private static String readClientName(WireReader in) throws WireFormatException {
        return in.string(WireLimits.CLIENT_NAME, "characters of a client's name");
    }

    private static String readLockName(WireReader in) throws WireFormatException {
        return in.string(RequestLimits.LOCK_NAME, "characters of a lock's name");
    }

    private static Request readGuarded(long sequence, WireReader in) throws WireFormatException {
        int count = in.count(RequestLimits.GUARDS, MIN_GUARD_BYTES, "guards of a request");
        if (count == 0) {
            throw new WireFormatException("a guarded request without a guard");
        }
        var guards = new ArrayList<Request.Guard>(count);
        for (int i = 0; i < count; i++) {
            guards.add(new Request.Guard(readLockName(in), in.number()));
        }
        // Not bounded by a frame: in a log it has the leases that the client left to the space.
        WireReader message = in.slice(in.number(Integer.MAX_VALUE, "length of a guarded request"));
        if (message.peek() == Opcode.GUARDED || !(readMessage(message) instanceof Operation.Guardable request)) {
            throw new WireFormatException("a request that can't be guarded");
        } else if (request.sequence() != sequence) {
            throw new WireFormatException("a guarded request under another number");
        }
        return new Request.Guarded(guards, request);
    }

    private static Request.OpenScope readScope(long sequence, WireReader in) throws WireFormatException {
        long idHigh = in.u64();
        long idLow = in.u64();
        long lease = in.number();
        long transaction = in.number();
        String field = in.string(EntryType.MAX_NAME_LENGTH, "characters of a field's name");
        return new Request.OpenScope(sequence, idHigh, idLow, lease, transaction, field, in.number());
    }

    private static long[] readAbove(WireReader in) throws WireFormatException {
        return in.numbers(WireLimits.ACKNOWLEDGED, "acknowledged requests");
    }

    static int readTypeId(WireReader in) throws WireFormatException {
        return in.number(Integer.MAX_VALUE, "a type's number");
    }

    static byte[] readFields(WireReader in) throws WireFormatException {
        return in.bytes(WireLimits.ENTRY_BYTES, "bytes of an entry");
    }

    private static byte[] readMarshalled(WireReader in) throws WireFormatException {
        return in.bytes(WireLimits.MARSHALLED_BYTES, "bytes of a serialized object");
    }

    private static NewEntry readEntry(WireReader in) throws WireFormatException {
        return new NewEntry(readTypeId(in), readFields(in), in.number());
    }

    private static Request.Match readMatch(long sequence, WireReader in) throws WireFormatException {
        MatchKind kind = in.constant(MATCHES);
        long transaction = in.number();
        return new Request.Match(sequence, kind, transaction, readTemplate(in), in.number(), in.number());
    }

    private static byte[] readListener(WireReader in) throws WireFormatException {
        return in.bytes(WireLimits.LISTENER_BYTES, "bytes of a listener");
    }

    private static int readPageSize(WireReader in) throws WireFormatException {
        return in.number(RequestLimits.BATCH_ENTRIES, "entries of a page");
    }

    private static Template readTemplate(WireReader in) throws WireFormatException {
        int typeId = readTypeId(in);
        byte[] fields = readFields(in);
        int count = in.count(RequestLimits.CONDITIONS, MIN_CONDITION_BYTES, "conditions of a template");
        if (count == 0) {
            return new Template(typeId, fields);
        }
        var conditions = new Condition[count];
        for (int i = 0; i < count; i++) {
            int field = in.number(EntryType.MAX_FIELDS, "a field's place");
            conditions[i] = new Condition(field, in.constant(COMPARISONS), readFields(in));
        }
        return new Template(typeId, fields, List.of(conditions));
    }

    private static List<Template> readTemplates(WireReader in) throws WireFormatException {
        int count = in.count(RequestLimits.TEMPLATES, MIN_TEMPLATE_BYTES, "templates");
        if (count == 0) {
            throw new WireFormatException("no template");
        }
        var templates = new ArrayList<Template>(count);
        for (int i = 0; i < count; i++) {
            templates.add(readTemplate(in));
        }
        return templates;
    }

    private static List<NewEntry> readEntries(WireReader in) throws WireFormatException {
        int count = in.count(RequestLimits.BATCH_ENTRIES, MIN_ENTRY_BYTES, "entries to be written");
        var entries = new ArrayList<NewEntry>(count);
        for (int i = 0; i < count; i++) {
            entries.add(readEntry(in));
        }
        return entries;
    }

    private static Request.Commit readCommit(long sequence, WireReader in) throws WireFormatException {
        return new Request.Commit(sequence, in.number(), readEntries(in));
    }
}
