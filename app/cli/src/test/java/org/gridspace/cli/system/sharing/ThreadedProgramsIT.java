package org.gridspace.cli.system.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.gridspace.cli.system.HandmadeGrid;
import org.gridspace.cli.system.sharing.programs.Heat;
import org.gridspace.grid.Grid;
import org.gridspace.testkit.SmallClassPath;
import org.gridspace.weaving.WeavingLoader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that programs that were written for threads give the same results on {@code Grid.local} and on separate
 * services. A program is a static method that gets an executor, and a grid or null.
 */
@ExtendWith(SmallClassPath.class)
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ThreadedProgramsIT {
    private static final String PROGRAMS = Heat.class.getPackageName() + ".";
    private static final ClassLoader ON_THREADS = new ProgramLoader();
    private static final ClassLoader ON_GRIDS = new ProgramLoader();

    private static HandmadeGrid services;
    private static Grid[] grids;

    /** Loads the programs as {@code gridspace run} does. */
    private static final class ProgramLoader extends WeavingLoader {
        ProgramLoader() {
            super(
                    new URL[] {Heat.class.getProtectionDomain().getCodeSource().getLocation()},
                    Heat.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PROGRAMS)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        services = new HandmadeGrid(folder, 2);
        grids = new Grid[] {Grid.local(2), Grid.connect(services.uri())};
    }

    @AfterAll
    static void stop() {
        try (HandmadeGrid started = services) {
            for (Grid grid : grids) {
                grid.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Heat.withNamedBarrier",
                "Heat.withUnnamedBarrier",
                "Heat.withHandWrittenBarrier",
                "Heat.withQueues",
                "Salesman.withVolatileBound",
                "Salesman.withAtomicBound",
                "KMeans.withCapturedParts",
                "KMeans.withBroadcastParts",
                "Idioms.streamInTask",
                "Idioms.streamAsMapping",
                "Idioms.chainOfFutures",
                "Idioms.allOfFutures",
                "Idioms.namedQueue",
                "Idioms.waitAndNotify",
                "Idioms.stopFlag"
            })
    void portedProgram_onAGrid_hasTheResultOfThreads(String program) throws ReflectiveOperationException {
        Object expected = run(program, null);

        for (Grid grid : grids) {
            assertThat(run(program, grid)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Salesman.unported",
                "UnportedIdioms.array",
                "UnportedIdioms.counter",
                "UnportedIdioms.latch",
                "UnportedIdioms.queue",
                "UnportedIdioms.barrier",
                "UnportedIdioms.stopFlag",
                "UnportedIdioms.futureAsInput",
                "UnportedIdioms.incompleteFutureAsInput"
            })
    void unportedProgram_onAGrid_hasTheResultOfThreadsOrFails(String program) throws ReflectiveOperationException {
        Object expected = run(program, null);

        for (Grid grid : grids) {
            try {
                assertThat(run(program, grid)).isEqualTo(expected);
            } catch (InvocationTargetException e) {
                assertThat(e.getCause())
                        .isInstanceOfAny(
                                ExecutionException.class,
                                RejectedExecutionException.class,
                                IllegalArgumentException.class);
            }
        }
    }

    /** Runs a program on a grid, or on threads if the grid is null. */
    private static Object run(String program, Grid grid) throws ReflectiveOperationException {
        String[] name = program.split("\\.");
        ExecutorService pool = grid == null ? Executors.newCachedThreadPool() : grid.executor(program);
        try {
            return (grid == null ? ON_THREADS : ON_GRIDS)
                    .loadClass(PROGRAMS + name[0])
                    .getMethod(name[1], ExecutorService.class, Grid.class)
                    .invoke(null, pool, grid);
        } finally {
            pool.shutdownNow();
        }
    }
}
