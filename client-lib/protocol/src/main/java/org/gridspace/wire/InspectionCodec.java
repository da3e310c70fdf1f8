package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.vocabulary.RequestLimits;

/**
 * Encodes and decodes the inspection queries in {@link Request.Ask} and their results in {@link Reply.Told}. Stateless.
 */
final class InspectionCodec {
    private static final int NAME_CHARS = 1024;
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int MAX_LIST_SIZE = 4096;

    /** Added to the kind of each result. */
    static final int RESULT = 0x40;

    private static final Filter.Comparison[] COMPARISONS = Filter.Comparison.values();
    private static final Row.Keeping[] KEEPINGS = Row.Keeping.values();

    private InspectionCodec() {}

    /** Writes one list element. */
    @FunctionalInterface
    interface ElementWriter<T> {
        void put(T each, WireWriter out);
    }

    /** Reads one list element. */
    @FunctionalInterface
    interface ElementReader<T> {
        T get(WireReader in) throws WireFormatException;
    }

    static void write(Question question, WireWriter out) {
        switch (question) {
            case Question.Figures _ -> out.u8(1);
            case Question.Browse browse -> {
                out.u8(2);
                filter(browse.filter(), out);
                out.number(browse.beyond());
                flag(browse.newestFirst(), out);
                out.number(browse.count());
            }
            case Question.Inspect inspect -> write(3, inspect.entry(), out);
            case Question.ReadField read -> {
                write(4, read.entry(), out);
                out.number(read.field());
                out.number(read.from());
            }
            case Question.Waits waits -> write(5, waits.after(), out);
            case Question.Explain explain -> write(6, explain.request(), out);
            case Question.Foresee foresee -> {
                out.u8(7);
                filter(foresee.filter(), out);
                flag(foresee.takes(), out);
            }
            case Question.Clients clients -> write(8, clients.after(), out);
            case Question.Transactions transactions -> write(9, transactions.after(), out);
            case Question.Locks locks -> {
                out.u8(10);
                out.string(locks.after());
            }
            case Question.Heaps _ -> out.u8(11);
            case Question.Time _ -> out.u8(12);
            case Question.History history -> {
                out.u8(13);
                filter(history.filter(), out);
                out.number(history.first());
                out.number(history.last());
                flag(history.showsRemoved(), out);
            }
            case Question.TimeOfDay _ -> out.u8(14);
            case Question.Load load -> {
                out.u8(15);
                filter(load.filter(), out);
                flag(load.takes(), out);
            }
            case Question.Room _ -> out.u8(16);
            case Question.AsOwner restricted -> {
                out.u8(17);
                out.string(restricted.owner());
                write(restricted.question(), out);
            }
            default -> QueueCodec.write(question, out);
        }
    }

    private static void write(int kind, long number, WireWriter out) {
        out.u8(kind);
        out.number(number);
    }

    static Question readQuestion(WireReader in) throws WireFormatException {
        int kind = in.u8();
        if (kind != 17) {
            return readQuestion(kind, in);
        }
        String owner = in.string(NAME_CHARS, "owner");
        if (readQuestion(in.u8(), in) instanceof Question.OfValues question) {
            return new Question.AsOwner(owner, question);
        }
        throw new WireFormatException("malformed request to inspect the space: the query cannot name an owner");
    }

    private static Question readQuestion(int kind, WireReader in) throws WireFormatException {
        return switch (kind) {
            case 1 -> new Question.Figures();
            case 2 -> new Question.Browse(filter(in), in.number(), flag(in), in.number(Question.MOST_LINES, "entries"));
            case 3 -> new Question.Inspect(in.number());
            case 4 ->
                new Question.ReadField(
                        in.number(),
                        in.number(EntryType.MAX_FIELDS, "field index"),
                        in.number(Integer.MAX_VALUE, "offset in a field"));
            case 5 -> new Question.Waits(in.number());
            case 6 -> new Question.Explain(in.number());
            case 7 -> new Question.Foresee(filter(in), flag(in));
            case 8 -> new Question.Clients(in.number());
            case 9 -> new Question.Transactions(in.number());
            case 10 -> new Question.Locks(in.string(RequestLimits.LOCK_NAME, "lock name"));
            case 20 -> new Question.Retired(20, List.of());
            case 23 -> new Question.Retired(23, List.of());
            case 25 -> new Question.Retired(25, List.of());
            case 21 -> new Question.Retired(21, List.of(in.number(), in.number()));
            case 22 -> new Question.Consumption(count(in), count(in));
            case 24 -> new Question.Deaths(count(in), in.number());
            case 27 -> new Question.Accounts(count(in));
            case 28 -> new Question.Term();
            case 26 -> new Question.Throttles();
            case 11 -> new Question.Heaps();
            case 12 -> new Question.Time();
            case 13 -> new Question.History(filter(in), in.number(), in.number(), flag(in));
            case 14 -> new Question.TimeOfDay();
            case 15 -> new Question.Load(filter(in), flag(in));
            case 16 -> new Question.Room();
            default ->
                throw new WireFormatException("malformed request to inspect the space: unknown query kind " + kind);
        };
    }

