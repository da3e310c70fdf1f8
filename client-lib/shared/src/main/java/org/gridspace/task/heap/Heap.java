package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.gridspace.vocabulary.Moment;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * A heap as this process has it: copies of what the program uses, as of one point in the heap's history, which only moves forward. Thread-safe; {@code lock} is never held
 * while the space is asked.
 */
final class Heap {
    /** Bytes of an array that is kept up to date for who may look at it in a loop. */
    static final long SMALL = 4_096;
    /** How often a step is put together anew as arrays had gone that it refers to. */
    private static final int MOST_TRIES = 4;

    private final HeapId id;
    private final HeapPort port;
    private final long leaseMillis;
    private final Supplier<Moment> clock;
    private final Slots slots = new Slots(this);
    private final ReentrantLock publishing = new ReentrantLock(); // before lock, never after it
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition settled = lock.newCondition();
    private final Known known = new Known(); // guarded by lock, as all below
    private final Turns turns = new Turns(lock);
    private final Arrival arrival = new Arrival(this, known);
    private final Fetching fetching = new Fetching(this, known, arrival);
    private final Numbers numbers = new Numbers(this, known, arrival);
    private final Keeper keeper = new Keeper(this);
    private final Flusher flusher = new Flusher(this);
    private final Returner returner = new Returner();
    private final NewMonitors newMonitors = new NewMonitors(this);
    private final Holdings holdings = new Holdings(this, known);

    private final long process = ThreadLocalRandom.current().nextLong();
    private volatile long epoch;
    private volatile int arrivals;

    Heap(HeapId id, HeapPort port, long leaseMillis) {
        this(id, port, leaseMillis, Moment::now);
    }

    /** @param clock says how long the space hasn't heard of this process */
    Heap(HeapId id, HeapPort port, long leaseMillis, Supplier<Moment> clock) {
        this.id = id;
        this.port = port;
        this.leaseMillis = leaseMillis;
        this.clock = clock;
    }

    Moment now() {
        return clock.get();
    }

    HeapId id() {
        return id;
    }

    Slots slots() {
        return slots;
    }

    ReentrantLock lock() {
        return lock;
    }

    /** Held by who gives new nodes to the space. */
    ReentrantLock publishing() {
        return publishing;
    }

    Fetching fetching() {
        return fetching;
    }

    Numbers numbers() {
        return numbers;
    }

    Holdings holdings() {
        return holdings;
    }

    NewMonitors newMonitors() {
        return newMonitors;
    }

    /** Somebody's changes have got to the space, or haven't. */
    Condition settled() {
        return settled;
    }

    /** Up to which change this process knows it. */
    long epoch() {
        return epoch;
    }

    /** All up to this change has been taken in. Under the lock. */
    void advance(long to) {
        epoch = Math.max(epoch, to);
    }

    Turns turns() {
        return turns;
    }

    /** What the calling thread has under way. */
    Turn turn() {
        return turns.own();
    }

    // ---- fields

    /** A value of a field was handed out that may be changed in place. */
    void handedOut(ObjectNode node, int field) {
        Touch touch = touch(node);
        touch.written |= Touch.bit(field);
    }

    /** A field was written. */
    void wrote(ObjectNode node, int field) {
        handedOut(node, field);
        lock.lock();
        try {
            if (node.isOld()) { // others may have changed it since: what looks as before is a change all the same
                node.known[field] = Slots.UNKNOWN;
            }
        } finally {
            lock.unlock();
        }
    }

    /** A volatile field is about to be written. */
    void writes(ObjectNode node, int field) {
        Touch touch = touch(node);
        touch.written |= Touch.bit(field);
        touch.through |= Touch.bit(field);
    }

    /** An array was handed out. */
    void lent(ObjectNode node, int field, Object array) {
        int now = arrivals;
        fetching.lend(array);
        Touch touch = touch(node);
        touch.lent = touch.arrivals == now ? touch.lent | Touch.bit(field) : Touch.bit(field);
        touch.arrivals = now;
    }

