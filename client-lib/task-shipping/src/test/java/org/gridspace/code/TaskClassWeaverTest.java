package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.gridspace.code.fixture.SharingProgram;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.testkit.TransformingClassLoader;
import org.gridspace.weaving.LambdaWeaver;
import org.gridspace.weaving.WeavingLoader;
import org.junit.jupiter.api.Test;

/** Tests the weaving of tasks whose programs use shared objects. */
class TaskClassWeaverTest {
    private static PackedTask pack(Object task) {
        return new TaskPacker(true).pack(task, task.getClass(), Map.of(), BlobStore.NONE);
    }

    @Test
    void task_ofAProgramWithSharedObjects_isMarkedForWeaving() {
        PackedTask packed = pack(SharingProgram.counting(7));
        assertThat(packed.usesSharedObjects()).isTrue();
        assertThat(pack(SharingProgram.counting(8)).code()).isEqualTo(packed.code());
    }

    @Test
    void lambda_thatWeavingMadeSerializable_canBeReadFromASharedValue() throws Exception {
        var later = (Callable<?>) new TransformingClassLoader(SharingProgram.class, LambdaWeaver::weave)
                .load()
                .getMethod("later", int.class)
                .invoke(null, 5);
        ClassLoader loader = SharingProgram.class.getClassLoader();
        byte[] shared = new SharedValues(Set.of(), loader).write(later);
        Object there = ObjectGraph.read(shared, loader, ReadHooks.TRUSTING);
        assertThat(((Callable<?>) there).call()).isEqualTo(5);
    }

    @Test
    void task_withALockInASharedField_isRefusedWithWhatHelps() {
        assertThatThrownBy(() -> pack(SharingProgram.locking()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Locked.lock")
                .hasMessageContaining("synchronized");
    }

    @Test
    void master_loadedWoven_sharesItsObjectsAndSendsTheSameCode() throws Exception {
        String file = SharingProgram.class.getName().replace('.', '/') + ".class";
        String place = SharingProgram.class.getClassLoader().getResource(file).toExternalForm();
        var places = new URL[] {new URL(place.substring(0, place.length() - file.length()))};
        var libraries = new ClassLoader(SharingProgram.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith(SharingProgram.class.getName())) {
                    throw new ClassNotFoundException(name); // let the program's loader define it
                }
                return super.loadClass(name, resolve);
            }
        };
        try (var loader = new WeavingLoader(places, libraries)) {
            var task = (Callable<?>) loader.loadClass(SharingProgram.class.getName())
                    .getMethod("counting", int.class)
                    .invoke(null, 7);
            assertThat(task.call()).isEqualTo(2007);
            assertThat(pack(task).code())
                    .isEqualTo(pack(SharingProgram.counting(7)).code());
        }
    }
}
