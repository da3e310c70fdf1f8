package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.gridspace.vocabulary.DualClockTime;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * This process's copy of a shared heap. It holds the objects that the program uses, in the state of one epoch (version
 * number) of the heap. The epoch never decreases. Thread-safe; {@code lock} is never held during a request to the
 * space.
 */
final class LocalHeap {
    /** Maximum length of the arrays that are refreshed eagerly because a thread may be polling them. */
    static final long SMALL_ARRAY_LENGTH = 4_096;
    /** Maximum number of attempts to send a step that refers to arrays which the space has removed. */
    private static final int MAX_ATTEMPTS = 4;

    final Queue<Cell.EndAction> endActions = new ConcurrentLinkedQueue<>();

    private final HeapId id;
    private final HeapPort port;
    private final long leaseMillis;
    private final Supplier<DualClockTime> clock;
    private final MemoryOrder order;
    private final SlotCodec slotCodec = new SlotCodec(this);
    private final ReentrantLock publishing = new ReentrantLock(); // must be acquired before lock
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition settled = lock.newCondition();
    private final NodeTable nodeTable = new NodeTable(); // guarded by lock, as are the fields below
    private final ThreadStateTable threads = new ThreadStateTable(lock);
    private final UpdateApplier applier = new UpdateApplier(this, nodeTable);
    private final NodeRefresher refresher = new NodeRefresher(this, nodeTable, applier);
    private final NodeResolver resolver = new NodeResolver(this, nodeTable, applier);
    private final HeapWatcher watcher = new HeapWatcher(this);
    private final BackgroundFlusher flusher = new BackgroundFlusher(this);
    private final DirtyMarker dirtyMarker = new DirtyMarker(this, nodeTable, threads, refresher, flusher);
    private final MonitorReleaser monitorReleaser = new MonitorReleaser();
    private final MonitorPublisher monitorPublisher = new MonitorPublisher(this);
    private final GcRootReporter gcRoots = new GcRootReporter(this, nodeTable);
    private final SharedWaits waits = new SharedWaits(this);
    private final UnlockedReads unlockedReads = new UnlockedReads(this);
    private final long process = ThreadLocalRandom.current().nextLong();
    private volatile long epoch;
    private volatile int invalidations;
    /** The other heaps of the process show everything that was published before this heap reached this epoch. */
    private volatile long orderedEpoch;

    /**
     * Creates an empty copy.
     *
     * @param order orders this heap with the other heaps of its process
     * @param clock the clock that measures the time since the last contact with the space
     */
    LocalHeap(HeapId id, HeapPort port, long leaseMillis, MemoryOrder order, Supplier<DualClockTime> clock) {
        this.order = order;
        this.id = id;
        this.port = port;
        this.leaseMillis = leaseMillis;
        this.clock = clock;
    }

    DualClockTime now() {
        return clock.get();
    }

    HeapId id() {
        return id;
    }

    MemoryOrder order() {
        return order;
    }

    SharedWaits waits() {
        return waits;
    }

    UnlockedReads unlockedReads() {
        return unlockedReads;
    }

    /** See {@link TaskGuard#beforeChange}. */
    void beforeChange() {
        TaskGuard guard = port.guard();
        if (guard != null) {
            guard.beforeChange();
        }
    }

    SlotCodec slotCodec() {
        return slotCodec;
    }

    ReentrantLock lock() {
        return lock;
    }

    /** Returns the lock that a thread holds while it publishes new nodes. */
    ReentrantLock publishing() {
        return publishing;
    }

    NodeRefresher refresher() {
        return refresher;
    }

    DirtyMarker dirtyMarker() {
        return dirtyMarker;
    }

    NodeResolver resolver() {
        return resolver;
    }

    GcRootReporter gcRoots() {
        return gcRoots;
    }

    MonitorPublisher monitorPublisher() {
        return monitorPublisher;
    }

    /** Returns the condition that is signalled when an attempt to send changes succeeds or fails. */
    Condition settled() {
        return settled;
    }

    long epoch() {
        return epoch;
    }

    /** Records that all changes up to the given epoch have been applied. Requires the lock. */
    void advance(long to) {
        epoch = Math.max(epoch, to);
    }

    ThreadStateTable threads() {
        return threads;
    }

    ThreadHeapState state() {
        return threads.own();
    }

    /** Returns the number of times that an array has become stale. */
    int invalidations() {
        return invalidations;
    }

    void countInvalidation() {
        invalidations = invalidations + 1; // the caller holds the lock
        SharedMemory.arrived(); // last, so that a thread that sees this update sees both
    }

