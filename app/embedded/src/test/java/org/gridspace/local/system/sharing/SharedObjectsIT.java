package org.gridspace.local.system.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridHandle;
import org.gridspace.local.PackageWeavingLoader;
import org.gridspace.task.SharedObject;
import org.gridspace.task.heap.HeapFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a program's tasks share the same objects that its threads would share. */
class SharedObjectsIT {
    private static final String PROGRAMS = "org.gridspace.local.programs.";

    @SuppressWarnings("unchecked") // every test program implements this function type
    private static Function<ExecutorService, String> program(String name) throws ReflectiveOperationException {
        return (Function<ExecutorService, String>)
                new PackageWeavingLoader(PROGRAMS, SharedObjectsIT.class.getClassLoader())
                        .loadClass(PROGRAMS + name)
                        .getConstructor()
                        .newInstance();
    }

    private static String asThreads(String name) throws ReflectiveOperationException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            return program(name).apply(threads);
        } finally {
            threads.shutdownNow();
        }
    }

    private static String asTasks(String name, Supplier<Grid> grids) throws ReflectiveOperationException {
        try (Grid grid = grids.get();
                GridExecutor pool = grid.executor(name)) {
            return program(name).apply(pool);
        }
    }

    @Test
    void threadedProgram_asTasksOfThisProcess_hasTheSameResult() throws ReflectiveOperationException {
        assertThat(asTasks("Table", Grid::inProcess)).isEqualTo(asThreads("Table"));
    }

    @Test
    void threadedProgram_asTasksInSandboxes_hasTheSameResult() throws ReflectiveOperationException {
        assertThat(asTasks("Table", () -> Grid.local(2))).isEqualTo(asThreads("Table"));
    }

    @Test
    void list_changedAfterOtherReleasesInItsSection_isPublished() throws ReflectiveOperationException {
        assertThat(asTasks("HeldList", () -> Grid.local(1)))
                .isEqualTo(asThreads("HeldList"))
                .isEqualTo("[21, 20]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UnderALock",
                "InAMonitor",
                "OfALargeList",
                "FromAGetter",
                "InTheMaster",
                "AfterAssigning",
                "AcrossSeveralChanges"
            })
    void list_changedThroughAnOutdatedReference_fails(String way) {
        assertThatThrownBy(() -> asTasks("OutdatedReferences$" + way, () -> Grid.local(1)))
                .hasStackTraceContaining("ArrayList in the shared field")
                .hasStackTraceContaining("Box.items through an outdated reference");
    }

    @Test
    void list_readAgainAfterAnotherProcessHasChangedIt_hasBothChanges() throws ReflectiveOperationException {
        assertThat(asTasks("OutdatedReferences$ReadAgain", () -> Grid.local(1))).isEqualTo("[1, 2]");
    }

    @ParameterizedTest
    @CsvSource({"InAnOrdinaryMonitor, increment", "InAStaticMonitor, increment", "UntilAFlagIsSet, isStopped"})
    void monitorOrFlag_ofAnOrdinaryClass_isRefused(String way, String member) {
        assertThatThrownBy(() -> asTasks("LostUpdates$" + way, Grid::inProcess))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(way + "." + member, "SharedObject");
    }

    @ParameterizedTest
    @CsvSource({"InTheMonitorOfAMap, GridMap", "InTheMonitorOfACounter, GridAtomicLong"})
    void monitor_ofASynchronizer_isRefused(String way, String type) {
        assertThatThrownBy(() -> asTasks("LostUpdates$" + way, Grid::inProcess))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(way, "synchronizes on a " + type, "GridReadWriteLock");
    }

    @Test
    void monitor_ofATasksOwnMap_isAccepted() throws ReflectiveOperationException {
        assertThat(asTasks("LostUpdates$WithAnOwnMap", Grid::inProcess)).isEqualTo("counted 2");
    }

    @Test
    void volatileSetting_thatEndsNoLoop_isAccepted() throws ReflectiveOperationException {
        assertThat(asTasks("LostUpdates$WithASetting", Grid::inProcess)).isEqualTo("counted 3");
    }

    @Test
    void capturedLock_takenThroughAMethodReference_isRefused() {
        assertThatThrownBy(() -> asTasks("LostUpdates$UnderALockByReference", Grid::inProcess))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("ReentrantLock");
    }

    @Test
    void lambda_thatATaskStoresInASharedField_canBeCalledElsewhere() throws ReflectiveOperationException {
        assertThat(asTasks("SharedLambda", () -> Grid.local(1))).isEqualTo("12 42");
    }

    @Test
    void tasksThatLookAtFlags_moreThanThereAreSlots_areAllBegun() throws ReflectiveOperationException {
        assertThat(asTasks("Flags", () -> Grid.local(1))).isEqualTo(asThreads("Flags"));
    }

    @Test
    void objects_thatTasksWereGivenAndHaveReturned_goWhenTheProgramForgetsThem() throws ReflectiveOperationException {
        assertThat(asTasks("Parcels", () -> Grid.local(1))).isEqualTo("1 80 3240");
    }

    @Test
    void concurrentMap_inAFieldOfAGeneralType_isRefused() {
        assertThatThrownBy(() -> asTasks("LostUpdates$InAConcurrentMap", Grid::inProcess))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("Stats.hits", "ConcurrentHashMap", "GridMap");
    }

    @Test
    void capturedLock_thatGuardsASharedObject_isRefused() {
        assertThatThrownBy(() -> asTasks("LostUpdates$UnderACopiedLock", Grid::inProcess))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("ReentrantLock", "synchronized");
    }

    @Test
    void staticField_ofASharedClassThatATaskChanges_failsTheTask() {
        assertThatThrownBy(() -> asTasks("LostUpdates$InAStaticField", () -> Grid.local(1)))
                .hasMessageContainingAll("the static field `created`", "LostUpdates.java:");
    }

    /** A shared object whose class is not woven in this test. */
    static class Scene extends SharedObject {
        private final List<String> things = new ArrayList<>();
        private int frame;
    }

    @Test
    void handle_ofAClassThatIsntWoven_keepsWhatIsChanged() {
        try (Grid grid = Grid.inProcess()) {
            GridHandle<Scene> scene = grid.handle("scene", Scene.class, Scene::new);

            scene.update(its -> its.frame++);
            scene.update(its -> its.things.add("ball"));

            GridHandle<Scene> again = grid.handle("scene", Scene.class, Scene::new);
            assertThat(again.<String>read(its -> its.frame + " " + its.things)).isEqualTo("1 [ball]");
        }
    }

    @Test
    void handle_whoseFunctionThrows_keepsWhatWasChangedBefore() {
        try (Grid first = Grid.inProcess()) {
            GridHandle<Scene> scene = first.handle("broken", Scene.class, Scene::new);

            assertThatThrownBy(() -> scene.update(its -> {
                        its.frame = 5;
                        throw new IllegalStateException("after that");
                    }))
                    .hasMessage("after that");

            scene.update(its -> its.frame++);
            assertThat(scene.<Integer>read(its -> its.frame)).isEqualTo(6);
        }
    }

    @Test
    void handle_ofAnyClass_keepsWhatIsChanged() {
        try (Grid grid = Grid.inProcess()) {
            GridHandle<StringBuilder> text = grid.handle("text", StringBuilder.class, StringBuilder::new);

            text.update(its -> its.append("one "));
            text.update(its -> its.append("two"));

            assertThat(text.<String>read(StringBuilder::toString)).isEqualTo("one two");
        }
    }

    @Test
    void handle_twoWhoseFirstValuesNeedEachOther_isRefusedToOneThread() throws Exception {
        try (Grid grid = Grid.inProcess()) {
            var bothMake = new CyclicBarrier(2);
            CompletableFuture<Boolean> there =
                    CompletableFuture.supplyAsync(() -> isRefused(grid, "second", "first", bothMake));

            boolean isRefused = isRefused(grid, "first", "second", bothMake);

            assertThat(there.get(10, TimeUnit.SECONDS)).isNotEqualTo(isRefused);
            assertThat(grid.handle("first", List.class, List::of).<Integer>read(List::size))
                    .isLessThan(2);
        }
    }

    private static boolean isRefused(Grid grid, String name, String needed, CyclicBarrier bothMake) {
        try {
            grid.handle(name, List.class, () -> {
                try {
                    bothMake.await(10, TimeUnit.SECONDS);
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
                grid.handle(needed, List.class, List::of);
                return List.of("made");
            });
            return false;
        } catch (HeapFailure e) {
            assertThat(e).hasMessageContaining("would cause a deadlock").hasMessageContaining("share:first");
            return true;
        }
    }

    @Test
    void handle_whoseFirstValueNeedsItself_saysSo() {
        try (Grid grid = Grid.inProcess()) {
            assertThatThrownBy(() -> grid.handle(
                            "self",
                            List.class,
                            () -> grid.handle("self", List.class, List::of).<List<?>>read(its -> its)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("self");
        }
    }

    @Test
    void share_ofAClassThatIsntWoven_saysHowToStartTheProgram() {
        try (Grid grid = Grid.inProcess()) {
            assertThatThrownBy(() -> grid.share("scene", Scene.class, Scene::new))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("gridspace run")
                    .hasMessageContaining("-javaagent");
        }
    }
}
