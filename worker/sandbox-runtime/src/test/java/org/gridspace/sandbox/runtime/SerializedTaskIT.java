package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.gridspace.code.BlobStore;
import org.gridspace.code.TaskPacker;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.sandbox.runtime.fixture.Settings;
import org.gridspace.testkit.PreviousRelease;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.TaskEnvelope;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs tasks that the previous release has packed, and lets that release read the outcomes. */
class SerializedTaskIT {
    private static URLClassLoader release;
    private static URLClassLoader program;
    private static Class<?> settings;

    @BeforeAll
    static void loadProgram() throws Exception {
        release = PreviousRelease.classes();
        URL classes = Settings.class.getProtectionDomain().getCodeSource().getLocation();
        program = new URLClassLoader(new URL[] {classes}, release);
        System.setProperty("gridspace.test.here", "true");
        try {
            settings = Class.forName(Settings.class.getName(), true, program);
        } finally {
            System.clearProperty("gridspace.test.here");
        }
        settings.getMethod("set", int.class).invoke(null, 3);
    }

    @AfterAll
    static void close() throws Exception {
        program.close();
        release.close();
    }

    private static Object get(Object holder, String accessor) throws Exception {
        return holder.getClass().getMethod(accessor).invoke(holder);
    }

    private static Class<?> previous(Class<?> current) throws ClassNotFoundException {
        return release.loadClass(current.getName());
    }

    private static Object pack(Object task) throws Exception {
        Class<?> packer = previous(TaskPacker.class);
        Class<?> blobs = previous(BlobStore.class);
        return packer.getMethod("pack", Object.class, Class.class, Map.class, blobs)
                .invoke(
                        packer.getConstructor(boolean.class).newInstance(true),
                        task,
                        settings,
                        Map.of(),
                        blobs.getField("NONE").get(null));
    }

    private static SimulatedSandbox sandboxFor(Object packed) throws Exception {
        Object jar = get(packed, "code");
        return new SimulatedSandbox(
                (String) get(jar, "sha256"), (byte[]) get(jar, "bytes"), List.of(program.getURLs()));
    }

    private static Object elsewhere(Object task) throws Exception {
        Object packed = pack(task);
        byte[] bytes = (byte[]) get(packed, "bytes");
        assertThat(TaskEnvelope.isEnvelope(bytes)).isTrue();
        return read(sandboxFor(packed).run(bytes));
    }

    private static Object read(byte[] outcome) throws Exception {
        int header = previous(ResultHeader.class).getField("BYTES").getInt(null);
        byte[] graph = Arrays.copyOfRange(outcome, header, outcome.length);
        Class<?> hooks = previous(ReadHooks.class);
        return previous(ObjectGraph.class)
                .getMethod("read", byte[].class, ClassLoader.class, hooks)
                .invoke(null, graph, program, hooks.getField("TRUSTING").get(null));
    }

    @Test
    void task_withStaticFields_seesWhatItsProgramSees() throws Exception {
        var tasks = (Map<?, ?>) settings.getMethod("tasks").invoke(null);
        for (String name : List.of("primitives", "named", "limits", "tree", "operators")) {
            var task = (Callable<?>) tasks.get(name);
            assertThat(elsewhere(task)).as(name).isEqualTo(task.call());
        }
    }

    @Test
    void result_thatIsNotSerializable_isReadByThePreviousRelease() throws Exception {
        Object result = elsewhere(settings.getMethod("summarize").invoke(null));

        assertThat(settings.getMethod("describe", Object.class).invoke(null, result))
                .isEqualTo("all29");
    }

    @Test
    void exception_isReadByThePreviousRelease() throws Exception {
        SimulatedSandbox sandbox =
                sandboxFor(pack(settings.getMethod("summarize").invoke(null)));

        assertThat((Throwable) read(sandbox.serialize(new IllegalStateException("no stock"))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("no stock");
    }
}
