package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.RetryPolicy;

/** Encodes requests as frames and decodes them. Stateless; {@code docs/internals/formats/wire-format.md} specifies the format. */
public final class RequestCodec {
    private static final MatchKind[] MATCHES = MatchKind.values();
    private static final LeaseKind[] LEASES = LeaseKind.values();
    private static final ClaimRequest.Release.Kind[] RELEASES = ClaimRequest.Release.Kind.values();
    private static final EventKind[] EVENTS = EventKind.values();
    private static final Comparison[] COMPARISONS = Comparison.values();
    /** Minimum encoded size of a message: an opcode and a sequence number. */
    private static final int MIN_MESSAGE_BYTES = 2;
    /** Minimum encoded size of an entry to be written. */
    private static final int MIN_ENTRY_BYTES = 3;
    /** Minimum encoded size of a template. */
    private static final int MIN_TEMPLATE_BYTES = 3;
    /** Minimum encoded size of a condition. */
    private static final int MIN_CONDITION_BYTES = 3;
    /** Minimum encoded size of a guard. */
    private static final int MIN_GUARD_BYTES = 2;
    /** Minimum encoded size of the renewal of a transaction. */
    private static final int MIN_RENEWAL_BYTES = 2;

    private RequestCodec() {}

    /**
     * Appends a request as a single frame. If this method throws, even for lack of memory, nothing has been appended.
     *
     * @throws IllegalArgumentException if the request exceeds the maximum frame size
     */
    public static void write(Request request, WireWriter out) {
        int end = out.size();
        try {
            int start = out.beginFrame();
            writeMessage(request, out);
            out.endFrame(start);
            end = out.size();
        } finally {
            out.seek(end);
        }
    }

    /** Appends a request without a frame header. */
    public static void writeMessage(Request request, WireWriter out) {
        request.accept(new RequestEncoder(out));
    }

    /** Appends 1 to {@link WireLimits#BATCH_MESSAGES} requests as one batch frame. */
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

    /** Decodes a frame into a single request or the requests of a batch, in order. */
    public static List<Request> read(WireReader frame) throws WireFormatException {
        int opcode = frame.u8();
        if (opcode != Opcode.REQUEST_BATCH) {
            return List.of(readMessage(opcode, frame));
        }
        int count = frame.count(WireLimits.BATCH_MESSAGES, MIN_MESSAGE_BYTES + 1, "messages in a batch");
        if (count == 0) {
            throw new WireFormatException("malformed request: the batch is empty");
        }
        var requests = new ArrayList<Request>(count);
        for (int i = 0; i < count; i++) {
            WireReader message = frame.slice(frame.number(WireLimits.FRAME_BYTES, "message length"));
            requests.add(readMessage(message));
        }
        frame.finish();
        return requests;
    }

    /** Reads the sequence number at the start of a frame; 0 for a batch or a request without one. */
    public static long sequence(WireReader frame) throws WireFormatException {
        return frame.u8() == Opcode.REQUEST_BATCH ? 0 : frame.number();
    }

    /**
     * Decodes a single request that fills the whole input. Logs store requests in this form, so any input that one
     * release accepts must remain readable in all later releases.
     */
    public static Request readMessage(WireReader message) throws WireFormatException {
        return readMessage(message.u8(), message);
    }

    private static Request readMessage(int opcode, WireReader in) throws WireFormatException {
        long sequence = in.number();
        if (sequence == 0 != (opcode == Opcode.ACKNOWLEDGE || opcode == Opcode.ACKNOWLEDGE_EVENTS)) {
            throw new WireFormatException("a request has a missing or unexpected sequence number");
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
            case Opcode.ACCESS -> new AccessRequest(sequence, in.string(WireLimits.ACCESS_CHARS, "access rules"));
            case Opcode.ASK -> new Request.Ask(sequence, InspectionCodec.readQuestion(in));
            case Opcode.WRITE -> new Request.Write(sequence, in.number(), readEntry(in));
            case Opcode.MATCH -> readMatch(sequence, in);
            case Opcode.WITHDRAW -> new Request.Withdraw(sequence, in.number());
            case Opcode.RENEW_LEASE -> new Request.RenewLease(sequence, in.constant(LEASES), in.number(), in.number());
            case Opcode.RENEW_TRANSACTIONS -> readRenewals(sequence, in);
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
            default -> readClaimRequest(opcode, sequence, in);
        };
        in.finish();
        return request;
    }

