package org.gridspace.task.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.HeapFailure;
import org.jspecify.annotations.Nullable;

/**
 * Threads of all processes that want something of a cell, first come first served. The cell's value has their places, and each process claims what it has and how many of its threads
 * wait: if it ends, both are gone. A thread is woken when it can go on; one that was woken in place of another passes that on. All but {@link #pass} is for a thread that is in the cell's
 * monitor.
 */
final class Line {
    /** Where threads wait for what the cell has to give; other numbers are conditions, whose signal brings them here. */
    static final long FRONT = 0;

    private static final int FIELDS = 4;

    final Cell cell;
    final Own own;
    private final Gate gate;

    /** Says who can have what he wants. */
    interface Gate {
        boolean isOpen(int wish);
    }

    /**
     * A thread's place.
     *
     * @param process whose it is
     * @param ticket its number in that process
     * @param group where it waits
     * @param wish what for
     */
    record Place(long process, long ticket, long group, int wish) {}

    Line(Cell cell, Gate gate) {
        this.cell = cell;
        this.own = cell.own(Own.class, Own::new);
        this.gate = gate;
    }

    void enter() {
        cell.enter();
        if (own.claim() != cell.claim()) {
            own.lose();
            claim();
        }
        List<Long> left = own.pollLeft();
        int strays = own.pollStrays();
        if (!left.isEmpty()) {
            List<Place> places = places();
            places.removeIf(place -> place.process == cell.process() && left.contains(place.ticket));
            places(places);
        }
        if (!left.isEmpty() || strays > 0) {
            give(strays);
        }
    }

    void exit() {
        if (cell.isMine()) {
            cell.exit();
        }
    }

    /** Leaves the monitor with what was taken there. If that fails, the caller is told so, and doesn't have it. */
    void exitWith(int taken) {
        int losses = own.losses;
        try {
            exit();
        } catch (HeapFailure e) {
            if (taken > 0) {
                own.strayed(taken, losses);
                tidy();
            }
            throw e;
        }
    }

    /** A thread's wait has failed, and it isn't in the monitor any more: others aren't to stay behind it. */
    void leftOutside(long ticket) {
        own.left(ticket);
        tidy();
    }

    private void tidy() {
        try {
            enter();
            exit();
        } catch (HeapFailure e) {
            return; // whoever comes here next does it
        }
    }

    /** Has the space note what this process has now, and how many of its threads wait. */
    void claim() {
        long now = own.claim();
        if (cell.claim() != now) {
            cell.claim(now);
        }
    }

    /** Waits for something and takes it; false if the patience was over before. */
    boolean pass(int wish, Patience patience) throws InterruptedException {
        enter();
        boolean passed = false;
        try {
            if (first() == null && gate.isOpen(wish)) {
                take(wish);
                passed = true;
            } else {
                passed = !patience.isOver() && await(join(wish, FRONT), wish, patience);
            }
            return passed;
        } finally {
            try {
                exitWith(passed ? wish : 0);
            } finally {
                patience.end();
            }
        }
    }

    /** As {@link #pass}, without regard to those who wait. */
    boolean passNow(int wish) {
        enter();
        boolean free = false;
        try {
            free = gate.isOpen(wish);
            if (free) {
                take(wish);
            }
            return free;
        } finally {
            exitWith(free ? wish : 0);
        }
    }

    void take(int wish) {
        own.held += wish;
        boolean claimed = false;
        try {
            claim();
            claimed = true;
        } finally {
            own.held -= claimed ? 0 : wish;
        }
    }

    /** Gives something back, and lets the next one have it. */
    void give(int much) {
        own.held -= much;
        boolean claimed = false;
        try {
            claim();
            claimed = true;
        } finally {
            own.held += claimed ? 0 : much;
        }
        callNext(null);
    }

    /** Gives something back to wait for a signal; if that fails, the thread has it still, and doesn't wait. */
    void giveOrLeave(int much, long ticket) {
        boolean given = false;
        try {
            give(much);
            given = true;
        } finally {
            if (!given) {
                leave(ticket);
            }
        }
    }

    /** Gets in line, or waits for a signal there; answers the ticket. */
    long join(int wish, long group) {
        long ticket = own.ticket(Thread.currentThread());
        boolean claimed = false;
        try {
            claim();
            claimed = true;
        } finally {
            if (!claimed) {
                own.waiting.remove(ticket);
            }
        }
        List<Place> places = places();
        places.add(new Place(cell.process(), ticket, group, wish));
        places(places);
        return ticket;
    }

    /** Waits until it's the ticket's turn. However it ends, the ticket is spent. */
    boolean await(long ticket, int wish, Patience patience) throws InterruptedException {
        boolean passed = false;
        Place called = null;
        try {
            while (true) {
                Place first = first();
                passed = first != null && isMine(first, ticket) && gate.isOpen(wish);
                if (passed || patience.isOver()) {
                    return passed;
                }
                called = callNext(called);
                sleep(ticket, wish, patience);
            }
        } finally {
            if (cell.isMine()) {
                leave(ticket);
                take(passed ? wish : 0);
                callNext(null);
            } else {
                leftOutside(ticket);
            }
        }
    }

    /** Leaves the monitor until something may have changed. */
    void sleep(long ticket, int wish, Patience patience) throws InterruptedException {
        patience.await(cell);
        if (own.claim() != cell.claim()) {
            own.lose();
            claim();
        }
        List<Place> places = places();
        if (places.stream().noneMatch(place -> isMine(place, ticket))) { // lost with the process's session
            places.add(new Place(cell.process(), ticket, FRONT, wish));
            places(places);
        }
    }

    private void leave(long ticket) {
        own.waiting.remove(ticket);
        List<Place> places = places();
        places.removeIf(place -> isMine(place, ticket));
        places(places);
    }

    boolean isMine(Place place, long ticket) {
        return place.ticket == ticket && place.process == cell.process();
    }

    /** Wakes the first in line if it can go on, unless that was the one who was called last; answers whom. */
    @Nullable
    Place callNext(@Nullable Place last) {
        Place first = first();
        if (first == null || first.equals(last) || !gate.isOpen(first.wish)) {
            return last;
        }
        cell.signal(false);
        return first;
    }

    private @Nullable Place first() {
        for (Place place : places()) {
            if (place.group == FRONT) {
                return place;
            }
        }
        return null;
    }

    /** Everybody's places whose process lives. */
    List<Place> places() {
        List<Place> places = new ArrayList<>();
        if (cell.value() instanceof List<?> numbers) {
            Map<Long, Long> claims = cell.claims();
            for (int i = 0; i + FIELDS <= numbers.size(); i += FIELDS) {
                var place = new Place(number(numbers, i), number(numbers, i + 1), number(numbers, i + 2), (int)
                        number(numbers, i + 3));
                if (Own.isWaiting(claims.getOrDefault(place.process, 0L))) {
                    places.add(place);
                }
            }
        }
        return places;
    }

    private static long number(List<?> numbers, int at) {
        return numbers.get(at) instanceof Long number ? number : 0;
    }

    void places(List<Place> now) {
        List<Long> numbers = new ArrayList<>();
        for (Place place : now) {
            numbers.add(place.process);
            numbers.add(place.ticket);
            numbers.add(place.group);
            numbers.add((long) place.wish);
        }
        cell.value(numbers.isEmpty() ? null : List.copyOf(numbers));
    }
}
