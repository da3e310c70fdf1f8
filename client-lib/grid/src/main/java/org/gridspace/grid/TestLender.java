package org.gridspace.grid;

import java.util.function.UnaryOperator;
import org.gridspace.annotation.PublicApi;

/**
 * A simulated volunteer's machine with one slot, with which a test tries a job's quorum and checkpoints. Thread-safe.
 *
 * <pre>{@code
 * TestLender.join(grid, "ann");
 * TestLender.join(grid, "bob");
 * TestLender.join(grid, "eve").lie(Long.class, count -> count + 1);
 * }</pre>
 *
 * <p>Once a grid has a lender, only lenders run its tasks, and its jobs honor their quorum. Lenders end with their grid.
 */
@PublicApi
public interface TestLender {
    /**
     * Adds an honest lender to a grid of {@link Grid#inProcess} or of a {@code GridTest}.
     *
     * @param owner a name that no other lender of the grid has
     * @throws IllegalArgumentException if the grid is of another kind, or the name is taken
     * @throws IllegalStateException if this is the grid's first lender, and an executor is already open
     */
    static TestLender join(Grid grid, String owner) {
        return LocalGridProvider.find("TestLender").addLender(grid, owner);
    }

    /**
     * Makes the lender falsify the results of the given type from now on: those of tasks, and those of the elements of a
     * mapping. Replaces the previous lie, so {@code lie(Object.class, result -> result)} makes the lender honest again.
     */
    <T> void lie(Class<T> type, UnaryOperator<T> wrong);

    /** Interrupts the lender's task and returns it to the grid. The lender takes no tasks until it reappears. */
    void vanish();

    /** Lets the lender take tasks again. */
    void reappear();
}