    private static Request readClaimRequest(int opcode, long sequence, WireReader in) throws WireFormatException {
        return switch (opcode) {
            case Opcode.CLAIM, Opcode.GROUPED_CLAIM, Opcode.GROUPED_CLAIM_WITH_LIMIT ->
                new ClaimRequest.Claim(
                        sequence,
                        readTemplate(in),
                        in.number(),
                        new RetryPolicy(readAttempts(in), in.number(), in.number()),
                        in.number(RequestLimits.CLAIMED_ENTRIES, "entries to be claimed"),
                        in.number(RequestLimits.CLAIMED_ENTRIES, "entries to be claimed"),
                        opcode == Opcode.CLAIM
                                ? ClaimRequest.Claim.NO_GROUPS
                                : in.number(EntryType.MAX_FIELDS, "field index"),
                        opcode == Opcode.GROUPED_CLAIM_WITH_LIMIT ? groupLimit(in) : 1);
            case Opcode.RELEASE ->
                new ClaimRequest.Release(sequence, in.number(), in.constant(RELEASES), in.number(), readReason(in));
            case Opcode.WRITE_AFTER -> new ClaimRequest.WriteAfter(sequence, readEntry(in), in.number());
            case Opcode.LIST_DEAD -> new ClaimRequest.ListDead(sequence, readTemplate(in), in.number());
            case Opcode.REVIVE ->
                new ClaimRequest.Revive(sequence, readTemplate(in), in.number(), in.number(), in.flag());
            case Opcode.END_DELAY ->
                new ClaimRequest.EndDelay(
                        sequence,
                        readTemplate(in),
                        in.number(),
                        in.number(),
                        in.constant(ClaimRequest.EndDelay.Kind.values()));
            case Opcode.GIVE_BACK ->
                new ClaimRequest.GiveBack(
                        sequence,
                        in.number(),
                        in.number(),
                        in.numbers(RequestLimits.BATCH_ENTRIES, "entries"),
                        readReason(in));
            case Opcode.REPLACE -> new ClaimRequest.Replace(sequence, in.number(), readFields(in));
            case Opcode.WRITE_IF, Opcode.WRITE_AT ->
                new ClaimRequest.WriteIf(sequence, in.number(), readConditionalEntries(in, opcode == Opcode.WRITE_AT));
            case Opcode.REMOVE -> new ClaimRequest.Remove(sequence, readTemplate(in), in.number());
            case Opcode.THROTTLE ->
                new ClaimRequest.Throttle(
                        sequence,
                        in.string(EntryType.MAX_NAME_LENGTH, "class name"),
                        in.constant(ClaimRequest.Throttle.Kind.values()),
                        in.number(ClaimRequest.Throttle.MAX_CLAIMS, "claims per period"),
                        in.number());
            case Opcode.COUNT -> new ClaimRequest.Count(sequence, readTemplate(in));
            default -> HeapCodec.read(opcode, sequence, in);
        };
    }

    private static List<ConditionalEntry> readConditionalEntries(WireReader in, boolean hasTimes)
            throws WireFormatException {
        int count = in.count(RequestLimits.BATCH_ENTRIES, MIN_ENTRY_BYTES, "entries to be written");
        var entries = new ArrayList<ConditionalEntry>(count);
        for (int i = 0; i < count; i++) {
            NewEntry entry = readEntry(in);
            long delayMillis = in.number();
            long timeMillis = hasTimes ? in.number() : 0;
            var unless = new ArrayList<ConditionalEntry.Unless>(0);
            for (int left = in.count(ConditionalEntry.MAX_UNLESS, MIN_TEMPLATE_BYTES, "templates"); left > 0; left--) {
                unless.add(new ConditionalEntry.Unless(readTemplate(in), in.flag()));
            }
            entries.add(new ConditionalEntry(entry, delayMillis, timeMillis, unless, in.flag() ? readEntry(in) : null));
        }
        if (hasTimes && entries.stream().allMatch(each -> each.timeMillis() == 0)) {
            throw new WireFormatException("malformed request: a write with times of day has none");
        }
        return entries;
    }

    static int readAttempts(WireReader in) throws WireFormatException {
        return in.number(Integer.MAX_VALUE, "number of attempts");
    }

    static String readReason(WireReader in) throws WireFormatException {
        return in.string(RequestLimits.REASON_CHARS, "reason");
    }