    /** The calling thread may have changed whatever is here. */
    void touchAll() {
        List<Node> all;
        lock.lock();
        try {
            all = known.all();
            all.removeIf(node -> node.forced); // nothing of it has been here yet
            for (Node node : all) {
                if (node instanceof ArrayNode array) {
                    known.lend(array);
                }
            }
        } finally {
            lock.unlock();
        }
        for (Node node : all) {
            if (node instanceof ObjectNode object) {
                touch(object).written = -1;
            }
        }
    }

    /** How often arrays have become old. */
    int arrivals() {
        return arrivals;
    }

    void countArrival() {
        arrivals = arrivals + 1; // under the lock
        SharedMemory.arrived(); // after it, so that who sees this sees both
    }

    private Touch touch(ObjectNode node) {
        Turn turn = turn();
        lock.lock();
        try {
            Touch touch = turn.touch(node);
            node.recent = touch;
            return touch;
        } finally {
            lock.unlock();
            if (turn.inside().isEmpty()) {
                flusher.touched();
            }
        }
    }

    // ---- releases and acquires

    /**
     * Gives up what the calling thread has changed, and monitors with it; {@code back} may be empty. Afterwards others see it. If that fails, what a thread wrote in monitors is gone; outside
     * of them it stays, and is given up with whatever comes next.
     */
    void release(List<HeapStep.Monitor> back) {
        try (var newcomers = new Newcomers(this)) {
            release(newcomers, back);
        }
    }

    /** As {@link #release(List)}, with nodes that were found before. */
    void release(Newcomers newcomers, List<HeapStep.Monitor> back) {
        Turn turn = turn();
        List<HeapStep.Signal> signals = List.copyOf(turn.signals);
        turn.signals.clear(); // if the step fails, the monitors are lost that they are for
        int tries = 1;
        while (!release(turn, newcomers, back, signals, tries)) {
            fetching.forgetGone();
            tries++;
        }
    }

    /** The calling thread can't give up what it has changed: its objects are to be as the space has them, and newcomers are this process's alone. */
    void abandon() {
        Turn turn = turn();
        turn.signals.clear();
        settle(() -> {
            for (Touch touch : turn.touches()) {
                if (touch.node.made && touch.written != 0) {
                    touch.node.discard();
                }
            }
            for (ArrayNode node : known.lent()) {
                if (node.made) {
                    node.discard();
                }
            }
            countArrival();
            turn.forgetTouches();
        });
    }

    /** What a thread gives up, ready to be sent, with the change up to which the heap was known then. */
    private record Ready(Release release, long asked, List<HeapChange> changes) {}

    private Ready prepare(Turn turn, Newcomers newcomers) {
        boolean isFirst = true;
        while (true) {
            var release = new Release(this, newcomers);
            release.gather(turn, known);
            newMonitors.enter(newcomers.nodes);
            if (isFirst && newMonitors.wereUsed(newcomers.nodes)) {
                isFirst = false; // by a thread that has left since; nobody enters one from here on
                continue;
            }
            lock.lock();
            try {
                List<ArrayNode> lent = known.lent();
                if (!release.meetsOthers(lent)) {
                    return new Ready(release, epoch, release.changes(lent));
                }
                settled.awaitUninterruptibly();
            } finally {
                lock.unlock();
            }
        }
    }

