package org.gridspace.worker.system.residents;

import java.io.File;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.Resident;

/** The programs of {@link ResidentsIT}. */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // the master's process prints its result
final class ResidentPrograms {
    static final int UPDATES = 100_000;

    /** Enough that the reads between two regular checks of the value exceed the heap of the master. */
    private static final int LARGE_READS = 16_000;

    /** Set by the program, and used only by a method that the calls reach through the resident's value. */
    static double conductivity;

    /** Holds code with an effect, which a call reaches only through this field. */
    static LongConsumer log = new FileLog();

    private ResidentPrograms() {}

    private static final class FileLog implements LongConsumer {
        @Override
        public void accept(long value) {
            if (value < 0 && !new File("log").delete()) {
                throw new IllegalStateException("there is no log");
            }
        }
    }

    /** A setting that only the thread that has created it may serialize, because the program changes it on that thread. */
    static final class Confined implements Serializable {
        private static final long serialVersionUID = 1L;

        private final String owner = Thread.currentThread().getName();
        private final int[] factor = {3};

        private void writeObject(ObjectOutputStream out) throws IOException {
            if (!owner.equals(Thread.currentThread().getName())) {
                throw new ConcurrentModificationException();
            }
            out.defaultWriteObject();
        }
    }

    /** A value with a supplier, whose deserialization needs a static field. */
    static final class Scaled implements Serializable {
        static Confined setting;
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial") // a broadcast value's supplier is serializable
        Supplier<int[]> table;

