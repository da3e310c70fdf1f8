package org.gridspace.server.service;

import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.access.JobView;
import org.gridspace.server.engine.IdCounters;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.log.CommandLog;
import org.jspecify.annotations.Nullable;

/**
 * Runs inspection queries, such as those of the web console, in one-millisecond slices between the normal work of the
 * space. Pauses between slices if the space is busy (see {@link InspectionTimeBudget}). After 50 milliseconds in total,
 * a query returns a partial result. A query that is marked as thorough sets its own time limit instead. Queries run one
 * at a time, first the quick ones, then the thorough ones, and last those that read the whole history. Without queries, the only overhead is that {@link IdTimeline} samples the
 * latest IDs once a second. Confined to the service's thread.
 */
final class InspectionScheduler implements InspectionMetadata {
    private static final int STRIDE = 256;
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_QUERY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long ROUND_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(1) - 1;
    /** Maximum pause before checking whether the space is still busy. An idle space needs no pause. */
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int MAX_PENDING_QUERIES = 1024;
    private static final int PREVIOUS_RELEASE_TYPES = 1024;

    private final TimerScheduler timer;
    private final LongSupplier clock;
    private final LongSupplier timeOfDay;
    private final SpaceMemory memory;
    private final IdTimeline timeline = new IdTimeline();
    private final HistoryBudget history = HistoryBudget.ofThisProcess();
    private final ClientMetadataTracker clients = new ClientMetadataTracker();
    private final ArrayDeque<PendingQuery> quickQueries = new ArrayDeque<>();
    private final ArrayDeque<PendingQuery> thoroughQueries = new ArrayDeque<>();
    private final ArrayDeque<PendingQuery> historyQueries = new ArrayDeque<>();
    private final List<ArrayDeque<PendingQuery>> queues = List.of(quickQueries, thoroughQueries, historyQueries);
    private final InspectionTimeBudget budget = new InspectionTimeBudget(System.nanoTime());
    private long applied;
    private long appliedBefore;
    private boolean isScheduled;
    private @Nullable CommandLog log;
    private @Nullable MemoryAdmissionControl admission;

    /** A query that has not been answered yet. */
    private static final class PendingQuery {
        private final InspectionTask inquiry;
        private final Consumer<Answer> receiver;
        private final Consumer<String> failure;
        private long spentNanos;

        PendingQuery(InspectionTask inquiry, Consumer<Answer> receiver, Consumer<String> failure) {
            this.failure = failure;
            this.inquiry = inquiry;
            this.receiver = receiver;
        }
    }

    /**
     * Creates a scheduler.
     *
     * @param clock supplies space time in milliseconds
     * @param timeOfDay supplies the milliseconds since the epoch
     */
    InspectionScheduler(TimerScheduler timer, LongSupplier clock, LongSupplier timeOfDay, SpaceMemory memory) {
        this.timer = timer;
        this.clock = clock;
        this.timeOfDay = timeOfDay;
        this.memory = memory;
    }

    /** Sets the log whose disk usage is reported, and the source of the refusals. */
    void reportOn(CommandLog where, MemoryAdmissionControl refusals) {
        log = where;
        admission = refusals;
    }

    /** Restarts the ID timeline and the history of entries from the engine's current state. */
    void begin(SpaceEngine engine) {
        timeline.begin(engine.nowMillis(), engine.idCounters());
        if (!history.isOff()) {
            engine.keepHistory(history::limitBytes, clients::nameOf);
        }
    }

    /** Leaves the memory of this replica's history to the other replicas of the process. */
    void close() {
        history.release();
    }

    /** Returns the information about clients. */
    ClientMetadataTracker clients() {
        return clients;
    }

    /**
     * Samples the issued IDs, if a sample is due. Must be called before each command is applied, so that the IDs that
     * the command issues are dated from now.
     */
    void applying(SpaceEngine engine, long nowMillis) {
        applied++;
        if (timeline.isDue(nowMillis)) {
            timeline.sample(nowMillis, engine.idCounters());
            engine.trimHistory();
            engine.sampleQueues(nowMillis);
        }
    }

    /**
     * Answers a query, immediately or later. Returns false if too many queries are pending.
     *
     * @param failure receives the reason instead if a large value cannot be read
     */
    boolean ask(
            long session, Question question, SpaceEngine engine, Consumer<Answer> receiver, Consumer<String> failure) {
        if (pendingQueries() >= MAX_PENDING_QUERIES) {
            return false;
        }
        long begun = System.nanoTime();
        if (question instanceof Question.Consumption consumption && consumption.slots() > 0) {
            engine.reportSlots(session, consumption.type(), consumption.slots());
        }
        InspectionTask inquiry;
        try {
            inquiry = engine.inspect(question, this);
        } catch (UncheckedIOException e) {
            failure.accept(reason(e));
            return true;
        }
        Answer ready = inquiry.immediateAnswer();
        if (ready != null) {
            budget.use(System.nanoTime() - begun);
            receiver.accept(ready);
            return true;
        }
        (question instanceof Question.History ? historyQueries : inquiry.isThorough() ? thoroughQueries : quickQueries)
                .add(new PendingQuery(inquiry, receiver, failure));
        if (!isScheduled) {
            runNextSlice();
        }
        return true;
    }