    private boolean release(
            Turn turn, Newcomers newcomers, List<HeapStep.Monitor> back, List<HeapStep.Signal> signals, int tries) {
        boolean mayRepeat = tries < MOST_TRIES;
        Ready ready = prepare(turn, newcomers);
        Release release = ready.release;
        List<HeapChange> changes = ready.changes;
        if (changes.isEmpty() && back.isEmpty() && signals.isEmpty()) {
            settle(() -> forgetTouches(turn, release));
            return true;
        }
        long scaffold = ThreadLocalRandom.current().nextLong(HeapLimits.ROOTS + 1, Long.MAX_VALUE);
        List<List<HeapChange>> portions = Portions.of(changes, scaffold);
        if (portions.size() > 1 && tries == 1) {
            settle(release::undo); // the first of several steps can't be undone
            return false;
        }
        Moment now = now();
        HeapNews news = null;
        boolean repeats = false;
        try {
            List<Long> held = turn.held(back);
            confirm(held);
            for (List<HeapChange> portion : portions.subList(0, portions.size() - 1)) {
                holdings.scaffolds().add(scaffold);
                perform(step(ready.asked, held, portion, List.of(), List.of()));
            }
            news = perform(step(ready.asked, held, portions.get(portions.size() - 1), signals, back));
        } catch (HeapFailure e) {
            repeats = mayRepeat && portions.size() == 1 && e.reason() == HeapFailure.Reason.MISSING;
            if (e.reason() == HeapFailure.Reason.LOST) {
                turn.inside().forEach(Monitor::lose);
            }
            if (!repeats) {
                throw e;
            }
        } finally {
            holdings.scaffolds().remove(scaffold);
            if (repeats) {
                settle(release::undo);
            } else if (news == null) { // whatever was thrown: others wait until this is settled
                fail(turn, release, newcomers);
            }
        }
        if (news == null) {
            return false;
        }
        HeapNews given = news;
        keeper.heard(now);
        settle(() -> {
            release.done(given.epoch());
            forgetTouches(turn, release);
            arrival.take(List.of(), given, List.of());
        });
        newMonitors.settle(newcomers.nodes);
        newcomers.nodes.clear();
        keeper.recalled(news.recalls());
        return true;
    }

    /** The space has taken nothing of it, or nobody knows. */
    private void fail(Turn turn, Release release, Newcomers newcomers) {
        boolean isInside = !turn.inside().isEmpty();
        settle(() -> {
            if (isInside) {
                release.discard();
                turn.forgetTouches();
            } else {
                release.undo();
            }
        });
        newMonitors.takeBack(newcomers.nodes);
    }