    /**
     * Publishes the calling thread's changes and returns the monitors in {@code back} to the space. On failure, writes
     * made inside monitors are discarded; other writes are kept and published by the next release.
     */
    void release(List<HeapStep.Monitor> back) {
        release(back, false);
    }

    /** @param endsSection see {@link HeldValues} */
    void release(List<HeapStep.Monitor> back, boolean endsSection) {
        try (var unpublished = new UnpublishedNodes(this)) {
            release(unpublished, back, endsSection);
        }
    }

    /** Publishes the calling thread's changes in all other heaps, and then releases this heap. */
    void releaseAll(List<HeapStep.Monitor> back, boolean endsSection) {
        order.releaseAllBut(this, endsSection);
        release(back, endsSection);
    }

    /** Makes everything visible that was published in other heaps before the changes that this heap shows. */
    void acquireOthers() {
        long shown = epoch;
        order.acquireAllBut(this);
        orderedEpoch = shown;
    }

    /** Completes the acquisition that reading an object without its monitor may be. */
    void acquireOthersIfChanged(ObjectNode node) {
        if (node.changedEpoch > orderedEpoch) {
            acquireOthers();
        }
    }

    /**
     * Makes every use of this heap's objects ask the space, which has just failed to answer. Other heaps then need not
     * wait for this one. Returns false if a thread may use an array in a variable, or has unpublished changes.
     */
    boolean tryInvalidate() {
        lock.lock();
        try {
            if (!nodeTable.exposed().isEmpty() || threads.all().stream().anyMatch(ThreadHeapState::hasDirtyFields)) {
                return false;
            }
            nodeTable.all().stream().filter(node -> node.published).forEach(LocalNode::discard);
            nodeTable.dropBuffered();
            countInvalidation();
            watcher.leaveOrder();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Works like {@link #release(List)}, but also publishes new nodes that were collected earlier. */
    void release(UnpublishedNodes unpublished, List<HeapStep.Monitor> back) {
        release(unpublished, back, false);
    }

    private void release(UnpublishedNodes unpublished, List<HeapStep.Monitor> back, boolean endsSection) {
        ThreadHeapState state = state();
        List<HeapStep.Signal> signals = List.copyOf(state.signals);
        state.signals.clear(); // if the step fails, the signalled monitors are lost
        int tries = 1;
        while (!release(state, unpublished, back, signals, endsSection, tries)) {
            refresher.unshareRemovedArrays();
            tries++;
        }
    }

    /** Discards the calling thread's unpublished changes, so that its objects are reloaded from the space. */
    void abandon() {
        ThreadHeapState state = state();
        state.signals.clear();
        settle(() -> {
            for (DirtyFields dirtyFields : state.dirtyObjects()) {
                if (dirtyFields.node.published && dirtyFields.written != 0) {
                    dirtyFields.node.discard();
                }
            }
            for (ArrayNode node : nodeTable.exposed()) {
                if (node.published) {
                    node.discard();
                }
            }
            countInvalidation();
            state.clearDirtyFields();
        });
    }

    /** A thread's changes, ready to be sent, and the local epoch at which they were prepared. */
    private record Prepared(PendingHeapChanges release, long asked, List<HeapChange> changes) {}

    private Prepared prepare(ThreadHeapState state, UnpublishedNodes unpublished, boolean endsSection) {
        boolean isFirst = true;
        while (true) {
            var release = new PendingHeapChanges(this, unpublished);
            release.collect(state, nodeTable, endsSection);
            monitorPublisher.enter(unpublished.nodes);
            if (isFirst && monitorPublisher.wereUsed(unpublished.nodes)) {
                isFirst = false; // another thread modified the new nodes, so collect them again
                continue;
            }
            lock.lock();
            try {
                List<ArrayNode> exposed = nodeTable.exposed();
                if (!release.overlapsChangesInFlight(exposed)) {
                    return new Prepared(release, epoch, release.changes(exposed));
                }
                settled.awaitUninterruptibly();
            } finally {
                lock.unlock();
            }
        }
    }

    private boolean release(
            ThreadHeapState state,
            UnpublishedNodes unpublished,
            List<HeapStep.Monitor> back,
            List<HeapStep.Signal> signals,
            boolean endsSection,
            int tries) {
        Prepared ready = prepare(state, unpublished, endsSection);
        PendingHeapChanges release = ready.release;
        List<HeapChange> changes = ready.changes;
        if (changes.isEmpty() && back.isEmpty() && signals.isEmpty()) {
            settle(() -> clearDirtyFields(state, release, endsSection));
            return true;
        }
        long scaffold = ThreadLocalRandom.current().nextLong(HeapLimits.ROOTS + 1, Long.MAX_VALUE);
        List<List<HeapChange>> batches = ChangeSplitter.of(changes, scaffold);
        if (batches.size() > 1 && tries == 1) {
            settle(release::undo); // check arrays first: a partial send cannot be undone
            return false;
        }
        DualClockTime now = now();
        HeapNews news = null;
        boolean repeats = false;
        try {
            List<Long> held = state.held(back);
            confirm(held);
            if (release.changesData()) {
                beforeChange();
            }
            for (List<HeapChange> batch : batches.subList(0, batches.size() - 1)) {
                gcRoots.temporaryRoots().add(scaffold);
                perform(step(ready.asked, held, batch, List.of(), List.of()));
            }
            news = perform(step(ready.asked, held, batches.get(batches.size() - 1), signals, back));
        } catch (HeapFailure e) {
            repeats = tries < MAX_ATTEMPTS && batches.size() == 1 && e.reason() == HeapFailure.Reason.MISSING;
            if (e.reason() == HeapFailure.Reason.LOST) {
                state.heldMonitors().forEach(Monitor::lose);
            }
            if (!repeats) {
                throw e;
            }
        } finally {
            gcRoots.temporaryRoots().remove(scaffold);
            if (repeats) {
                settle(release::undo);
            } else if (news == null) { // on any exception, because other threads wait for the outcome
                fail(state, release, unpublished);
            }
        }
        if (news == null) {
            return false;
        }
        order.expireReadsBut(this);
        HeapNews given = news;
        watcher.lastContact(now);
        settle(() -> {
            release.done(given.epoch());
            clearDirtyFields(state, release, endsSection);
            applier.applyUpdate(List.of(), given, List.of());
        });
        monitorPublisher.complete(unpublished.nodes);
        unpublished.nodes.clear();
        watcher.recalled(news.recalls());
        return true;
    }

    /** Cleans up after the space has rejected the changes or the outcome is unknown. */
    private void fail(ThreadHeapState state, PendingHeapChanges release, UnpublishedNodes unpublished) {
        boolean isInside = !state.heldMonitors().isEmpty();
        settle(() -> {
            if (isInside) {
                release.discard();
                state.clearDirtyFields();
            } else {
                release.undo();
            }
        });
        monitorPublisher.rollBack(unpublished.nodes);
    }

    /**
     * Checks that the monitors are still held after a long silence. This is done before sending changes, because only
     * then can a loss be reported with certainty. Throws {@link HeapFailure} if they are lost.
     */
    private void confirm(List<Long> held) {
        if (!held.isEmpty() && !watcher.hasRecentContact()) {
            DualClockTime now = now();
            perform(step(epoch, held, List.of(), List.of(), List.of()));
            watcher.lastContact(now);
        }
    }

    private HeapStep step(
            long asked,
            List<Long> held,
            List<HeapChange> changes,
            List<HeapStep.Signal> signals,
            List<HeapStep.Monitor> back) {
        return new HeapStep(id, leaseMillis, asked, held, changes, signals, back, new HeapStep.Nothing(), List.of());
    }

    private void settle(Runnable outcome) {
        lock.lock();
        try {
            outcome.run();
        } finally {
            settled.signalAll();
            lock.unlock();
        }
    }

    /** Clears the published dirty marks and drops the state of terminated threads. Requires the lock. */
    private void clearDirtyFields(ThreadHeapState state, PendingHeapChanges release, boolean endsSection) {
        state.clearDirtyFields();
        state.heldValues.onRelease(release.usedValues(), endsSection, state.isInObjectMonitor());
        threads.all().removeAll(release.ended());
    }

    /** Returns the tokens of the calling thread's monitors in all heaps of the space, to detect deadlocks. */
    List<Long> heldAnywhere() {
        return state().heldAnywhere(port.session());
    }

    /** Enters a monitor or waits on one. Afterwards, all previously published changes are visible. */
    HeapNews waitFor(HeapStep.Wait what, long node) {
        HeapNews news = ask(what, node);
        orGiveBack(node, news, () -> {
            refresher.refreshArrays();
            if (news.token() != 0) {
                acquireOthers();
            }
        });
        return news;
    }

    /** Runs an action on an update. If it fails, returns any monitor that the update granted. */
    private void orGiveBack(long node, HeapNews news, Runnable next) {
        boolean done = false;
        try {
            next.run();
            done = true;
        } finally {
            if (!done && news.token() != 0) {
                giveBack(new HeapStep.Monitor(node, news.token()));
            }
        }
    }

    /** Works like {@link #waitFor}, but does not refresh the arrays that the program may hold in variables. */
    HeapNews ask(HeapStep.Wait what, long node) {
        List<HeapStep.Wanted> wanted;
        long asked;
        lock.lock();
        try {
            ObjectNode object = nodeTable.object(node);
            asked = epoch;
            wanted = object == null || !object.published
                    ? List.of()
                    : List.of(new HeapStep.Wanted(node, object.version()));
        } finally {
            lock.unlock();
        }
        DualClockTime now = now();
        HeapNews news = perform(
                new HeapStep(id, leaseMillis, asked, heldAnywhere(), List.of(), List.of(), List.of(), what, wanted));
        orGiveBack(node, news, () -> {
            watcher.lastContact(now);
            settle(() -> applier.applyUpdate(wanted, news, List.of()));
            watcher.recalled(news.recalls());
        });
        return news;
    }

    /** Returns the random ID of this process. */
    long process() {
        return process;
    }

    /** Writes one slot immediately under the monitors with the given tokens, then runs {@code done} under the lock. */
    void write(ObjectNode node, HeapPart part, List<Long> held, Runnable done) {
        long asked = resolver.startSending(node);
        HeapNews news = null;
        try {
            var change = new HeapChange.Written(node.number, List.of(part));
            news = perform(step(asked, held, List.of(change), List.of(), List.of()));
        } finally {
            HeapNews answer = news;
            settle(() -> {
                node.sending--;
                if (answer != null) {
                    node.lastWriteEpoch = answer.epoch();
                    done.run();
                    applier.applyUpdate(List.of(), answer, List.of());
                }
            });
        }
        watcher.recalled(news.recalls());
    }

    void acquire() {
        waitFor(new HeapStep.Nothing(), 0);
    }

    /** Performs a step, and stops watching the heap if the space no longer has it. */
    HeapNews perform(HeapStep step) {
        try {
            return gcRoots.perform(step);
        } catch (HeapFailure e) {
            if (e.reason() == HeapFailure.Reason.ENDED) {
                watcher.onRemoved();
            }
            throw e;
        }
    }

    void giveBack(HeapStep.Monitor monitor) {
        giveBack(List.of(monitor));
    }

    /** Returns monitors without publishing changes, which needs no access right. */
    void giveBack(List<HeapStep.Monitor> monitors) {
        if (monitors.isEmpty()) {
            return;
        }
        try {
            List<Long> tokens = monitors.stream().map(HeapStep.Monitor::token).toList();
            perform(step(epoch, tokens, List.of(), List.of(), monitors));
        } catch (HeapFailure e) {
            return; // the monitors are released when the session ends
        } finally {
            monitors.forEach(monitor -> watcher.givenBack(monitor.node()));
        }
    }

    @Nullable
    Monitor monitor(long number) {
        lock.lock();
        try {
            ObjectNode node = nodeTable.object(number);
            return node == null ? null : node.object.monitor();
        } finally {
            lock.unlock();
        }
    }

    HeapPort port() {
        return port;
    }

    HeapWatcher watcher() {
        return watcher;
    }

    BackgroundFlusher flusher() {
        return flusher;
    }

    MonitorReleaser monitorReleaser() {
        return monitorReleaser;
    }

    long leaseMillis() {
        return leaseMillis;
    }

    byte[] write(Object value, UnpublishedNodes unpublished) {
        return unpublished.collect(() -> port.write(value));
    }

    @SuppressWarnings("checkstyle:IllegalCatch")
    @Nullable
    Object read(byte[] bytes) {
        LocalHeap before = SharedHeap.reading(this);
        try {
            return port.read(bytes);
        } catch (Error e) { // thrown by the program's code; must not kill the calling thread
            throw new IllegalArgumentException("cannot read a shared value: " + e, e);
        } finally {
            SharedHeap.reading(before);
        }
    }

    /** Makes all objects local again, even on failure. Refreshes them first if {@code fetches} is true. */
    void end(boolean fetches) {
        try {
            release(List.of(), true);
            if (fetches) {
                acquire();
                refresher.fetchAll();
            }
        } finally {
            detach();
        }
    }

    private void detach() {
        watcher.end();
        List<Monitor> monitors = new ArrayList<>();
        lock.lock();
        try {
            for (LocalNode node : nodeTable.all()) {
                resolver.forget(node);
                Monitor monitor = node instanceof ObjectNode object ? object.object.madeMonitor() : null;
                if (monitor != null) {
                    monitors.add(monitor);
                }
            }
            monitors.forEach(monitor -> threads.all().forEach(state -> state.leave(monitor)));
            threads.all().forEach(ThreadHeapState::clearDirtyFields); // a live thread keeps its state object
        } finally {
            lock.unlock();
        }
        monitors.forEach(monitor -> monitor.settled(0));
    }
}
