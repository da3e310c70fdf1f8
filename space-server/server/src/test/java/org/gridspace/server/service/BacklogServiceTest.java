package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Supplier;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that entries on disk do not come back into a heap that has no room for them. */
class BacklogServiceTest {
    private static final int SIZE = MadeUpHeap.CAPACITY / 50;
    private static final long NOW = 1_000_000;

    private final MadeUpHeap heap = new MadeUpHeap();
    private final Disk disk = new Disk();
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private final Queue<Supplier<Runnable>> readings = new ArrayDeque<>();
    private final List<Reply> replies = new ArrayList<>();
    private CommandLog.Replica replica;
    private SpaceService service;
    private SessionConnection client;
    private long sequence = 10;
    private long session;
    private int type;

    private static final class Disk implements ValueStore {
        final Map<Long, byte[]> entries = new HashMap<>();
        int reads;
        int failingRead;
        long heapBytes;

        @Override
        public int largeBytes() {
            return 1 << 10;
        }

        @Override
        public boolean offer(long id, byte[] fields, long largeBytesInHeap) {
            if (largeBytesInHeap < heapBytes) {
                return false;
            }
            entries.put(id, fields);
            return true;
        }

        @Override
        public byte[] read(long id) {
            if (++reads == failingRead) {
                throw new UncheckedIOException(new IOException("Too many open files"));
            }
            return entries.get(id);
        }

        @Override
        public void recover(long lastId) {}

        @Override
        public void expect(long id) {}
    }

    private final class Port implements ReplyChannel {
        @Override
        public void send(Reply reply) {
            replies.add(reply);
        }

        @Override
        public void end(CloseReason reason, String detail) {
            throw new AssertionError(detail);
        }
    }

    /** Keeps commands and reads of values waiting until the test runs them. */
    private final class SlowLog implements CommandLog {
        private final MemoryLog log;

        SlowLog(Replica driven) {
            replica = driven;
            log = new MemoryLog(driven);
        }

        @Override
        public void start() {
            replica.keepValuesIn(disk);
            log.start();
        }

        @Override
        public void submit(Command command, long nowMillis, Receiver receiver) {
            session = command instanceof Command.OfSession request ? request.session() : session;
            inFlight.add(() -> log.submit(command, nowMillis, receiver));
        }

        @Override
        public void confirmLeadership(Runnable task) {
            task.run();
        }

        @Override
        public void readValues(Supplier<Runnable> reading) {
            readings.add(reading);
        }