    private static String readClientName(WireReader in) throws WireFormatException {
        return in.string(WireLimits.CLIENT_NAME, "client name");
    }

    private static String readLockName(WireReader in) throws WireFormatException {
        return in.string(RequestLimits.LOCK_NAME, "lock name");
    }

    private static Request readGuarded(long sequence, WireReader in) throws WireFormatException {
        int count = in.count(RequestLimits.GUARDS, MIN_GUARD_BYTES, "guards in a request");
        if (count == 0) {
            throw new WireFormatException("malformed request: it is marked as guarded by locks, but names no lock");
        }
        var guards = new ArrayList<Request.Guard>(count);
        for (int i = 0; i < count; i++) {
            guards.add(new Request.Guard(readLockName(in), in.number()));
        }
        // Not limited to the frame size: in the log, the request also contains the leases that the space filled in.
        WireReader message = in.slice(in.number(Integer.MAX_VALUE, "length of a guarded request"));
        if (message.peek() == Opcode.GUARDED || !(readMessage(message) instanceof Operation.Guardable request)) {
            throw new WireFormatException("this kind of request cannot be guarded by a lock");
        } else if (request.sequence() != sequence) {
            throw new WireFormatException(
                    "malformed request: a lock guard and the request that it wraps have different sequence numbers");
        }
        return new Request.Guarded(guards, request);
    }

    private static Request readRenewals(long sequence, WireReader in) throws WireFormatException {
        int count = in.count(RenewTransactions.MAX_RENEWALS, MIN_RENEWAL_BYTES, "renewals in a request");
        var renewals = new ArrayList<RenewTransactions.Renewal>(count);
        for (int i = 0; i < count; i++) {
            renewals.add(new RenewTransactions.Renewal(in.number(), in.number()));
        }
        return new RenewTransactions(sequence, renewals);
    }

    private static Request.OpenScope readScope(long sequence, WireReader in) throws WireFormatException {
        long idHigh = in.u64();
        long idLow = in.u64();
        long lease = in.number();
        long transaction = in.number();
        String field = in.string(EntryType.MAX_NAME_LENGTH, "field name");
        return new Request.OpenScope(sequence, idHigh, idLow, lease, transaction, field, in.number());
    }

    private static long[] readAbove(WireReader in) throws WireFormatException {
        return in.numbers(WireLimits.ACKNOWLEDGED, "acknowledged requests");
    }

    static int readTypeId(WireReader in) throws WireFormatException {
        return in.number(Integer.MAX_VALUE, "type ID");
    }

    static byte[] readFields(WireReader in) throws WireFormatException {
        return in.bytes(WireLimits.ENTRY_BYTES, "entry size");
    }

    private static byte[] readMarshalled(WireReader in) throws WireFormatException {
        return in.bytes(WireLimits.MARSHALLED_BYTES, "serialized object size");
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
        return in.bytes(WireLimits.LISTENER_BYTES, "listener size");
    }

    private static int readPageSize(WireReader in) throws WireFormatException {
        return in.number(RequestLimits.BATCH_ENTRIES, "page size");
    }

    private static EncodedTemplate readTemplate(WireReader in) throws WireFormatException {
        int typeId = readTypeId(in);
        byte[] fields = readFields(in);
        int count = in.count(RequestLimits.CONDITIONS, MIN_CONDITION_BYTES, "conditions in a template");
        if (count == 0) {
            return new EncodedTemplate(typeId, fields);
        }
        var conditions = new Condition[count];
        for (int i = 0; i < count; i++) {
            int field = in.number(EntryType.MAX_FIELDS, "field index");
            conditions[i] = new Condition(field, in.constant(COMPARISONS), readFields(in));
        }
        return new EncodedTemplate(typeId, fields, List.of(conditions));
    }

    private static List<EncodedTemplate> readTemplates(WireReader in) throws WireFormatException {
        int count = in.count(RequestLimits.TEMPLATES, MIN_TEMPLATE_BYTES, "templates");
        if (count == 0) {
            throw new WireFormatException("malformed request: it must have at least one template");
        }
        var templates = new ArrayList<EncodedTemplate>(count);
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

    /** A limit of one has an opcode of its own. */
    private static int groupLimit(WireReader in) throws WireFormatException {
        int limit = in.number(ClaimRequest.Claim.MAX_GROUP_LIMIT, "claims per group");
        if (limit < 2) {
            throw new WireFormatException("malformed request: the limit for a group is " + limit);
        }
        return limit;
    }
}
