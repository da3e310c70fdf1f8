package org.gridspace.worker.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.TestGrid;
import org.junit.jupiter.api.Test;

/** Tests large and broadcast values on a worker with the strict policy. */
class LargeValuesIT {
    private static final Map<Integer, Word> WORDS = new HashMap<>();

    private record Word(String text) {}

    /** Is small when it is serialized, but fills a fifth of the heap of the process that deserializes it. */
    private static final class Ballast implements Serializable {
        private static final long serialVersionUID = 1L;

        private transient byte[] load = {};

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            load = new byte[(int) (Runtime.getRuntime().maxMemory() / 5)];
        }
    }

    private record Square(int side) implements GridCallable<Integer> {
        @Override
        public Integer call() {
            return side * side;
        }
    }

    @Test
    void submit_underTheStrictPolicy_valuesArriveAndTheirCopiesAreReused() throws Exception {

        try (TestGrid testGrid = TestGrid.start()) {
            testGrid.startWorkers(1, SourceCheckout.file("policy/strict.policy"));
            try (Grid grid = testGrid.connect();
                    GridExecutor pool = grid.executor("values")) {
                assertCopyIsReusedUntilChanged(pool);
                assertStaticValueReachesSubtasks(pool);
                assertOldBroadcastValuesGiveWay(pool);
                Supplier<List<Word>> words = pool.broadcast(List.of(new Word("sent")));
                Supplier<Word> made =
                        pool.perProcess(() -> new Word(words.get().get(0).text() + " and made"));
                assertThat(pool.submit(() -> made.get().text()).get()).isEqualTo("sent and made");
                assertThat(pool.submit(new Square(2)).get()
                                + pool.submit(new Square(3)).get())
                        .isEqualTo(13);
            }
        }
    }

    private static void assertCopyIsReusedUntilChanged(GridExecutor pool) throws Exception {
        double[][] matrix = new double[600][1000];
        List<Integer> copies = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            int added = i == 3 ? 1 : 0;
            GridFuture<int[]> task =
                    pool.submit(() -> new int[] {System.identityHashCode(matrix), (int) (matrix[1][1] += added)});
            if (added == 0) {
                assertThat(task.get()[1]).isZero();
                copies.add(task.get()[0]);
            } else {
                assertThatThrownBy(task::get).hasMessageContaining("This task changes `matrix`");
            }
        }

        assertThat(copies.subList(0, 3)).containsOnly(copies.get(0));
    }

    private static void assertStaticValueReachesSubtasks(GridExecutor pool) throws Exception {
        for (int i = 0; i < 5000; i++) {
            WORDS.put(i, new Word("word " + i));
        }

        assertThat(pool.submit(() -> JobSpace.current()
                                .submit(() -> WORDS.get(7).text())
                                .get())
                        .get())
                .isEqualTo("word 7");
    }

    private static void assertOldBroadcastValuesGiveWay(GridExecutor pool) throws Exception {
        List<Supplier<Ballast>> rounds = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            rounds.add(pool.broadcast(new Ballast()));
        }
        rounds.add(rounds.get(0)); // has to be read again

        for (Supplier<Ballast> round : rounds) {
            assertThat(pool.submit(() -> round.get().load.length).get()).isPositive();
        }
    }
}