    /**
     * Makes sure of monitors if this process may have been away for too long: if they are lost, that is known for certain only as long as nothing is given up in them.
     *
     * @throws HeapFailure if they are lost
     */
    private void confirm(List<Long> held) {
        if (!held.isEmpty() && !keeper.isHeard()) {
            Moment now = now();
            perform(step(epoch, held, List.of(), List.of(), List.of()));
            keeper.heard(now);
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

    /** What a thread gave up, and threads that are no more. Under the lock. */
    private void forgetTouches(Turn turn, Release release) {
        turn.forgetTouches();
        turns.all().removeAll(release.ended());
    }

    /** The tokens of all monitors that the calling thread is in, in other heaps of this space too: whoever waits for it waits for what it waits for. */
    List<Long> heldAnywhere() {
        return turn().heldAnywhere(port.session());
    }

    /** Enters a monitor, or waits at one. Afterwards all that others gave up before is seen. */
    HeapNews waitFor(HeapStep.Wait what, long node) {
        HeapNews news = ask(what, node);
        orGiveBack(node, news, fetching::refreshArrays);
        return news;
    }

    /** Does something with an answer. If that fails, a monitor that came with it goes back: the thread isn't going to be in it. */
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

    /** As {@link #waitFor}, without arrays that the program may have in variables. */
    HeapNews ask(HeapStep.Wait what, long node) {
        List<HeapStep.Wanted> wanted;
        long asked;
        lock.lock();
        try {
            ObjectNode object = known.object(node);
            asked = epoch;
            wanted = object == null || !object.made ? List.of() : List.of(new HeapStep.Wanted(node, object.version()));
        } finally {
            lock.unlock();
        }
        Moment now = now();
        HeapNews news = perform(
                new HeapStep(id, leaseMillis, asked, heldAnywhere(), List.of(), List.of(), List.of(), what, wanted));
        orGiveBack(node, news, () -> {
            keeper.heard(now);
            settle(() -> arrival.take(wanted, news, List.of()));
            keeper.recalled(news.recalls());
        });
        return news;
    }

    /** A number that tells this process from others. */
    long process() {
        return process;
    }

    /**
     * Writes a part of an object at once, as a thread that is in the monitors that the caller is in.
     *
     * @param done notes here that it was written; under the lock
     */
    void write(ObjectNode node, HeapPart part, Runnable done) {
        long asked = numbers.beginToSend(node);
        HeapNews news = null;
        try {
            var change = new HeapChange.Written(node.number, List.of(part));
            news = perform(step(asked, turn().held(List.of()), List.of(change), List.of(), List.of()));
        } finally {
            HeapNews answer = news;
            settle(() -> {
                node.sending--;
                if (answer != null) {
                    node.given = answer.epoch();
                    done.run();
                    arrival.take(List.of(), answer, List.of());
                }
            });
        }
        keeper.recalled(news.recalls());
    }

    /** Takes in what others have changed. */
    void acquire() {
        waitFor(new HeapStep.Nothing(), 0);
    }

    /** Does a step; once the space has the heap no more, it's over here, too. */
    HeapNews perform(HeapStep step) {
        try {
            return holdings.perform(step);
        } catch (HeapFailure e) {
            if (e.reason() == HeapFailure.Reason.ENDED) {
                keeper.end();
            }
            throw e;
        }
    }

    /** Gives a monitor back whose thread couldn't give up what it had changed; if that doesn't work either, it goes with the session. */
    void giveBack(HeapStep.Monitor monitor) {
        giveBack(List.of(monitor));
    }

    /** Gives monitors back in which nothing is left to be given up. */
    void giveBack(List<HeapStep.Monitor> monitors) {
        if (monitors.isEmpty()) {
            return;
        }
        try {
            List<Long> tokens = monitors.stream().map(HeapStep.Monitor::token).toList();
            perform(step(epoch, tokens, List.of(), List.of(), monitors));
        } catch (HeapFailure e) {
            return; // they go with the session
        } finally {
            monitors.forEach(monitor -> keeper.givenBack(monitor.node()));
        }
    }

    /** The monitor of an object that is here. */
    @Nullable
    Monitor monitor(long number) {
        lock.lock();
        try {
            ObjectNode node = known.object(number);
            return node == null ? null : node.object.monitor();
        } finally {
            lock.unlock();
        }
    }

    HeapPort port() {
        return port;
    }

    Keeper keeper() {
        return keeper;
    }

    Flusher flusher() {
        return flusher;
    }

    Returner returner() {
        return returner;
    }

    long leaseMillis() {
        return leaseMillis;
    }

    @SuppressWarnings("checkstyle:IllegalCatch")
    byte[] write(Object value, Newcomers newcomers) {
        OneProcess.check(value);
        Newcomers before = newcomers.enter();
        try {
            return port.write(value);
        } catch (Error e) { // of the program's code: whoever comes across it goes on
            throw new IllegalArgumentException("a value can't be shared: " + e, e);
        } finally {
            Newcomers.leave(before);
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch")
    @Nullable
    Object read(byte[] bytes) {
        Heap before = SharedHeap.reading(this);
        try {
            return port.read(bytes);
        } catch (Error e) { // as above
            throw new IllegalArgumentException("a value can't be read: " + e, e);
        } finally {
            SharedHeap.reading(before);
        }
    }

    /**
     * Makes all that this process has of it the process's own.
     *
     * @param fetches whether it is to be brought up to date before
     * @throws HeapFailure if that doesn't work; the heap has ended here all the same
     */
    void end(boolean fetches) {
        try {
            release(List.of());
            if (fetches) {
                acquire();
                fetching.fetchAll();
            }
        } finally {
            detach();
        }
    }

    private void detach() {
        keeper.end();
        List<Monitor> monitors = new ArrayList<>();
        lock.lock();
        try {
            for (Node node : known.all()) {
                numbers.forget(node);
                Monitor monitor = node instanceof ObjectNode object ? object.object.madeMonitor() : null;
                if (monitor != null) {
                    monitors.add(monitor);
                }
            }
            monitors.forEach(monitor -> turns.all().forEach(turn -> turn.leave(monitor)));
            turns.all().forEach(Turn::forgetTouches); // a thread that goes on has its turn as long as it lives
        } finally {
            lock.unlock();
        }
        monitors.forEach(monitor -> monitor.settled(0));
    }
}
