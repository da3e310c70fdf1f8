package org.gridspace.cli.system.sharing.programs;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.task.JobSpace;
import org.gridspace.task.SharedObject;
import org.gridspace.task.Subtask;
import org.gridspace.task.sync.GridAtomicLong;

/** Branch and bound for the travelling salesman problem, in which all tasks share the best length so far. */
public final class Salesman {
    private static final int CITIES = 7;
    private static final int NO_TOUR = 1_000_000;
    private static final int[][] DISTANCES = IntStream.range(0, CITIES)
            .mapToObj(city -> new SplittableRandom(city).ints(CITIES, 1, 1000).toArray())
            .toArray(int[][]::new);
    private static final AtomicInteger STATIC_BEST = new AtomicInteger(NO_TOUR);
    private static final Tour START = new Tour(0, 1, 0);

    private Salesman() {}

    private interface Bound extends Serializable {
        /** Lowers the bound to the given length if that is shorter, and returns the bound. */
        long lower(int length);
    }

    private static final class SharedBound extends SharedObject implements Bound {
        private volatile int best = NO_TOUR;

        @Override
        public long lower(int length) {
            if (length < best) {
                synchronized (this) {
                    best = Math.min(best, length);
                }
            }
            return best;
        }
    }

    private record Tour(int city, int visited, int length) implements Serializable {
        List<Tour> extensions() {
            return IntStream.range(0, CITIES)
                    .filter(next -> (visited >> next & 1) == 0)
                    .mapToObj(next -> new Tour(next, visited | 1 << next, length + DISTANCES[city][next]))
                    .toList();
        }

        void search(Bound bound) {
            if (Integer.bitCount(visited) == CITIES) {
                bound.lower(length + DISTANCES[city][0]);
            } else if (length < bound.lower(NO_TOUR)) {
                extensions().forEach(tour -> tour.search(bound));
            }
        }
    }

    public static Object withVolatileBound(ExecutorService pool, Grid grid) throws Exception {
        return solve(pool, grid != null, new SharedBound());
    }

    public static Object withAtomicBound(ExecutorService pool, Grid grid) throws Exception {
        if (grid == null) {
            var best = new AtomicLong(NO_TOUR);
            return solve(pool, false, length -> best.accumulateAndGet(length, Math::min));
        }
        GridAtomicLong best = grid.atomicLong("best");
        best.set(NO_TOUR);
        return solve(pool, true, length -> best.accumulateAndGet(length, Math::min));
    }

    private static long solve(ExecutorService pool, boolean hasSubtasks, Bound bound) throws Exception {
        pool.submit(() -> {
                    if (hasSubtasks) {
                        searchInSubtasks(bound);
                    } else {
                        START.search(bound);
                    }
                    return null;
                })
                .get();
        return bound.lower(NO_TOUR);
    }

    private static void searchInSubtasks(Bound bound) throws ExecutionException {
        List<Subtask<?>> subtasks = new ArrayList<>();
        for (Tour tour : START.extensions()) {
            subtasks.add(JobSpace.current().submit(() -> {
                tour.search(bound);
                return null;
            }));
        }
        for (Subtask<?> subtask : subtasks) {
            subtask.get();
        }
    }

    /** The program as it was written for threads, with fork/join and a static bound. */
    public static Object unported(ExecutorService pool, Grid grid) throws Exception {
        pool.submit(() -> RecursiveAction.invokeAll(
                                START.extensions().stream().map(Search::new).toList())
                        .size())
                .get();
        return STATIC_BEST.get();
    }

    private static final class Search extends RecursiveAction {
        private static final long serialVersionUID = 1L;

        private final Tour tour;

        Search(Tour tour) {
            this.tour = tour;
        }

        @Override
        protected void compute() {
            tour.search(length -> STATIC_BEST.accumulateAndGet(length, Math::min));
        }
    }
}