    static void write(Reply.Told reply, WireWriter out) {
        Answer answer = reply.answer();
        if (answer instanceof Answer.Figures figures) {
            out.u8(RESULT + 1);
            figures(figures, out);
        } else if (answer instanceof Answer.Page page) {
            out.u8(RESULT + 2);
            rows(page.rows(), out);
            out.number(page.reached());
            flag(page.end(), out);
        } else if (answer instanceof Answer.FieldChunk chunk) {
            out.u8(RESULT + 3);
            out.bytes(chunk.bytes());
        } else if (answer instanceof Answer.Waiting waiting) {
            out.u8(RESULT + 4);
            list(waiting.waits(), InspectionCodec::waits, out);
            flag(waiting.end(), out);
        } else if (answer instanceof Answer.Gone) {
            out.u8(RESULT + 5);
        } else if (answer instanceof Answer.Explanation explanation) {
            out.u8(RESULT + 6);
            explanation(explanation, out);
        } else if (answer instanceof Answer.Clients clients) {
            out.u8(RESULT + 7);
            list(clients.clients(), InspectionCodec::client, out);
            flag(clients.end(), out);
        } else if (answer instanceof Answer.Transactions transactions) {
            out.u8(RESULT + 8);
            list(transactions.transactions(), InspectionCodec::transaction, out);
            flag(transactions.end(), out);
        } else if (answer instanceof Answer.Locks locks) {
            out.u8(RESULT + 9);
            list(locks.locks(), InspectionCodec::lock, out);
            flag(locks.end(), out);
        } else if (answer instanceof Answer.Heaps heaps) {
            out.u8(RESULT + 10);
            out.number(heaps.count());
            out.number(heaps.bytes());
            list(heaps.first(), InspectionCodec::heap, out);
        } else if (answer instanceof Answer.History history) {
            out.u8(RESULT + 12);
            StoryCodec.write(history, out);
        } else if (answer instanceof Answer.Time time) {
            out.u8(RESULT + 11);
            out.number(time.nowMillis());
        } else if (answer instanceof Answer.Load load) {
            out.u8(RESULT + 13);
            out.string(load.fields());
            out.number(load.bytes());
            flag(load.isRefused(), out);
        } else if (answer instanceof Answer.Room room) {
            out.u8(RESULT + 16);
            out.number(room.stored());
            out.number(room.diskReserve());
        } else {
            QueueCodec.write(answer, out);
        }
    }

    static Reply.Told readReply(long sequence, WireReader in) throws WireFormatException {
        return new Reply.Told(sequence, answer(in.u8() - RESULT, in));
    }

    private static Answer answer(int kind, WireReader in) throws WireFormatException {
        return switch (kind) {
            case 1 -> figures(in);
            case 2 -> new Answer.Page(rows(in), in.number(), flag(in));
            case 3 -> new Answer.FieldChunk(in.bytes(CHUNK_BYTES, "field size"));
            case 4 -> new Answer.Waiting(list(in, InspectionCodec::waits), flag(in));
            case 5 -> new Answer.Gone();
            case 6 -> explanation(in);
            case 7 -> new Answer.Clients(list(in, InspectionCodec::client), flag(in));
            case 8 -> new Answer.Transactions(list(in, InspectionCodec::transaction), flag(in));
            case 9 -> new Answer.Locks(list(in, InspectionCodec::lock), flag(in));
            case 22 -> QueueCodec.readConsumption(in);
            case 24 -> QueueCodec.readDeaths(in);
            case 27 -> AccountCodec.read(in);
            case 26 -> new Answer.Throttles(list(in, AccountCodec::throttle));
            case 10 -> new Answer.Heaps(count(in), in.number(), list(in, InspectionCodec::heap));
            case 11 -> new Answer.Time(in.number());
            case 12 -> StoryCodec.read(in);
            case 13 -> new Answer.Load(name(in), in.number(), flag(in));
            case 16 -> new Answer.Room(in.number(), in.number());
            default ->
                throw new WireFormatException(
                        "malformed reply to an inspection of the space: unknown query result kind " + kind);
        };
    }

    private static void filter(Filter filter, WireWriter out) {
        out.string(filter.className());
        list(
                filter.tests(),
                (test, to) -> {
                    to.string(test.field());
                    to.constant(test.comparison());
                    to.bytes(test.value());
                },
                out);
    }

