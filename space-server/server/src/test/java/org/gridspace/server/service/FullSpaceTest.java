package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.Release;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the behavior of a space whose Java heap or disk is full, using a simulated heap and disk. */
class FullSpaceTest {
    private static final EntryType TYPE = typeNamed("demo.Blob");
    /** An entry size large enough that every write triggers a heap check. */
    private static final int LARGE = MadeUpHeap.CAPACITY / 64;

    private static final HeapId SHARED = new HeapId(1, 2);

    private final MadeUpHeap heap = new MadeUpHeap();
    private final List<Runnable> timers = new ArrayList<>();
    private final List<Runnable> inFlight = new ArrayList<>();
    private boolean isLogSlow;
    private DiskRoom disk = DiskRoom.UNLIMITED;
    private final SpaceService service = new SpaceService(
            new EngineFactory(1, EngineLimits.DEFAULT, Polling.DEFAULT),
            this::slowLog,
            new HostClock(() -> 1_000_000, () -> 0, () -> 0),
            (delay, task) -> {
                timers.add(task);
                return () -> timers.remove(task);
            },
            LeadershipListener.NONE,
            SpaceAccessControl.unsecured(),
            new JvmHeapBudget(heap));
    private final List<Reply> replies = new ArrayList<>();
    private SessionConnection client;
    private int type;
    private long sequence = 10;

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

    private CommandLog slowLog(CommandLog.Replica replica) {
        return new SlowLog(new MemoryLog(replica), () -> isLogSlow, inFlight, () -> disk);
    }

    @BeforeEach
    void connect() throws Exception {
        service.start();
        client = service.connect(new Port());
        client.handle(new Request.OpenSession(1, 0, 1, 1_000));
        type = ((Reply.TypeDefined) ask(new Request.DefineType(2, TYPE))).typeId();
    }

    private static EntryType typeNamed(String className) {
        return new EntryType(List.of(new EntryType.Level(className, List.of(new EntryType.Field("data", "[B")))));
    }

    private Reply ask(Request request) throws Exception {
        client.handle(request);
        return replies.get(replies.size() - 1);
    }

    private NewEntry entry(int bytes) {
        return new NewEntry(type, PackedFields.pack(new byte[][] {new byte[bytes]}), Long.MAX_VALUE);
    }

    private Reply write(long transaction, int bytes) throws Exception {
        return ask(new Request.Write(++sequence, transaction, entry(bytes)));
    }

    private Reply take(long transaction, long timeoutMillis) throws Exception {
        var template = new EncodedTemplate(type, PackedFields.pack(new byte[][] {null}));
        return ask(new Request.Match(++sequence, MatchKind.TAKE, transaction, template, timeoutMillis, 0));
    }

    private long begin() throws Exception {
        return ((Reply.Begun) ask(new Request.Begin(++sequence, 0, 1_000))).transaction();
    }

