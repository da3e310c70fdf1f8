package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gridspace.code.BlobStore;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskPacker;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.Test;

/** Tests that one process runs the stages of a job if, and only if, their static fields stay right. */
class JobClassFilesTest {
    private final TaskPacker packer = new TaskPacker(true);
    private Map<String, byte[]> resources = Map.of();
    private SimulatedSandbox sandbox;

    static final class Settings {
        static final List<String> NAMES = new ArrayList<>(List.of("initial"));
        static final String OTHER = String.valueOf(7);
        static String cleared = "initial";

        private Settings() {}

        static int twice(int number) {
            return 2 * number;
        }
    }

    static final class Derived {
        static final int LENGTH = Settings.OTHER.length();

        private Derived() {}

        static int one() {
            return 1;
        }
    }

    /** Can be initialized only in the program. */
    static final class OfProgram {
        static final int VALUE =
                6 / ("job".equals(OfProgram.class.getClassLoader().getName()) ? 0 : 1);

        private OfProgram() {}

        static int one() {
            return 1;
        }
    }

    private PackedTask pack(GridCallable<?> task) {
        return packer.pack(task, task.getClass(), resources, BlobStore.NONE);
    }

    private Object run(GridCallable<?> task) throws Exception {
        PackedTask packed = pack(task);
        if (sandbox == null) {
            sandbox = SimulatedSandbox.of(packed, getClass().getClassLoader());
        }
        assertThat(sandbox.add(packed)).isTrue();
        return sandbox.call(packed.bytes());
    }

    @Test
    void add_laterStageIsTheFirstToShipFields_getsTheProgramsValues() throws Exception {
        assertThat(run(() -> Settings.twice(2))).isEqualTo(4);
        Settings.cleared = null;

        for (String name : List.of("first", "second")) {
            Settings.NAMES.set(0, name);
            assertThat(run(() -> Settings.NAMES + " " + Settings.cleared)).isEqualTo("[" + name + "] null");
            assertThat(run(() -> Settings.twice(3))).isEqualTo(6);
        }
    }

    @Test
    void add_classWasLoadedButNotInitialized_neverRunsItsInitializer() throws Exception {
        run(() -> OfProgram.class.getName());

        assertThat(run(() -> OfProgram.VALUE)).isEqualTo(6);
    }

    @Test
    void add_initializerFailedForAnEarlierStage_needsAnotherProcess() throws Exception {
        assertThatThrownBy(() -> run(() -> OfProgram.one())).isInstanceOf(ExceptionInInitializerError.class);

        assertThat(sandbox.add(pack(() -> OfProgram.VALUE))).isFalse();
    }

    @Test
    void add_stageMayReadUnshippedFieldsOfAStrippedClass_needsAnotherProcess() throws Exception {
        run(() -> Settings.NAMES.size());

        assertThat(sandbox.add(pack(() -> Derived.one()))).isFalse();
        assertThat(sandbox.add(
                        pack(() -> Settings.class.getDeclaredField("OTHER").get(null))))
                .isFalse();
        assertThat(run(() -> Settings.OTHER)).isEqualTo("7");
    }

    @Test
    void add_otherResources_needAnotherProcess() throws Exception {
        run(() -> 1);
        resources = Map.of("data.txt", new byte[1]);

        assertThat(sandbox.add(pack(() -> 2))).isFalse();
    }

    @Test
    void load_rewrittenClass_keepsItsCodeSource() throws Exception {
        GridCallable<String> task = () -> Settings.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();

        assertThat(run(task)).isEqualTo(task.call());
    }
}