        @Override
        public boolean isDurable() {
            return true;
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void start() throws Exception {
        service = new SpaceService(
                new EngineFactory(1, EngineLimits.DEFAULT, Polling.DEFAULT),
                SlowLog::new,
                new HostClock(() -> NOW, () -> 0, () -> 0),
                (delay, task) -> () -> {},
                LeadershipListener.NONE,
                SpaceAccessControl.unsecured(),
                new JvmHeapBudget(heap));
        service.start();
        settle();
        client = connect(1);
        type = define("demo.Document");
        ask(new Request.Begin(++sequence, 0, 1_000)); // shows the session's number to the log
    }

    private SessionConnection connect(long id) throws Exception {
        SessionConnection connection = service.connect(new Port());
        connection.handle(new Request.OpenSession(1, 0, id, 1_000));
        settle();
        return connection;
    }

    private void settle() {
        while (!inFlight.isEmpty() || !readings.isEmpty()) {
            (inFlight.isEmpty() ? readings.remove().get() : inFlight.remove()).run();
        }
    }

    private Reply ask(Request request) throws Exception {
        client.handle(request);
        settle();
        return replies.get(replies.size() - 1);
    }

    private static EntryType.Level level(String className, String field) {
        return new EntryType.Level(className, List.of(new EntryType.Field(field, "[B")));
    }

    private int define(String className) throws Exception {
        var defined = new EntryType(List.of(level(className, "text")));
        return ((Reply.TypeDefined) ask(new Request.DefineType(++sequence, defined))).typeId();
    }

    private static byte[] fields(int number, int size) {
        byte[] value = new byte[size];
        Arrays.fill(value, (byte) number);
        return PackedFields.pack(new byte[][] {value});
    }

    private Request.Write write(int typeId, int number, int size) {
        return new Request.Write(++sequence, 0, new NewEntry(typeId, fields(number, size), Long.MAX_VALUE));
    }

    private void fill(int typeId, int entries) throws Exception {
        for (int i = 0; i < entries; i++) {
            assertThat(ask(write(typeId, i, SIZE))).isInstanceOf(Reply.Written.class);
        }
    }

    private Request.Match byValue(MatchKind kind, int typeId, int number) {
        return new Request.Match(++sequence, kind, 0, new EncodedTemplate(typeId, fields(number, SIZE)), 0, 0);
    }

    @Test
    void query_whoseEntriesDoNotFit_isRefusedWithoutReading() throws Exception {
        fill(type, 100);

        assertThat(ask(byValue(MatchKind.TAKE, type, 7))).asString().contains("LIMIT", "demo.Document.text");
        assertThat(disk.reads).isZero();
    }

    @ParameterizedTest
    @CsvSource({"100, LESS, 1, true", "100, IS, 2000, true", "100, IS, 1, false", "3, LESS, 1, false"})
    void load_ofAHypotheticalQuery_saysWhetherItWouldBeRefusedAndReadsNothing(
            int entries, Filter.Comparison comparison, int valueBytes, boolean isRefused) throws Exception {
        fill(type, entries);
        var filter = new Filter("demo.Document", List.of(new Filter.Test("text", comparison, new byte[valueBytes])));

        var told = (Reply.Told) ask(new Request.Ask(++sequence, new Question.Load(filter, true)));

        assertThat(((Answer.Load) told.answer()).isRefused()).isEqualTo(isRefused);
        assertThat(disk.reads).isZero();
    }

    @Test
    void claim_whoseEntriesDoNotFit_isAccountedForWithItsRefusal() throws Exception {
        fill(type, 100);
        var template = new EncodedTemplate(type, fields(7, SIZE));

        ask(new ClaimRequest.Claim(
                ++sequence, template, 0, new RetryPolicy(2, 1, 1), 1, 0, ClaimRequest.Claim.NO_GROUPS, 1));

        var told = (Reply.Told) ask(new Request.Ask(++sequence, new Question.Accounts(0)));
        AccountFigures account = ((Answer.Accounts) told.answer()).classes().getFirst();
        assertThat(account.refusal()).contains("demo.Document.text");
        assertThat(account.parts()).extracting(AccountFigures.Part::state).containsExactly(AccountFigures.State.BUSY);
    }

    @Test
    void queries_inFlightTogether_loadNoMoreThanFits() throws Exception {
        int other = define("demo.Image");
        fill(type, 30);
        fill(other, 30);

        client.handle(byValue(MatchKind.TAKE, type, 7));
        heap.isFilledWith((long) disk.reads * SIZE);
        Reply second = ask(byValue(MatchKind.TAKE, other, 7));

        assertThat(disk.reads).isEqualTo(30);
        assertThat(second).asString().contains("LIMIT", "demo.Image.text");
    }

    @Test
    void query_forAVersionWhoseDefinitionIsInFlight_loadsNoMoreThanFits() throws Exception {
        fill(type, 100);
        var version = new EntryType.Level("demo.Document", List.of(new EntryType.Field("text", "java.lang.Object")));

        client.handle(new Request.DefineType(++sequence, new EntryType(List.of(version))));

        assertThat(ask(byValue(MatchKind.TAKE, type + 1, 7))).isInstanceOf(Reply.Refused.class);
        assertThat(disk.reads).isZero();
    }

    @Test
    void query_withTheNumberOfACompletedRequest_loadsNothingInAFullSpace() throws Exception {
        fill(type, 100);
        heap.isFilled(0.95);

        Reply reply =
                ask(new Request.Match(sequence, MatchKind.TAKE, 0, new EncodedTemplate(type, fields(7, SIZE)), 9, 0));

        assertThat(disk.reads).as("%s", reply).isZero();
    }

    @Test
    void query_afterOneThatCouldNotReadItsEntries_findsThem() throws Exception {
        fill(type, 3);
        disk.failingRead = 2;

        assertThatThrownBy(() -> ask(byValue(MatchKind.READ, type, 2))).hasMessageContaining("open files");

        assertThat(ask(byValue(MatchKind.TAKE, type, 2))).isInstanceOf(Reply.Found.class);
    }

    @Test
    void follower_forWhichAFieldIsStillResident_keepsOnlyAFewMegabytesOfNewEntries() throws Exception {
        ask(byValue(MatchKind.TAKE, type, 7));
        fill(type, 1);
        assertThat(disk.entries).isEmpty();

        replica.follows();
        for (int i = 0; i < 30; i++) {
            replica.apply(new Command.OfSession(session, write(type, i, 1 << 20)), NOW);
        }

        assertThat(disk.entries).hasSizeGreaterThan(20);
    }

    private Reply replaceOneBy(NewEntry result) throws Exception {
        long transaction = ((Reply.Begun) ask(new Request.Begin(++sequence, 0, 1_000))).transaction();
        ask(new Request.Match(
                ++sequence,
                MatchKind.TAKE,
                transaction,
                new EncodedTemplate(type, PackedFields.pack(new byte[1][])),
                0,
                0));
        assertThat(client.refuses(++sequence, SIZE / 2)).isFalse();
        return ask(new Request.Commit(sequence, transaction, List.of(result)));
    }

    @Test
    void commit_thatReplacesAnEntryOnDiskInAFullHeap_isAcceptedOnlyIfItsResultCanGoThere() throws Exception {
        int resident = define("demo.Image");
        ask(byValue(MatchKind.READ, resident, 0));
        fill(type, 3);
        disk.heapBytes = 10L * SIZE;
        heap.isFilled(0.86);

        assertThat(replaceOneBy(write(type, 7, SIZE / 2).entry())).isInstanceOf(Reply.Committed.class);
        assertThat(disk.entries).hasSize(4);
        assertThat(replaceOneBy(write(resident, 7, SIZE / 2).entry())).isInstanceOf(Reply.Refused.class);
        assertThat(replaceOneBy(write(type, 7, 1_000).entry())).isInstanceOf(Reply.Refused.class);

        heap.isFilled(0);
        fill(type, 1);
        assertThat(disk.entries).as("a later write stays in the heap again").hasSize(4);
    }

    @Test
    void request_thatIsTooLargeForAnEmptySpace_isRefusedWithTheAdviceToSendLess() {
        assertThat(client.refuses(++sequence, MadeUpHeap.CAPACITY / 2)).isTrue();
        settle();

        assertThat(replies.getLast())
                .asString()
                .contains("LIMIT", "too large for the heap", "fewer or smaller entries", "-Xmx")
                .doesNotContain("full", "taken");
    }

    @Test
    void replies_ofManyMegabytes_areReadOneAtATime() throws Exception {
        for (int i = 0; i < 3; i++) {
            replica.apply(new Command.OfSession(session, write(type, i, 6 << 20)), NOW);
        }
        List<SessionConnection> consumers = List.of(connect(2), connect(3), connect(4));
        var any = new EncodedTemplate(type, PackedFields.pack(new byte[1][]));

        for (SessionConnection consumer : consumers) {
            consumer.handle(new Request.Match(2, MatchKind.TAKE, 0, any, 0, 0));
            inFlight.remove().run();
        }

        assertThat(readings).hasSize(1);
        settle();
        assertThat(replies).filteredOn(Reply.Found.class::isInstance).hasSize(3);
    }
}