    private static Filter filter(WireReader in) throws WireFormatException {
        String className = in.string(NAME_CHARS, "class name");
        List<Filter.Test> tests = list(
                in,
                from -> new Filter.Test(
                        name(from), comparison(from), from.bytes(WireLimits.ENTRY_BYTES, "value size")));
        if (tests.size() > Filter.MOST_TESTS) {
            throw new WireFormatException("a filter has more than " + Filter.MOST_TESTS + " conditions");
        }
        return new Filter(className, tests);
    }

    private static void figures(Answer.Figures figures, WireWriter out) {
        out.number(figures.nowMillis());
        out.number(figures.sinceMillis());
        out.number(figures.lastEntry());
        out.number(figures.heapUsed());
        out.number(figures.heapMost());
        out.number(figures.diskFree());
        out.number(figures.diskSize());
        out.number(figures.clients());
        out.number(figures.waits());
        out.number(figures.transactions());
        out.number(figures.locks());
        list(figures.types(), InspectionCodec::type, out);
    }

    private static Answer.Figures figures(WireReader in) throws WireFormatException {
        return new Answer.Figures(
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                count(in),
                count(in),
                count(in),
                count(in),
                list(in, WireLimits.CENSUS_TYPES, InspectionCodec::type));
    }

    private static void type(Answer.TypeFigures type, WireWriter out) {
        out.number(type.type());
        out.number(type.entries());
        out.number(type.held());
        out.number(type.bytes());
        out.number(type.written());
        out.number(type.taken());
        out.number(type.read());
        out.number(type.delayed());
        out.number(type.dead());
    }

    private static Answer.TypeFigures type(WireReader in) throws WireFormatException {
        return new Answer.TypeFigures(
                count(in),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number());
    }

    static void cell(FieldPreview cell, WireWriter out) {
        byte[] shown = cell.shown();
        flag(shown != null, out);
        if (shown != null) {
            out.number(cell.length());
            out.bytes(shown);
        }
    }

    static FieldPreview cell(WireReader in) throws WireFormatException {
        return flag(in)
                ? new FieldPreview(count(in), in.bytes(WireLimits.ENTRY_BYTES, "value size"))
                : FieldPreview.NULL;
    }

    private static void rows(List<Row> rows, WireWriter out) {
        list(rows, InspectionCodec::row, out);
    }

    private static List<Row> rows(WireReader in) throws WireFormatException {
        return list(in, InspectionCodec::row);
    }

    private static void row(Row row, WireWriter out) {
        out.number(row.entry());
        out.number(row.type());
        list(row.cells(), InspectionCodec::cell, out);
        out.number(row.writtenMillis());
        out.number(row.expiresMillis());
        Row.Hold hold = row.hold();
        out.constant(hold.keeping());
        if (hold.keeping() != Row.Keeping.FREE) {
            out.number(hold.transaction());
            out.number(hold.client());
            out.number(hold.untilMillis());
            out.number(hold.attempts());
            out.string(hold.reason());
        }
    }

    private static Row row(WireReader in) throws WireFormatException {
        long entry = in.number();
        int type = count(in);
        List<FieldPreview> cells = list(in, InspectionCodec::cell);
        long written = in.number();
        long expires = in.number();
        int keeping = in.u8();
        if (keeping >= KEEPINGS.length) {
            throw new WireFormatException(
                    "malformed reply to an inspection of the space: unknown entry state " + keeping);
        }
        Row.Hold hold = keeping == 0
                ? Row.Hold.NONE
                : new Row.Hold(
                        KEEPINGS[keeping],
                        in.number(),
                        in.number(),
                        in.number(),
                        count(in),
                        in.string(RequestLimits.REASON_CHARS, "reason"));
        return new Row(entry, type, cells, written, expires, hold);
    }

    private static void waits(Answer.Wait wait, WireWriter out) {
        out.number(wait.number());
        out.number(wait.client());
        flag(wait.takes(), out);
        flag(wait.onlyHeld(), out);
        out.number(wait.most());
        out.number(wait.transaction());
        out.number(wait.sinceMillis());
        out.number(wait.untilMillis());
        list(
                wait.wanted(),
                (wanted, to) -> {
                    to.number(wanted.type());
                    list(wanted.demands(), InspectionCodec::demand, to);
                },
                out);
    }

    private static Answer.Wait waits(WireReader in) throws WireFormatException {
        return new Answer.Wait(
                in.number(),
                in.number(),
                flag(in),
                flag(in),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                list(in, from -> new Answer.Wanted(count(from), list(from, InspectionCodec::demand))));
    }

    static void demand(Answer.Demand demand, WireWriter out) {
        out.string(demand.field());
        out.constant(demand.comparison());
        cell(demand.value(), out);
    }

    static Answer.Demand demand(WireReader in) throws WireFormatException {
        return new Answer.Demand(name(in), comparison(in), cell(in));
    }

