package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeStatistics;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.SpaceState;

/** Answers queries about a space from inspection clients, such as the web console. Confined to the engine's thread. */
public final class SpaceInspector {
    private static final int MAX_ITEMS_SHOWN = 16;
    private static final int FIELD_CHUNK_BYTES = 1 << 20;

    private final SpaceState state;
    private final EntryStore store;
    private final QueueSamples samples;

    public SpaceInspector(SpaceState state) {
        this.state = state;
        this.store = state.store();
        this.samples = new QueueSamples(state);
    }

    /** Starts to answer a question. */
    public InspectionTask begin(Question question, InspectionMetadata metadata) {
        return question instanceof Question.AsOwner restricted
                ? begin(restricted.question(), metadata, new EntryRowFactory(state, metadata, restricted.owner()))
                : begin(question, metadata, new EntryRowFactory(state, metadata, null));
    }

    private InspectionTask begin(Question question, InspectionMetadata metadata, EntryRowFactory rowFactory) {
        if (question instanceof Question.Browse browse) {
            return new EntryPageScan(browse, state, rowFactory);
        } else if (question instanceof Question.History history) {
            return HistoryScan.of(history, state, metadata);
        } else if (question instanceof Question.Explain explain) {
            return InspectionTask.thorough(() -> explainer(metadata).explain(explain, rowFactory));
        } else if (question instanceof Question.Deaths deaths) { // queued, so that the time budget applies
            return InspectionTask.thorough(() -> InspectionTask.answered(DeadEntryPage.of(state, deaths)));
        } else if (question instanceof Question.Foresee foresee) {
            return InspectionTask.thorough(() -> explainer(metadata).explainHypothetical(foresee, rowFactory));
        } else if (question instanceof Question.Load load) {
            return InspectionTask.thorough(() -> InspectionTask.answered(LoadInspector.of(load, state, metadata)));
        }
        return InspectionTask.answered(answer(question, rowFactory, metadata));
    }

    /** Records the sizes of the user's types, unless that has been done in the last seconds. */
    public void sample(long nowMillis) {
        samples.addIfDue(nowMillis);
    }

    private BlockedRequestExplainer explainer(InspectionMetadata metadata) {
        return new BlockedRequestExplainer(state, metadata, this::figures);
    }

    private Answer answer(Question question, EntryRowFactory rowFactory, InspectionMetadata metadata) {
        if (question instanceof Question.Inspect inspect) {
            boolean there = store.table().contains(inspect.entry());
            List<Row> found = there ? List.of(rowFactory.inDetail(inspect.entry())) : List.of();
            return new Answer.Page(found, inspect.entry(), true);
        } else if (question instanceof Question.ReadField read) {
            return new Answer.FieldChunk(fieldChunk(read, rowFactory));
        } else if (question instanceof Question.Waits waits) {
            List<BlockedRequest> page = page(state.waits().all(), BlockedRequest::order, waits.after());
            return new Answer.Waiting(
                    page.stream().map(explainer(metadata)::describe).toList(), isLast(page));
        } else if (question instanceof Question.Clients clients) {
            return clients(clients.after(), metadata);
        } else if (question instanceof Question.Transactions transactions) {
            List<Transaction> page = page(state.transactions().all(), Transaction::id, transactions.after());
            return new Answer.Transactions(
                    page.stream().map(each -> describe(each, metadata)).toList(), isLast(page));
        } else if (question instanceof Question.Locks locks) {
            return locks(locks.after());
        } else if (question instanceof Question.Term) {
            return new Answer.Time(state.context().termSinceMillis());
        } else if (question instanceof Question.Consumption consumption) {
            return new ConsumptionInspector(state, metadata).consumption(consumption);
        } else if (question instanceof Question.Accounts accounts) {
            return new AccountInspector(state, metadata, samples).page(accounts.after());
        } else if (question instanceof Question.Throttles) {
            return new Answer.Throttles(AccountInspector.throttles(store));
        } else if (question instanceof Question.Heaps) {
            return heaps();
        } else if (question instanceof Question.Time) {
            return new Answer.Time(metadata.nowMillis());
        } else if (question instanceof Question.Room) {
            return metadata.room();
        } else if (question instanceof Question.TimeOfDay) {
            return new Answer.Time(Math.max(0, metadata.timeOfDayMillis()));
        }
        return figures(metadata);
    }

    /** Returns the next page of items whose IDs are greater than {@code after}, in ascending order. */
    private static <T> List<T> page(Iterable<T> all, ToLongFunction<T> number, long after) {
        Comparator<T> byNumber = Comparator.comparingLong(number);
        var lowest = new PriorityQueue<T>(byNumber.reversed());
        for (T each : all) {
            if (number.applyAsLong(each) > after) {
                lowest.add(each);
                if (lowest.size() > Question.MOST_LINES) {
                    lowest.poll();
                }
            }
        }
        var page = new ArrayList<>(lowest);
        page.sort(byNumber);
        return page;
    }

    private static boolean isLast(Collection<?> page) {
        return page.size() < Question.MOST_LINES;
    }

    private Answer figures(InspectionMetadata metadata) {
        InspectionMetadata.Capacity capacity = metadata.capacity();
        List<Answer.TypeFigures> types = new ArrayList<>();
        for (TypeNode node : state.types().nodes()) {
            Answer.TypeFigures figures = figures(node);
            if (figures.entries() > 0 || figures.written() > 0 || figures.taken() > 0) {
                types.add(figures);
            }
        }
        return new Answer.Figures(
                metadata.nowMillis(),
                state.context().level() >= TypeStatistics.MIN_FEATURE_LEVEL
                        ? state.context().talliedSinceMillis()
                        : metadata.sinceMillis(),
                store.lastId(),
                capacity.heapUsed(),
                capacity.heapLimit(),
                capacity.diskFree(),
                capacity.diskSize(),
                state.sessions().size(),
                state.waits().size(),
                state.transactions().size(),
                state.locks().common().size(),
                types);
    }

