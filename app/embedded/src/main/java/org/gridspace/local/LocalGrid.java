package org.gridspace.local;

import java.util.List;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalGridProvider;
import org.gridspace.grid.LocalOptions;
import org.gridspace.grid.TestLender;
import org.gridspace.grid.Workers;
import org.gridspace.local.inprocess.InProcessGrid;
import org.gridspace.local.inprocess.TestGrid;
import org.jspecify.annotations.Nullable;

/** Implements {@code Grid.local}, {@code Grid.launch} and {@code Grid.inProcess}, which find this class as a service provider. */
public final class LocalGrid implements LocalGridProvider {
    @Override
    public Grid start(int workers) {
        DefaultLogLevel.applyUnlessConfigured();
        return EmbeddedGrid.start(workers);
    }

    @Override
    public Grid start(LocalOptions options) {
        DefaultLogLevel.applyUnlessConfigured();
        return EmbeddedGrid.start(options);
    }

    @Override
    public Grid launch(List<Workers> workers) {
        DefaultLogLevel.applyUnlessConfigured();
        return EmbeddedGrid.launch(workers);
    }

    @Override
    public Grid inProcess() {
        DefaultLogLevel.applyUnlessConfigured();
        return InProcessGrid.start();
    }

    @Override
    public Grid startForTest(@Nullable Long faultSeed) {
        DefaultLogLevel.applyUnlessConfigured();
        return TestGrid.start(faultSeed);
    }

    @Override
    public TestLender addLender(Grid grid, String owner) {
        return switch (grid) {
            case InProcessGrid inProcess -> inProcess.addLender(owner);
            case TestGrid test -> test.addLender(owner);
            default ->
                throw new IllegalArgumentException("a TestLender needs the grid of Grid.inProcess() or of a @GridTest");
        };
    }
}