        int factor;

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            factor = setting.factor[0];
        }
    }

    /** Runs k-means, and prints each round's centers and number of workers. A line of input starts a round. */
    static final class KMeans {
        static final int PARTS = 24;

        private KMeans() {}

        static double[] firstCenters() {
            return new double[] {0.1, 0.2, 0.3, 0.9};
        }

        public static void main(String[] args) {
            int count = Integer.parseInt(args[1]);
            try (Grid grid = Grid.connect(args[0]);
                    GridExecutor pool = grid.executor("k-means")) {
                List<Resident<double[]>> parts = IntStream.range(0, PARTS)
                        .mapToObj(part -> pool.resident(() -> points(part, count)))
                        .toList();
                parts.forEach(part -> part.read(points -> points.length).join());
                System.out.println("loaded");
                double[] centers = firstCenters();
                while (IO.readln() != null) {
                    double[] now = centers;
                    List<GridFuture<double[]>> sums = parts.stream()
                            .map(part -> part.read(points -> assign(points, now)))
                            .toList();
                    centers = centersOf(sums.stream().map(GridFuture::join).toList());
                    System.out.println(Arrays.toString(centers) + " from "
                            + sums.stream().map(GridFuture::worker).distinct().count());
                }
            }
        }
    }

    /** A value that no worker can deserialize. */
    static final class Unreadable implements Serializable {
        private static final long serialVersionUID = 1L;

        private void readObject(ObjectInputStream in) throws IOException {
            throw new InvalidObjectException("unreadable");
        }
    }

    static double[] points(int part, int count) {
        return new SplittableRandom(part).doubles(count).toArray();
    }

    /** Returns the sum and the number of the points that are nearest to each center. */
    static double[] assign(double[] points, double[] centers) {
        double[] sums = new double[2 * centers.length];
        for (double point : points) {
            int best = 0;
            for (int i = 1; i < centers.length; i++) {
                best = Math.abs(point - centers[i]) < Math.abs(point - centers[best]) ? i : best;
            }
            sums[2 * best] += point;
            sums[2 * best + 1]++;
        }
        return sums;
    }

    static double[] centersOf(List<double[]> parts) {
        double[] sums = new double[parts.getFirst().length];
        parts.forEach(part -> Arrays.setAll(sums, i -> sums[i] + part[i]));
        return IntStream.range(0, sums.length / 2)
                .mapToDouble(i -> sums[2 * i] / sums[2 * i + 1])
                .toArray();
    }

    /** A part of a rod. */
    interface Strip {
        /** Advances by one step, and returns the first and the last cell. */
        double[] step(double left, double right);
    }

    static final class Cells implements Strip {
        private double[] cells;

        Cells(int seed) {
            cells = points(seed, 20_000);
        }

        @Override
        public double[] step(double left, double right) {
            double[] old = cells;
            cells = new double[old.length];
            for (int i = 0; i < old.length; i++) {
                double around = (i == 0 ? left : old[i - 1]) + (i == old.length - 1 ? right : old[i + 1]);
                cells[i] = old[i] + conductivity * (around - 2 * old[i]);
            }
            return new double[] {cells[0], cells[cells.length - 1]};
        }
    }

    /** Runs a stencil on residents and on threads side by side. */
    static final class Stencil {
        private static final int STRIPS = 4;

        private final List<Resident<Strip>> residents = new ArrayList<>();
        private final List<Strip> local = new ArrayList<>();
        private List<double[]> edges = new ArrayList<>();

        Stencil(GridExecutor pool) {
            conductivity = 0.25;
            for (int i = 0; i < STRIPS; i++) {
                int seed = i;
                residents.add(pool.resident(() -> new Cells(seed)));
                local.add(new Cells(seed));
                edges.add(new double[2]);
            }
        }

        void run(int steps) {
            for (int step = 0; step < steps; step++) {
                List<GridFuture<double[]>> remote = new ArrayList<>();
                List<CompletableFuture<double[]>> onThreads = new ArrayList<>();
                for (int i = 0; i < STRIPS; i++) {
                    double left = i == 0 ? 1 : edges.get(i - 1)[1];
                    double right = i == STRIPS - 1 ? 0 : edges.get(i + 1)[0];
                    Strip own = local.get(i);
                    remote.add(residents.get(i).update(strip -> strip.step(left, right)));
                    onThreads.add(CompletableFuture.supplyAsync(() -> own.step(left, right)));
                }
                edges = remote.stream().map(GridFuture::join).toList();
                if (!Arrays.deepEquals(
                        edges.toArray(),
                        onThreads.stream().map(CompletableFuture::join).toArray())) {
                    throw new AssertionError("the residents differ from the threads");
                }
            }
        }
    }

    /** Makes many updates with a heap that could not keep them all, and ends the resident's process twice on the way. */
    public static void main(String[] args) {
        try (Grid grid = Grid.connect(args[0]);
                GridExecutor pool = grid.executor("updates")) {
            Resident<long[]> total = pool.resident(() -> new long[50_000]);
            for (int i = 1; i <= UPDATES; i++) {
                long[] terms = new long[100];
                Arrays.fill(terms, Long.MAX_VALUE / i);
                terms[0] = i;
                GridFuture<Long> sum = total.update(cells -> cells[0] += terms[0]);
                if (i % 1_000 == 0 && sum.join() != i * (i + 1L) / 2) {
                    throw new AssertionError("wrong sum after " + i + " updates");
                } else if (i % 40_000 == 0) {
                    ProcessHandle.of(Long.parseLong(args[1]))
                            .orElseThrow()
                            .descendants()
                            .filter(each -> each.info().command().orElse("").endsWith("java"))
                            .forEach(ProcessHandle::destroyForcibly);
                }
            }
            Resident<long[]> unchanged = pool.resident(() -> new long[1]);
            for (int i = 1; i <= LARGE_READS; i++) {
                long[] terms = new long[2_000];
                Arrays.fill(terms, Long.MAX_VALUE / i);
                GridFuture<Long> first = unchanged.read(cells -> cells[0] + terms[0]);
                if (i % 100 == 0 && first.join() != terms[0]) {
                    throw new AssertionError("wrong result of read " + i);
                }
            }
            System.out.println("sum " + total.read(cells -> cells[0]).join() + " " + pool.explain());
        }
    }

    /** Has a library create a new folder, and returns 1. */
    static int createByLibrary(String prefix) {
        org.assertj.core.util.Files.newFolder(prefix + System.nanoTime());
        return 1;
    }
}
