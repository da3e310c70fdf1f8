package org.gridspace.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.ObjectInputFilter;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.gridspace.child.fixture.Settings;
import org.gridspace.child.legacy.LegacyTaskSerializer;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs tasks that the previous release has packed with Java serialization, and lets that release read the outcomes. */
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

    private static Object elsewhere(Object task) throws Exception {
        Class<?> collector = release.loadClass("org.gridspace.former.CodeCollector");
        Object packed = collector
                .getMethod("pack", Object.class, Map.class)
                .invoke(collector.getConstructor().newInstance(), task, Map.of());
        Object jar = get(packed, "code");
        byte[] bytes = (byte[]) get(packed, "bytes");
        assertThat(LegacyTaskSerializer.isFormatOf(bytes)).isTrue();
        return read(
                new SimulatedSandbox((String) get(jar, "sha256"), (byte[]) get(jar, "bytes"), List.of()).run(bytes));
    }

    private static Object read(byte[] outcome) throws Exception {
        ObjectInputFilter any = info -> ObjectInputFilter.Status.ALLOWED;
        return release.loadClass("org.gridspace.code.TaskSerializer")
                .getMethod("deserialize", byte[].class, ClassLoader.class, ObjectInputFilter.class)
                .invoke(null, outcome, program, any);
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
        var bytes = new ByteArrayOutputStream();
        LegacyTaskSerializer.writeOutcome(new IllegalStateException("no stock"), bytes);

        assertThat((Throwable) read(bytes.toByteArray()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("no stock");
    }
}
