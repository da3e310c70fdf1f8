package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.Function;
import javax.tools.ToolProvider;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClients;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.task.sync.GridSemaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import stranger.Balls;

/** Tests that a program can look up by name a shared object that another program has created. */
class NamedSharedObjectsTest {
    @TempDir
    Path folder;

    private SpaceServer server;
    private RemoteSpace space;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("names", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        space = new RemoteSpace(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Runs a program as if in a separate process that exits afterwards. */
    private String inAProcess(Function<NamedSharedObjects, String> program) throws IOException {
        var heaps = new NamedHeapRegistry(Identity.ANONYMOUS, null);
        try {
            return program.apply(new NamedSharedObjects(space, heaps));
        } finally {
            heaps.forget();
            SpaceClients.shared(server.address()).close();
        }
    }

    private static String count(NamedSharedObjects names, long... first) {
        return names.handle("counts", long[].class, () -> first).read(Arrays::toString);
    }

    private static String play(NamedSharedObjects names, int size) {
        return Balls.play((type, list) -> names.handle("balls", cast(type), list), size);
    }

    @Test
    void handle_ofAJdkClassThatAnotherProgramHasMade_hasItsValue() throws IOException {
        inAProcess(names -> count(names, 3, 4));

        assertThat(inAProcess(names -> count(names, 5, 6))).isEqualTo("[3, 4]");
    }

    @Test
    void remove_aHandle_letsTheNextProgramCreateTheObject() throws IOException {
        inAProcess(names -> count(names, 3, 4));

        var heaps = new NamedHeapRegistry(Identity.ANONYMOUS, null);
        try {
            Object handle = new NamedSharedObjects(space, heaps).handle("counts", long[].class, () -> new long[0]);
            assertThatThrownBy(() -> heaps.remove(new long[0])).isInstanceOf(IllegalArgumentException.class);
            heaps.keep(handle);
            heaps.remove(handle);
        } finally {
            heaps.forget();
        }

        assertThat(inAProcess(names -> count(names, 5, 6))).isEqualTo("[5, 6]");
    }

    @Test
    void handle_ofAListWithTheProgramsObjects_hasThemInAnotherProcess() throws IOException {
        inAProcess(names -> play(names, 5));

        assertThat(inAProcess(names -> play(names, 6))).isEqualTo("[Ball[size=5]]");
    }

    @Test
    void handle_ofAClassThatAnotherProgramHasWithOtherFields_saysWhatToDo() throws Exception {
        Class<?> first = compiled("first", "int n;");
        Class<?> same = compiled("same", "static int all; int n; void more() {}");
        Class<?> later = compiled("later", "int n, more;");
        inAProcess(names -> scene(names, first));

        assertThat(inAProcess(names -> scene(names, same))).isEqualTo("Scene");
        assertThatThrownBy(() -> inAProcess(names -> scene(names, later)))
                .hasMessageContaining("the shared class Scene has different fields")
                .hasMessageContaining("same version");
    }

    @Test
    void remove_byNameAfterTheClassHasChanged_letsTheNewClassCreateTheObject() throws Exception {
        Class<?> first = compiled("first", "int n;");
        Class<?> later = compiled("later", "int n, more;");
        inAProcess(names -> scene(names, first));

        assertThat(inAProcess(names -> {
                    assertThatThrownBy(() -> scene(names, later)).hasMessageContaining("removeShared");
                    names.remove("scene");
                    names.remove("absent");
                    return scene(names, later);
                }))
                .isEqualTo("Scene");
    }

    /** The master of a job does this when its tasks use the object. */
    @Test
    void handle_ofAnObjectWithASemaphoreOfTheGrid_readsItBack() throws IOException {
        var heaps = new NamedHeapRegistry(Identity.ANONYMOUS, null);
        try {
            GridSemaphore licences = new NamedSynchronizers(space, heaps).semaphore("licences", 3);
            inAProcess(names -> licences(names, licences));

            assertThat(licences(new NamedSharedObjects(space, heaps), licences)).isEqualTo("3");
        } finally {
            heaps.forget();
        }
    }

    private static String licences(NamedSharedObjects names, GridSemaphore first) {
        return names.handle("holder", Object[].class, () -> new Object[] {first})
                .read(its -> String.valueOf(((GridSemaphore) its[0]).availablePermits()));
    }

    private static <T> String scene(NamedSharedObjects names, Class<T> type) {
        return names.handle("scene", type, () -> {
                    try {
                        return type.getConstructor().newInstance();
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .read(scene -> scene.getClass().getName());
    }

    private Class<?> compiled(String version, String members) throws Exception {
        Path place = Files.createDirectory(folder.resolve(version));
        Path file = Files.writeString(
                place.resolve("Scene.java"),
                "public class Scene extends org.gridspace.task.SharedObject { " + members + " }");
        String[] options = {"-proc:none", "-cp", System.getProperty("java.class.path"), file.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options))
                .isZero();
        return new URLClassLoader(new URL[] {place.toUri().toURL()}, getClass().getClassLoader()).loadClass("Scene");
    }

    @SuppressWarnings("unchecked") // a Class has no type arguments
    private static Class<ArrayList<?>> cast(Class<?> type) {
        return (Class<ArrayList<?>>) type;
    }
}