    private Answer.TypeFigures figures(TypeNode node) {
        TypeStatistics statistics = node.statistics();
        long entries = store.count(node);
        return new Answer.TypeFigures(
                node.id(),
                entries,
                entries - store.visible().count(node),
                statistics.bytes(),
                statistics.written(),
                statistics.taken(),
                statistics.timesRead(),
                store.delayed().count(node),
                store.dead().count(node));
    }

    private byte[] fieldChunk(Question.ReadField read, EntryRowFactory rowFactory) {
        if (!store.table().contains(read.entry())
                || read.field() >= store.typeOf(read.entry()).fieldCount()
                || rowFactory.hides(read.entry(), read.field())) {
            return new byte[0];
        }
        byte[] fields = store.largeValues().wholeFields(read.entry());
        int at = PredicateEvaluator.start(fields, read.field());
        int start = PackedFields.valueStart(fields, at);
        int end = PackedFields.next(fields, at);
        long from = (long) start + read.from();
        return start < 0 || from >= end
                ? new byte[0]
                : Arrays.copyOfRange(fields, (int) from, (int) Math.min(end, from + FIELD_CHUNK_BYTES));
    }

    /** Returns a page of sessions, including ended sessions that last used a transaction that is still open. */
    private Answer clients(long after, InspectionMetadata metadata) {
        var page = new TreeMap<Long, Answer.Client>();
        page(state.sessions().all(), SessionState::number, after)
                .forEach(session -> page.put(session.number(), describe(session, metadata)));
        for (Transaction transaction : state.transactions().all()) {
            long actor = transaction.session() == null ? metadata.lastSessionOf(transaction.id()) : 0;
            if (actor > after && state.sessions().get(actor) == null) {
                int before = page.containsKey(actor) ? page.get(actor).transactions() : 0;
                page.put(actor, endedClient(actor, before + 1, metadata));
            }
        }
        return new Answer.Clients(
                page.values().stream().limit(Question.MOST_LINES).toList(), isLast(page.values()));
    }

    private static Answer.Client endedClient(long session, int transactions, InspectionMetadata metadata) {
        return new Answer.Client(
                session,
                metadata.nameOf(session),
                metadata.addressOf(session),
                false,
                metadata.disconnectedSinceMillis(session),
                0,
                transactions,
                0);
    }

    private static Answer.Client describe(SessionState session, InspectionMetadata metadata) {
        return new Answer.Client(
                session.number(),
                metadata.nameOf(session.number()),
                metadata.addressOf(session.number()),
                session.isAttached(),
                session.expiresAtMillis(),
                session.waits().size(),
                session.transactions().size(),
                session.holds().size());
    }

    private static Answer.Transaction describe(Transaction transaction, InspectionMetadata metadata) {
        SessionState session = transaction.session();
        List<Long> entries = Stream.of(transaction.taken(), transaction.read(), transaction.written())
                .flatMap(Collection::stream)
                .limit(MAX_ITEMS_SHOWN)
                .toList();
        return new Answer.Transaction(
                transaction.id(),
                session == null ? metadata.lastSessionOf(transaction.id()) : session.number(),
                metadata.transactionBegan(transaction.id()),
                EntryRowFactory.endMillis(transaction),
                transaction.written().size(),
                transaction.taken().size(),
                transaction.read().size(),
                entries);
    }

    private Answer locks(String after) {
        var page = new ArrayList<NamedLock>();
        state.locks().common().all().forEach(page::add);
        page.removeIf(lock -> lock.name().compareTo(after) <= 0);
        page.sort(Comparator.comparing(NamedLock::name));
        boolean end = page.size() <= Question.MOST_LINES;
        return new Answer.Locks(
                page.stream()
                        .limit(Question.MOST_LINES)
                        .map(SpaceInspector::describe)
                        .toList(),
                end);
    }

    private Answer heaps() {
        var all = new ArrayList<Answer.Heap>();
        for (HeapState heap : state.heaps().all()) {
            int waits = 0;
            for (BlockedLockRequest wait : heap.waits().values()) {
                waits += wait.lock().watcher() == 0 ? 1 : 0; // the others wait for heap updates
            }
            all.add(new Answer.Heap(
                    heap.name(), heap.nodes().size(), heap.nodes().weight(), waits));
        }
        all.sort(Comparator.comparingInt(Answer.Heap::waits)
                .thenComparingLong(Answer.Heap::bytes)
                .reversed());
        return new Answer.Heaps(
                all.size(), state.heaps().weight(), all.subList(0, Math.min(all.size(), MAX_ITEMS_SHOWN)));
    }

    private static Answer.Lock describe(NamedLock lock) {
        LockOwnership holder = lock.holder();
        SessionState session = holder == null ? null : holder.session();
        var waiting = new ArrayList<Long>();
        for (BlockedLockRequest wait : lock.waitQueue().active()) {
            waiting.add(wait.session().number());
        }
        int signals = 0;
        for (var line : lock.conditions().values()) {
            signals += line.size();
        }
        return new Answer.Lock(
                lock.name(),
                session == null ? 0 : session.number(),
                holder == null ? 0 : holder.token(),
                waiting.subList(0, Math.min(waiting.size(), MAX_ITEMS_SHOWN)),
                signals);
    }
}