    /** Keeps as many types as a client of the previous release accepts. Its consumers ask for the figures when they start. */
    static Answer.Figures withLargestTypes(Answer.Figures all) {
        List<Answer.TypeFigures> largest = all.types().stream()
                .sorted(Comparator.comparingLong(Answer.TypeFigures::entries).reversed())
                .limit(PREVIOUS_RELEASE_TYPES)
                .toList();
        return new Answer.Figures(
                all.nowMillis(),
                all.sinceMillis(),
                all.lastEntry(),
                all.heapUsed(),
                all.heapMost(),
                all.diskFree(),
                all.diskSize(),
                all.clients(),
                all.waits(),
                all.transactions(),
                all.locks(),
                largest);
    }

    private static String reason(UncheckedIOException e) {
        return "the host cannot read a large value: " + e.getMessage();
    }

    /** Discards all pending queries, because this replica is no longer the leader. */
    void clear() {
        queues.forEach(ArrayDeque::clear);
    }

    private int pendingQueries() {
        return queues.stream().mapToInt(ArrayDeque::size).sum();
    }

    private void runNextSlice() {
        isScheduled = true; // queries submitted from a callback are queued for later
        long begun = System.nanoTime();
        boolean isBusy = applied != appliedBefore;
        long pause = isBusy ? budget.pauseNanos(begun) : 0;
        if (pause == 0) {
            long spent = runSlice(begun);
            if (isBusy) {
                budget.use(spent);
            }
        }
        appliedBefore = applied;
        isScheduled = pendingQueries() > 0;
        if (isScheduled) {
            timer.schedule(
                    TimeUnit.NANOSECONDS.toMillis(Math.min(pause, MAX_PAUSE_NANOS) + ROUND_UP_NANOS),
                    this::runNextSlice);
        }
    }

    /** Runs queries for one time slice and returns the elapsed nanoseconds. */
    private long runSlice(long begun) {
        long now = begun;
        while (now - begun < SLICE_NANOS) {
            ArrayDeque<PendingQuery> from = queues.stream()
                    .filter(queue -> !queue.isEmpty())
                    .findFirst()
                    .orElse(quickQueries);
            PendingQuery first = from.peek();
            if (first == null) {
                break;
            }
            Answer answer;
            try {
                answer = first.inquiry.advance(STRIDE);
            } catch (UncheckedIOException e) {
                from.remove(first);
                first.failure.accept(reason(e));
                return System.nanoTime() - begun;
            }
            long then = now;
            now = System.nanoTime();
            first.spentNanos += now - then;
            if (answer == null && first.spentNanos > MAX_QUERY_NANOS && !first.inquiry.isThorough()) {
                answer = first.inquiry.currentAnswer();
            }
            if (answer != null) {
                from.remove(first);
                first.receiver.accept(answer);
            }
        }
        return now - begun;
    }

    @Override
    public long nowMillis() {
        return clock.getAsLong();
    }

    @Override
    public long timeOfDayMillis() {
        return timeOfDay.getAsLong();
    }

    @Override
    public long sinceMillis() {
        return timeline.sinceMillis();
    }

    @Override
    public long entryWritten(long entry) {
        return timeline.issuedAtMillis(entry, IdCounters::entry);
    }

    @Override
    public long waitBegan(long order) {
        return timeline.issuedAtMillis(order, IdCounters::waiting);
    }

    @Override
    public long transactionBegan(long transaction) {
        long used = clients.actedSince(transaction);
        return used == 0 ? timeline.issuedAtMillis(transaction, IdCounters::transaction) : used;
    }

    @Override
    public String nameOf(long session) {
        return clients.nameOf(session);
    }

    @Override
    public String addressOf(long session) {
        return clients.addressOf(session);
    }

    @Override
    public long lastSessionOf(long transaction) {
        return clients.actorUnder(transaction);
    }

    @Override
    public long disconnectedSinceMillis(long session) {
        return clients.lostMillis(session);
    }

    @Override
    public Answer.Shortage shortage() {
        return admission == null ? Answer.Shortage.NONE : admission.shortage();
    }

    @Override
    public boolean hasRoomToLoad(long bytes, boolean takes) {
        return admission == null || admission.hasRoomToLoad(bytes, takes);
    }

    @Override
    public Capacity capacity() {
        CommandLog.Disk disk = log == null ? CommandLog.Disk.NONE : log.disk();
        return new Capacity(memory.liveBytes(), memory.limitBytes(), disk.free(), disk.size());
    }

    @Override
    public Answer.Room room() {
        long lasting = memory.keptBytes() - memory.usage().bytesBelowThreshold();
        return new Answer.Room(lasting, log == null ? 0 : log.room().reserve());
    }

    @Override
    public boolean isOfOtherJob(String owner, EntryType type, byte[] fields) {
        return JobView.isOfOtherJob(owner, type, fields);
    }
}
