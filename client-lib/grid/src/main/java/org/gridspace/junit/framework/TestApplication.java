package org.gridspace.junit.framework;

import java.time.Clock;
import org.gridspace.grid.Grid;
import org.jspecify.annotations.Nullable;

/** An application that a framework has started for a test, and that is to use the grid of each run. */
@FunctionalInterface
public interface TestApplication {
    /** The application of the next run on this thread. The framework's callbacks, which enclose those of the run, set and remove it. */
    ThreadLocal<@Nullable TestApplication> NEXT = new ThreadLocal<>();

    /** Makes the application use a grid and its clock, and returns the action to run once that grid is closed. */
    Runnable attach(Grid grid, Clock clock);
}
