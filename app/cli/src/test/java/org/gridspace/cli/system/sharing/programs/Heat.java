package org.gridspace.cli.system.sharing.programs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridCyclicBarrier;

/** Jacobi's method for the heat equation on a square plate, of which each task computes a strip. */
public final class Heat {
    private static final int SIDE = 40;
    private static final int STRIPS = 3;
    private static final int STEPS = 12;

    private Heat() {}

    private static final class Plate extends SharedObject {
        final double[][] even = rows(0, SIDE);
        final double[][] odd = rows(0, SIDE);
    }

    private static final class HandWrittenBarrier extends SharedObject {
        private int waiting;
        private int round;

        synchronized int await() throws InterruptedException {
            int own = round;
            if (++waiting == STRIPS) {
                waiting = 0;
                round++;
                notifyAll();
            }
            while (round == own) {
                wait();
            }
            return own;
        }
    }

    public static Object withNamedBarrier(ExecutorService pool, Grid grid) throws Exception {
        return onSharedPlate(
                pool, grid == null ? new CyclicBarrier(STRIPS)::await : grid.cyclicBarrier("step", STRIPS)::await);
    }

    public static Object withUnnamedBarrier(ExecutorService pool, Grid grid) throws Exception {
        return onSharedPlate(
                pool, grid == null ? new CyclicBarrier(STRIPS)::await : new GridCyclicBarrier(STRIPS)::await);
    }

    public static Object withHandWrittenBarrier(ExecutorService pool, Grid grid) throws Exception {
        return onSharedPlate(pool, new HandWrittenBarrier()::await);
    }

    private static int onSharedPlate(ExecutorService pool, Callable<Integer> barrier) throws Exception {
        var plate = new Plate();
        List<Future<?>> strips = new ArrayList<>();
        for (int strip = 0; strip < STRIPS; strip++) {
            int from = firstRow(strip);
            int to = firstRow(strip + 1);
            strips.add(pool.submit(() -> {
                for (int step = 0; step < STEPS; step += 2) {
                    relax(plate.even, plate.odd, from, to);
                    barrier.call();
                    relax(plate.odd, plate.even, from, to);
                    barrier.call();
                }
                return null;
            }));
        }
        for (Future<?> strip : strips) {
            strip.get();
        }
        return Arrays.deepHashCode(plate.even);
    }

    /** Each task keeps its strip, and exchanges the rows at its edges through queues. */
    public static Object withQueues(ExecutorService pool, Grid grid) throws Exception {
        List<BlockingQueue<double[]>> edges = IntStream.range(0, 2 * STRIPS)
                .mapToObj(i -> grid == null ? new LinkedBlockingQueue<double[]>() : grid.<double[]>queue("edge " + i))
                .toList();
        List<Future<Integer>> strips = IntStream.range(0, STRIPS)
                .mapToObj(strip -> pool.submit(() -> computeStrip(strip, edges)))
                .toList();
        List<Integer> checksums = new ArrayList<>();
        for (Future<Integer> strip : strips) {
            checksums.add(strip.get());
        }
        return checksums;
    }

    /** @param edges for each strip, the queues of its first and of its last row */
    private static int computeStrip(int strip, List<BlockingQueue<double[]>> edges) throws InterruptedException {
        double[][] old = rows(firstRow(strip) - 1, firstRow(strip + 1) + 1);
        int last = old.length - 2;
        for (int step = 0; step < STEPS; step++) {
            double[][] next = Arrays.stream(old).map(double[]::clone).toArray(double[][]::new);
            relax(old, next, 1, last + 1);
            if (strip > 0) {
                edges.get(2 * strip).put(next[1].clone());
                next[0] = edges.get(2 * strip - 1).take();
            }
            if (strip < STRIPS - 1) {
                edges.get(2 * strip + 1).put(next[last].clone());
                next[last + 1] = edges.get(2 * strip + 2).take();
            }
            old = next;
        }
        return Arrays.deepHashCode(old);
    }

    private static int firstRow(int strip) {
        return 1 + (SIDE - 2) * strip / STRIPS;
    }

    private static double[][] rows(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(row -> new SplittableRandom(row).doubles(SIDE).toArray())
                .toArray(double[][]::new);
    }

    private static void relax(double[][] old, double[][] next, int from, int to) {
        for (int i = from; i < to; i++) {
            for (int j = 1; j < SIDE - 1; j++) {
                next[i][j] = 0.25 * (old[i - 1][j] + old[i + 1][j] + old[i][j - 1] + old[i][j + 1]);
            }
        }
    }
}