    private static void assertFull(Reply reply) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refused -> assertThat(refused.reason() + ": " + refused.detail())
                                .startsWith(Refusal.LIMIT + ": the space is full")
                                .contains("had no effect", "can safely be retried", "-Xmx"));
    }

    @Test
    void write_intoFullSpace_isRefusedAndWritesNothing() throws Exception {
        heap.isFilled(0.8);
        assertFull(write(0, LARGE));
        assertThat(take(0, 0)).isInstanceOf(Reply.NothingFound.class);
    }

    @Test
    void write_oneAfterTheOther_isRefusedWhenTheHeapIsFull_andGoesOnAfterTakes() throws Exception {
        int written = 0;
        while (write(0, 10_000) instanceof Reply.Written) {
            written++;
            heap.isFilledWith(10_200);
        }
        assertFull(replies.get(replies.size() - 1));
        assertThat(written).isBetween(65, 75);
        assertThat(take(0, 0)).isInstanceOf(Reply.Found.class);
        assertThat(write(0, 10_000)).isInstanceOf(Reply.Written.class);
        assertFull(write(0, 10_000));
    }

    @Test
    void report_justAfterARefusal_staysFullUntilTheSpaceIsNotEvenAlmostFull() throws Exception {
        heap.isFilled(0.8);
        assertFull(write(0, LARGE));

        for (int percent = 76; percent >= 60; percent--) {
            heap.isFilled(percent / 100.0);
            var figures = (Answer.Figures) answerTo(new Question.Figures());
            var accounts = (Answer.Accounts) answerTo(new Question.Accounts(0));

            assertThat(accounts.shortage().refusesWrites())
                    .as("full at %d %% of the heap", percent)
                    .isEqualTo(figures.heapUsed() >= figures.heapMost() * Answer.Figures.ALMOST_FULL_RATIO);
        }
    }

    private Answer answerTo(Question question) throws Exception {
        return ((Reply.Told) ask(new Request.Ask(++sequence, question))).answer();
    }

    @Test
    void result_ofWhoHasTaken_isWrittenIntoFullSpace() throws Exception {
        write(0, LARGE);
        heap.isFilled(0.8);
        long worker = begin();
        assertFull(write(worker, LARGE));
        assertThat(take(worker, 0)).isInstanceOf(Reply.Found.class);
        assertThat(write(worker, LARGE)).isInstanceOf(Reply.Written.class);
        assertThat(ask(new Request.Commit(++sequence, worker, List.of(entry(LARGE)))))
                .isInstanceOf(Reply.Committed.class);
        assertFull(write(0, LARGE));
    }

    /** Simulates a disk with a margin of 8 MiB, and the given free space above that. */
    private void spareDisk(long bytes) {
        disk = new DiskRoom("the disk of host h", (8 << 20) + bytes, 64 << 20, 0);
    }

    @Test
    void write_ontoALowDisk_isRefusedWhileTakesAndRepeatedWritesPass() throws Exception {
        Reply written = write(0, 10);
        spareDisk(-8 << 20);

        assertThat(ask(new Request.Write(sequence, 0, entry(10)))).isEqualTo(written);
        assertThat(write(0, 10)).asString().contains("LIMIT", "the space is full", "disk of host h", "had no effect");
        assertThat(take(0, 1_000)).isInstanceOf(Reply.Found.class);
        assertThat(take(0, 0)).isInstanceOf(Reply.NothingFound.class);
    }

    private Answer.Accounts accounts() throws Exception {
        return (Answer.Accounts) answerTo(new Question.Accounts(0));
    }

    private void assertShortage(boolean refusesResults, boolean isOfDisk, String state) throws Exception {
        assertThat(accounts().shortage())
                .returns(true, Answer.Shortage::refusesWrites)
                .returns(refusesResults, Answer.Shortage::refusesResults)
                .returns(isOfDisk, Answer.Shortage::isOfDisk)
                .satisfies(shortage -> assertThat(shortage.state()).contains(state));
    }

    @Test
    void account_ofASpaceAtTheLimitOfItsHeap_saysSoAlthoughOneEntryHasLeft() throws Exception {
        while (write(0, 10_000) instanceof Reply.Written) {
            heap.isFilledWith(10_200);
        }
        assertShortage(false, false, "");
        assertThat(accounts().largestClass()).endsWith("Blob");

        take(0, 0);
        assertShortage(false, false, "");

        while (take(0, 0) instanceof Reply.Found) {
            heap.isFilledWith(-10_200);
        }
        assertThat(accounts().shortage().refusesWrites()).isFalse();
    }

    @Test
    void account_afterTheRefusalOfOneHugeWrite_hasNoProblem() throws Exception {
        assertThat(write(0, MadeUpHeap.CAPACITY))
                .asString()
                .contains("LIMIT", "too large for the heap")
                .doesNotContain("full");
        assertThat(accounts().shortage().refusesWrites()).isFalse();
    }

    @Test
    void largeRequest_thatFitsOnceEntriesAreTaken_isNotCalledTooLarge() throws Exception {
        write(0, MadeUpHeap.CAPACITY / 2);
        heap.isFilled(0.55);

        assertThat(client.refuses(++sequence, MadeUpHeap.CAPACITY / 5)).isTrue();
        assertThat(replies.getLast()).asString().contains("too full for a request", "have been taken");
    }

    @Test
    void account_ofASpaceWithALowDisk_namesTheDiskAndTheClassUntilThereIsRoom() throws Exception {
        write(0, 300 << 10);
        spareDisk(-1);
        assertShortage(false, true, "disk of host h");
        assertThat(accounts().largestClass()).endsWith("Blob");
        assertThat(accounts().largestBytes() >> 10).isEqualTo(300);

        spareDisk(-5 << 20);
        assertShortage(true, true, "disk of host h");

        spareDisk(1 << 20);
        assertThat(accounts().shortage().refusesWrites()).isFalse();

        spareDisk(-1);
        assertThat(write(0, 5_000)).isInstanceOf(Reply.Refused.class);
        spareDisk(20 << 20); // as after a snapshot
        assertThat(accounts().shortage().refusesWrites()).isTrue();
        assertThat(accounts().shortage().state()).contains("has 8 MB free");
    }

    @Test
    void write_ontoANearlyLowDisk_countsTheWritesInFlight() throws Exception {
        spareDisk(6_000);
        isLogSlow = true;
        client.handle(new Request.Write(++sequence, 0, entry(1_000)));
        isLogSlow = false;
        assertThat(write(0, 1_000)).isInstanceOf(Reply.Refused.class);

        inFlight.forEach(Runnable::run);
        assertThat(write(0, 1_000)).isInstanceOf(Reply.Written.class);
    }

    @Test
    void result_onALowDisk_mayUseHalfOfTheMargin_andPassesAnywayIfItIsSmallAndFreesAsMuch() throws Exception {
        write(0, 1_000);
        long worker = begin();
        take(worker, 0);

        spareDisk(-3 << 20);
        assertThat(write(worker, 2_000)).isInstanceOf(Reply.Written.class);
        spareDisk(-8 << 20);
        assertThat(write(worker, 500)).isInstanceOf(Reply.Refused.class);
        assertThat(ask(new Request.Commit(++sequence, worker, List.of(entry(2_000)))))
                .isInstanceOf(Reply.Refused.class);
        assertThat(ask(new Request.Commit(++sequence, worker, List.of(entry(500)))))
                .isInstanceOf(Reply.Committed.class);
    }

    @Test
    void repeatedWrite_thatHappened_isAnsweredWithItsOutcome() throws Exception {
        Reply written = write(0, LARGE);
        heap.isFilled(1);
        assertThat(ask(new Request.Write(sequence, 0, entry(LARGE)))).isEqualTo(written);
    }

    @Test
    void take_fromHeapThatIsFullOfOtherThings_isServedAndSoonDoesntWait() throws Exception {
        write(0, LARGE);
        heap.isFilled(1);
        assertThat(take(0, 1_000)).isInstanceOf(Reply.Found.class);
        int answers = replies.size();
        for (int waiting = 0; replies.size() == answers && waiting < 100; waiting++) {
            take(0, 1_000); // each take blocks without a reply
        }
        assertFull(replies.get(replies.size() - 1));
        assertThat(take(0, 0)).isInstanceOf(Reply.NothingFound.class);
    }

    private EncodedTemplate any() {
        return new EncodedTemplate(type, PackedFields.pack(new byte[][] {null}));
    }

    private AttemptedEntry claim() throws Exception {
        Reply reply = ask(new ClaimRequest.Claim(++sequence, any(), 0, new RetryPolicy(2, 0, 0), 1, 0));
        return ((Reply.Attempted) reply).entries().get(0);
    }

    private Reply release(AttemptedEntry claim, Release.Kind kind, String reason) throws Exception {
        return ask(new Release(++sequence, claim.transaction(), kind, 0, reason));
    }

    /** Makes the next entry dead, and returns the reason that the space has stored. */
    private String storedReason(String reason) throws Exception {
        AttemptedEntry claim = claim();
        release(claim, Release.Kind.REJECTED, reason);
        Reply dead =
                ask(new ClaimRequest.ListDead(++sequence, any(), claim.entry().entryId() - 1));
        return ((Reply.Attempted) dead).entries().get(0).reason();
    }

    /** Fills the heap, and lets the space notice that. */
    private void fill(double share) throws Exception {
        heap.isFilled(share);
        assertFull(write(0, LARGE));
    }

    @Test
    void commit_intoFullSpace_isAcceptedOnlyIfItFreesAsMuchAsItAdds() throws Exception {
        write(0, LARGE);
        long claim = claim().transaction();
        fill(1);

        assertFull(ask(new Request.Commit(++sequence, claim, List.of(entry(LARGE + 1)))));
        assertFull(ask(new Request.Commit(++sequence, claim, List.of(entry(LARGE / 2), entry(LARGE / 2)))));
        assertFull(write(claim, LARGE));
        assertThat(ask(new Request.Commit(++sequence, claim, List.of(entry(LARGE)))))
                .as("the claim is still open")
                .isInstanceOf(Reply.Committed.class);
    }

    private void writeSmall(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            write(0, 1);
        }
    }

    @Test
    void claims_inAFullHeap_getFewerEntries_andAreThenRefusedUntilOneEnds() throws Exception {
        writeSmall(100);
        fill(1);
        var claims = new ArrayList<AttemptedEntry>();
        Reply reply;
        while ((reply = ask(new ClaimRequest.Claim(++sequence, any(), 0, new RetryPolicy(2, 0, 0), 4, 96)))
                instanceof Reply.Attempted claimed) {
            claims.addAll(claimed.entries());
        }

        assertThat(claims).hasSizeBetween(5, 20);
        assertThat(reply).asString().contains("LIMIT", "too full to lock", "had no effect", "-Xmx");
        ask(new Request.Commit(++sequence, claims.get(0).transaction(), List.of()));
        assertThat(claim().entry().entryId()).isEqualTo(claims.size() + 1);
    }

    @Test
    void claims_thatAreInFlightTogether_shareTheMemoryForLocks() throws Exception {
        writeSmall(100);
        fill(1);
        replies.clear();

        isLogSlow = true;
        for (int i = 0; i < 20; i++) {
            client.handle(new ClaimRequest.Claim(++sequence, any(), 0, new RetryPolicy(2, 0, 0), 4, 96));
        }
        isLogSlow = false;
        inFlight.forEach(Runnable::run);

        List<AttemptedEntry> claims = replies.stream()
                .flatMap(reply -> reply instanceof Reply.Attempted claimed ? claimed.entries().stream() : Stream.of())
                .toList();
        assertThat(claims).hasSizeBetween(5, 20);
        ask(new Request.Commit(++sequence, claims.get(0).transaction(), List.of()));
        assertThat(claim().entry().entryId()).isEqualTo(claims.size() + 1);
    }

    @Test
    void batchTake_inAFullHeap_getsFewerEntriesOnlyUnderATransaction() throws Exception {
        writeSmall(1_000);
        fill(1);
        long transaction = begin();

        var locked = (Reply.FoundBatch) ask(new Request.TakeBatch(++sequence, transaction, List.of(any()), 0, 1_000));
        var rest = (Reply.FoundBatch) ask(new Request.TakeBatch(++sequence, 0, List.of(any()), 0, 1_000));

        assertThat(locked.entries()).hasSizeBetween(50, 200);
        assertThat(rest.entries()).hasSize(1_000 - locked.entries().size());
    }

    @Test
    void nextPage_inAFullHeap_needsMemoryForLocksOnlyUnderATransaction() throws Exception {
        writeSmall(1_000);
        long plain = openContents(0);
        long locking = openContents(begin());
        fill(1);

        assertThat(ask(new Request.ReadContents(++sequence, locking, 1, 1_000)))
                .asString()
                .contains("too full to lock");
        isLogSlow = true;
        client.handle(new Request.ReadContents(++sequence, plain, 1, 1_000));
        isLogSlow = false;
        assertThat(claim().entry().entryId()).as("while the page is in flight").isEqualTo(2);
        inFlight.forEach(Runnable::run);
        assertThat(replies.get(replies.size() - 1))
                .isInstanceOfSatisfying(
                        Reply.ContentsPage.class,
                        page -> assertThat(page.entries()).hasSize(998));
    }

    private long openContents(long transaction) throws Exception {
        var open = new Request.OpenContents(++sequence, transaction, List.of(any()), 1_000, Long.MAX_VALUE, 1);
        return ((Reply.ContentsPage) ask(open)).contents();
    }

    @Test
    void largeRequest_intoFullSpace_isReceivedIfItsSessionHasTakenAsMuch() throws Exception {
        write(0, LARGE / 2);
        fill(0.86);
        assertThat(client.refuses(++sequence, LARGE / 2)).isTrue();
        claim();

        assertThat(client.refuses(++sequence, LARGE / 2)).isFalse();
        assertThat(client.refuses(++sequence, LARGE * 3 / 4)).isTrue();
    }

    private NewEntry entryOf(String className, int bytes) throws Exception {
        var defined = (Reply.TypeDefined) ask(new Request.DefineType(++sequence, typeNamed(className)));
        return new NewEntry(defined.typeId(), entry(bytes).fields(), Long.MAX_VALUE);
    }

    private Reply write(String className, int bytes) throws Exception {
        NewEntry entry = entryOf("org.gridspace.job." + className, bytes);
        return ask(new Request.Write(++sequence, 0, entry));
    }

    @Test
    void job_whenResultsAndAttemptsHaveUsedTheirRoom_startsWithLargeCode_butGetsTasksOnlyForClaims() throws Exception {
        write(0, 10);
        fill(0.901);
        assertThat(client.refuses(++sequence, 2_000)).isTrue();

        assertThat(write("JobSpecEntry", 100)).isInstanceOf(Reply.Written.class);
        assertThat(client.refuses(++sequence, 2_000)).isFalse();
        assertThat(write("CodeEntry", 2_000)).isInstanceOf(Reply.Written.class);
        assertFull(write("QueuedTaskEntry", 100));
        claim();
        assertThat(write("QueuedTaskEntry", 100)).isInstanceOf(Reply.Written.class);

        fill(0.93);
        assertFull(write("CodeEntry", 2_000));
    }

    @Test
    void commit_whenResultsHaveUsedTheirRoom_isAcceptedOnlyWithTheSmallResultOfATask() throws Exception {
        write(0, 10);
        long claim = claim().transaction();
        NewEntry large = entryOf("org.gridspace.job.TaskResultEntry", 40_000);
        NewEntry small = entryOf("org.gridspace.job.TaskResultEntry", 2_000);
        fill(0.86);

        assertFull(ask(new Request.Commit(++sequence, claim, List.of(entry(2_000)))));
        assertFull(ask(new Request.Commit(++sequence, claim, List.of(large))));
        assertThat(ask(new Request.Commit(++sequence, claim, List.of(small)))).isInstanceOf(Reply.Committed.class);
    }

    @Test
    void reasons_manyDifferentOnes_areShortenedAndThenDropped_andTheSpaceStillAcceptsWrites() throws Exception {
        List<Integer> lengths = new ArrayList<>();
        String last = "";
        for (int i = 0; i < 400; i++) {
            assertThat(write(0, 1)).isInstanceOf(Reply.Written.class);
            last = storedReason((i + "x".repeat(1_000)).substring(0, 1_000));
            lengths.add(last.length());
        }

        assertThat(lengths.stream().distinct()).containsExactly(1_000, 100, last.length());
        assertThat(last).contains("too little memory");
    }

    @Test
    void reason_inAFullSpace_isShortenedUnlessItIsAlreadyStored() throws Exception {
        for (int i = 0; i < 3; i++) {
            write(0, 1);
        }
        String known = storedReason("k".repeat(1_000));
        fill(0.8);

        assertThat(storedReason("k".repeat(1_000))).isEqualTo(known).hasSize(1_000);
        assertThat(storedReason("\uD83D\uDE00".repeat(500))).isEqualTo("\uD83D\uDE00".repeat(97) + "...");
    }

    @Test
    void release_whenResultsHaveUsedTheirAllowance_stillCountsTheAttempt() throws Exception {
        write(0, 1);
        fill(0.86);

        assertThat(storedReason("bad")).contains("too little memory");
    }

    @Test
    void release_whoseAttemptDoesNotFit_returnsTheEntryAfterAPauseWithoutAnAttempt() throws Exception {
        long bad = ((Reply.Written) write(0, 1)).entryId();
        write(0, 1);
        fill(1);
        timers.clear();

        Reply before = release(claim(), Release.Kind.REJECTED, "bad");
        long releasing = sequence;

        assertThat(before.sequence()).as("the release has no reply yet").isLessThan(releasing);
        assertThat(claim().entry().entryId()).isNotEqualTo(bad);
        List.copyOf(timers).forEach(Runnable::run);
        assertThat(replies).contains(new Reply.Done(releasing));
        AttemptedEntry again = claim();
        assertThat(again.entry().entryId()).isEqualTo(bad);
        assertThat(again.failedAttempts()).isZero();
    }

    @Test
    void release_ofAnEntryThatHasFailedBefore_countsHoweverFullTheSpaceIs() throws Exception {
        write(0, 1);
        release(claim(), Release.Kind.FAILED_WITH_DELAY, "bad");
        fill(1);

        assertThat(storedReason("bad")).isEqualTo("bad");
    }

    private HeapNews sync(List<Long> held, List<HeapChange> changes, HeapStep.Wait then) throws Exception {
        var step = new HeapStep(SHARED, 1_000, 0, held, changes, List.of(), List.of(), then, List.of());
        Reply reply = ask(new HeapRequest.Sync(++sequence, step));
        return reply instanceof Reply.Synced synced ? synced.news() : null;
    }

    private static List<HeapChange> written(int slot, int bytes) {
        return List.of(new HeapChange.Written(1, List.of(new HeapPart(slot, new byte[bytes]))));
    }

    /** A full space still lets processes release permits, and remove elements from a shared queue or map. */
    @Test
    void sharedObjects_inAFullSpace_canBeChangedAndEmptiedButNotGrow() throws Exception {
        var object = new HeapChange.Made(1, HeapKind.OBJECT, "a.Queue", 2, List.of(new HeapPart(0, new byte[LARGE])));
        sync(List.of(), List.of(object), new HeapStep.Nothing());
        ask(new HeapRequest.FindHeap(++sequence, "queue", new HeapId(3, 4), 1_000));
        heap.isFilled(1);
        Reply known = ask(new HeapRequest.FindHeap(++sequence, "queue", new HeapId(5, 6), 1_000));
        assertThat(known).isInstanceOf(Reply.HeapIs.class);

        long token = sync(List.of(), List.of(), new HeapStep.Enter(1, 1_000)).token();

        assertThat(token).isPositive();
        assertThat(sync(List.of(token), written(0, LARGE), new HeapStep.Nothing()))
                .isNotNull();
        assertThat(sync(List.of(token), written(1, LARGE), new HeapStep.Nothing()))
                .isNull();
        assertFull(replies.get(replies.size() - 1));
        assertThat(sync(List.of(token), written(0, 0), new HeapStep.Nothing())).isNotNull();
    }

    /** Even in a full space, a process that keeps a monitor must learn that others are waiting for it. */
    @Test
    void watch_inAFullSpace_waits() throws Exception {
        long token = sync(List.of(), List.of(), new HeapStep.Enter(1, 1_000)).token();
        heap.isFilled(1);
        int before = replies.size();
        while (replies.size() == before) {
            take(0, 1_000);
        }
        int answers = replies.size();

        sync(List.of(), List.of(), new HeapStep.Watch(false, List.of(), 1_000));

        assertThat(token).isPositive();
        assertThat(replies).hasSize(answers);
    }
}
