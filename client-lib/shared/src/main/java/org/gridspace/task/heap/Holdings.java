package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.vocabulary.heap.HeapCustody;
import org.gridspace.vocabulary.heap.HeapCustody.Pinning;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapRound;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/** Tells the space what this process has of a heap, so that all else can go. {@code docs/design/garbage.md} has the reasons. Thread-safe. */
final class Holdings {
    /** Nodes that one step names. */
    private static final int AT_ONCE = 8_192;

    /** How long a thread waits for a collection that is to make room, and how often it asks meanwhile at most. */
    private static final long ROOM_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** It asks again after that part of the time that it has waited. */
    private static final int LOOKS = 10;

    /** How often garbage is collected for a step that has no room: what processes let go of for one collection may be left for the next. */
    private static final int MOST_COLLECTIONS = 2;

    private final long holder = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final Heap heap;
    private final Known known; // guarded by the heap's lock

    /** Nodes that are being sent, and of which there are no objects here. */
    private final Set<Long> scaffolds = ConcurrentHashMap.newKeySet();

    private volatile @Nullable HeapRound asking;
    private volatile long answered;

    Holdings(Heap heap, Known known) {
        this.heap = heap;
        this.known = known;
    }

    /** Does a step as the holder that this process is; garbage makes room for it if need be. */
    HeapNews perform(HeapStep step) {
        for (int collections = 0; ; collections++) {
            try {
                HeapNews news = heap.port().step(step.of(holder));
                if (news.round() != null) {
                    heard(news.round());
                }
                return news;
            } catch (HeapFailure e) {
                boolean needsRoom =
                        e.reason() == HeapFailure.Reason.FULL && !step.changes().isEmpty();
                if (!needsRoom || collections == MOST_COLLECTIONS || !makeRoom()) {
                    throw e;
                }
            }
        }
    }

    private void heard(HeapRound round) {
        if (round.asked() > answered) {
            asking = round;
        }
        heap.keeper().listen();
    }

    /** Whether a collection waits for {@link #answer}. */
    boolean isAsked() {
        HeapRound round = asking;
        return round != null && round.asked() > answered;
    }

    /** Says what the program has to a collection that has asked. Waits for no other thread that is giving something up. */
    synchronized void answer() {
        HeapRound round = asking;
        if (round != null && round.asked() > answered) {
            answer(round);
            answered = round.asked();
        }
    }

    private void answer(HeapRound round) {
        heap.fetching().refreshReferences();
        OwnGarbage.OF_THIS_JVM.collect(round.isThorough(), count());

        List<Long> here = here();
        int from = 0;
        do {
            int to = Math.min(here.size(), from + AT_ONCE);
            tell(new HeapCustody.Has(round.asked(), here.subList(from, to), to == here.size()));
            from = to;
        } while (from < here.size());
    }

    private int count() {
        heap.lock().lock();
        try {
            return known.size();
        } finally {
            heap.lock().unlock();
        }
    }

    private List<Long> here() {
        List<Long> here = new ArrayList<>(scaffolds);
        heap.lock().lock();
        try {
            known.all().forEach(node -> here.add(node.number));
        } finally {
            heap.lock().unlock();
        }
        return here;
    }

    /** The numbers of nodes that have to stay although the program hasn't got them; whoever adds one removes it. */
    Set<Long> scaffolds() {
        return scaffolds;
    }

    /** Bytes that are in no heap refer to these, or no longer. Not under the heap's lock. */
    void pin(Pinning how, List<ObjectNode> nodes) {
        List<ObjectNode> loose = nodes.stream().filter(node -> !node.stays()).toList();
        for (int from = 0; from < loose.size(); from += AT_ONCE) {
            tell(new HeapCustody.Pin(
                    how,
                    loose.subList(from, Math.min(loose.size(), from + AT_ONCE)).stream()
                            .map(node -> node.number)
                            .toList()));
        }
        if (how == Pinning.FOR_GOOD) {
            loose.forEach(node -> node.isPinned = true);
        }
    }

    private HeapNews tell(HeapStep.Wait what) {
        return heap.perform(
                new HeapStep(heap.id(), 0, heap.epoch(), List.of(), List.of(), List.of(), List.of(), what, List.of()));
    }

    /** Has all garbage collected, and waits for that; answers whether it was. An interrupt doesn't end that. */
    boolean makeRoom() {
        long start = System.nanoTime();
        var collect = new HeapCustody.Collect(tell(new HeapStep.Nothing()).epoch());
        boolean interrupted = false;
        try {
            while (System.nanoTime() - start < ROOM_NANOS) {
                HeapRound round = tell(collect).round();
                if (round == null || round.lastThorough() > collect.after()) {
                    return round != null;
                }
                LockSupport.parkNanos(this, Math.max(LOOK_NANOS, (System.nanoTime() - start) / LOOKS));
                interrupted |= Thread.interrupted();
                answer(); // the keeper may be waiting for this thread
            }
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