    private static void explanation(Answer.Explanation explanation, WireWriter out) {
        waits(explanation.asked(), out);
        out.number(explanation.looked());
        out.number(explanation.there());
        rows(explanation.fitting(), out);
        out.number(explanation.fits());
        list(DiagnosisEvidenceCodec.findings(explanation), InspectionCodec::finding, out);
        rows(explanation.nearest(), out);
        out.number(explanation.misses());
        list(explanation.classes(), InspectionCodec::type, out);
        out.number(explanation.before());
        out.number(explanation.proof().delayed());
        out.number(explanation.proof().dead());
    }

    private static Answer.Explanation explanation(WireReader in) throws WireFormatException {
        var read = new Answer.Explanation(
                waits(in),
                in.number(),
                in.number(),
                rows(in),
                in.number(),
                list(in, InspectionCodec::finding),
                rows(in),
                count(in),
                list(in, InspectionCodec::type),
                count(in),
                Answer.Proof.NONE);
        return DiagnosisEvidenceCodec.explanation(read, in.number(), in.number());
    }

    private static void finding(Answer.Finding finding, WireWriter out) {
        out.number(finding.missedAlone());
        out.number(finding.otherKind());
        list(
                finding.values(),
                (value, to) -> {
                    cell(value.value(), to);
                    to.number(value.count());
                    flag(value.resembles(), to);
                },
                out);
    }

    private static Answer.Finding finding(WireReader in) throws WireFormatException {
        return new Answer.Finding(
                in.number(),
                in.number(),
                list(in, from -> new Answer.ValueCount(cell(from), from.number(), flag(from))));
    }

    private static void client(Answer.Client client, WireWriter out) {
        out.number(client.client());
        out.string(client.name());
        out.string(client.address());
        flag(client.connected(), out);
        out.number(client.untilMillis());
        out.number(client.waits());
        out.number(client.transactions());
        out.number(client.locks());
    }

    private static Answer.Client client(WireReader in) throws WireFormatException {
        return new Answer.Client(
                in.number(), name(in), name(in), flag(in), in.number(), count(in), count(in), count(in));
    }

    private static void transaction(Answer.Transaction transaction, WireWriter out) {
        out.number(transaction.transaction());
        out.number(transaction.client());
        out.number(transaction.sinceMillis());
        out.number(transaction.untilMillis());
        out.number(transaction.written());
        out.number(transaction.taken());
        out.number(transaction.read());
        list(transaction.entries(), (entry, to) -> to.number(entry), out);
    }

    private static Answer.Transaction transaction(WireReader in) throws WireFormatException {
        return new Answer.Transaction(
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                count(in),
                count(in),
                count(in),
                list(in, WireReader::number));
    }

    private static void lock(Answer.Lock lock, WireWriter out) {
        out.string(lock.name());
        out.number(lock.client());
        out.number(lock.token());
        list(lock.waiting(), (client, to) -> to.number(client), out);
        out.number(lock.signals());
    }

    private static Answer.Lock lock(WireReader in) throws WireFormatException {
        return new Answer.Lock(name(in), in.number(), in.number(), list(in, WireReader::number), count(in));
    }

    private static void heap(Answer.Heap heap, WireWriter out) {
        out.string(heap.name());
        out.number(heap.objects());
        out.number(heap.bytes());
        out.number(heap.waits());
    }

    private static Answer.Heap heap(WireReader in) throws WireFormatException {
        return new Answer.Heap(name(in), count(in), in.number(), count(in));
    }

    static <T> void list(List<T> each, ElementWriter<T> put, WireWriter out) {
        out.number(each.size());
        each.forEach(one -> put.put(one, out));
    }

    static <T> List<T> list(WireReader in, ElementReader<T> get) throws WireFormatException {
        return list(in, MAX_LIST_SIZE, get);
    }

    private static <T> List<T> list(WireReader in, int maxSize, ElementReader<T> get) throws WireFormatException {
        int count = in.count(maxSize, 1, "list elements");
        var list = new ArrayList<T>(count);
        for (int i = 0; i < count; i++) {
            list.add(get.get(in));
        }
        return list;
    }

    static int count(WireReader in) throws WireFormatException {
        return in.number(Integer.MAX_VALUE, "count");
    }

    static String name(WireReader in) throws WireFormatException {
        return in.string(NAME_CHARS, "name");
    }

    private static Filter.Comparison comparison(WireReader in) throws WireFormatException {
        int comparison = in.u8();
        if (comparison >= COMPARISONS.length) {
            throw new WireFormatException("unknown comparison " + comparison);
        }
        return COMPARISONS[comparison];
    }

    private static void flag(boolean flag, WireWriter out) {
        out.flag(flag);
    }

    private static boolean flag(WireReader in) throws WireFormatException {
        return in.flag();
    }
}
