package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.security.CodeSource;
import java.security.Permissions;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import org.gridspace.code.BlobStore;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskPacker;
import org.gridspace.task.GridCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Packs tasks as a master does and unpacks them with a separate class loader, as another process would. */
class ProgramStateRestorerTest {
    private final TaskPacker packer = new TaskPacker(true);
    private final Map<String, byte[]> resources = new HashMap<>();
    private @Nullable ProgramStateRestorer state;

    /** Static state, partly set by the program and partly by the initializer. */
    static final class Settings {
        static int cells = 10;
        static final List<String> NAMES = new ArrayList<>(List.of("first"));
        static final Thread MADE = new Thread("made by the initializer");
        static final ThreadLocal<String> LOCAL = ThreadLocal.withInitial(() -> "initial");
        static @Nullable List<String> later;
        static int initialized = initialize();

        private Settings() {}

        private static int initialize() {
            return System.identityHashCode(new Object()) | 1;
        }
    }

    enum Planet {
        EARTH;
        int visits;
    }

    private @Nullable Object run(GridCallable<?> task, int number) throws Exception {
        PackedTask packed = packer.pack(task, task.getClass(), resources, BlobStore.NONE);
        ProgramStateRestorer here = state;
        if (here == null) {
            URL classes = Settings.class.getProtectionDomain().getCodeSource().getLocation();
            var domain = new ProtectionDomain(new CodeSource(classes, (Certificate[]) null), new Permissions());
            JobJar code = JobJar.unpack(packed.code().sha256(), packed.code().bytes());
            URL[] program =
                    ClassPathResolver.of(Settings.class.getClassLoader()).toArray(URL[]::new);
            here = new ProgramStateRestorer(new JobClassLoader(
                    code, program, domain, new TaskApiClassLoader(new JobSpaceProvider(null)), null));
            state = here;
        }
        return ((Callable<?>) here.open(packed.bytes(), number).task()).call();
    }

    @Test
    void open_staticFields_haveTheProgramsValues_andNoInitializerHasRun() throws Exception {
        Settings.cells = 500;
        Settings.NAMES.add("second");
        int initialized = Settings.initialized;
        Object seen = run(() -> Settings.cells + " " + Settings.NAMES + " " + Settings.initialized, 0);
        assertThat(seen).isEqualTo("500 [first, second] " + initialized);
    }

    @Test
    void open_theSameKindAgain_seesWhatTheProgramHasChangedMeanwhile() throws Exception {
        for (int i = 0; i < 3; i++) {
            Settings.cells = i;
            assertThat(run(() -> Settings.cells, i)).isEqualTo(i);
        }
    }

    @Test
    void open_fieldThatCannotTravel_isMadeAnew() throws Exception {
        assertThat(run(() -> Settings.LOCAL.get(), 0)).isEqualTo("initial");
    }

    @Test
    void open_fieldThatIsNullInTheProgram_keepsWhatAnEarlierTaskHasMade() throws Exception {
        Settings.later = null;
        GridCallable<Integer> task = () -> {
            if (Settings.later == null) {
                Settings.later = new ArrayList<>();
            }
            Settings.later.add("x");
            return Settings.later.size();
        };
        assertThat(run(task, 0)).isEqualTo(1);
        assertThat(run(task, 1)).isEqualTo(2);
    }

    @Test
    void open_capturedObjectThatIsAlsoInAField_isOne() throws Exception {
        List<String> captured = Settings.NAMES;
        assertThat(run(() -> captured == Settings.NAMES, 0)).isEqualTo(true);
    }

    @Test
    void open_stateOfAnEnumsConstant_isThere() throws Exception {
        Planet.EARTH.visits = 7;
        assertThat(run(() -> Planet.EARTH.visits, 0)).isEqualTo(7);
    }

    @Test
    void open_capturedRandom_givesEachTaskNumbersOfItsOwn_andTheSameOnesAgain() throws Exception {
        List<Object> first = new ArrayList<>();
        List<Object> again = new ArrayList<>();
        for (List<Object> round : List.of(first, again)) {
            var random = new Random(5);
            for (int number = 0; number < 3; number++) {
                round.add(String.valueOf(run(() -> random.nextLong(), number)));
            }
        }
        assertThat(first).doesNotHaveDuplicates().isEqualTo(again);
    }

    @Test
    void changes_capturedListThatTheTaskAddsTo_isToldOnce_withItsNameAndLine() throws Exception {
        List<String> found = new ArrayList<>();
        GridCallable<Integer> task = () -> {
            found.add("x");
            return 1;
        };
        run(() -> 0, 0); // creates the state
        PackedTask packed = packer.pack(task, task.getClass(), resources, BlobStore.NONE);
        ProgramStateRestorer.OpenedTask opened = state.open(packed.bytes(), 0);
        ((Callable<?>) opened.task()).call();
        assertThat(opened.changes(1)).contains("`found` (ProgramStateRestorerTest.java:");
        assertThat(state.open(
                                packer.pack(task, task.getClass(), resources, BlobStore.NONE)
                                        .bytes(),
                                1)
                        .changes(1))
                .isNull();
    }

    @Test
    void open_taskThatChangesNothing_isNotComplainedOf() throws Exception {
        List<String> words = List.of("a");
        GridCallable<Integer> task = () -> words.size();
        run(() -> 0, 0);
        ProgramStateRestorer.OpenedTask opened = state.open(
                packer.pack(task, task.getClass(), resources, BlobStore.NONE).bytes(), 0);
        assertThat(((Callable<?>) opened.task()).call()).isEqualTo(1);
        assertThat(opened.changes(1)).isNull();
    }
}
