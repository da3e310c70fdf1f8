package org.gridspace.local.system.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.security.Security;
import java.util.List;
import java.util.UUID;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Tests that a stage finds the static initializers that it relies on, whatever an earlier stage has shipped. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class StageInitializersIT {
    private final Grid grid = Grid.local(2);

    @AfterAll
    void stop() {
        grid.close();
    }

    private static final class Circle implements DoubleSupplier, Serializable {
        private static final long serialVersionUID = 1L;
        static int digits = 2;
        static double factor = 3.14;

        @Override
        public double getAsDouble() {
            return factor;
        }
    }

    /** Holds a circle, which only reflection creates. */
    private static final class Drawing {
        @SuppressWarnings("UnusedVariable") // read by reflection
        private Circle circle;
    }

    private static byte[] serializedCircle() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(new Circle());
        }
        return bytes.toByteArray();
    }

    private static double areaOf(byte[] shape) throws IOException, ClassNotFoundException {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(shape))) {
            return ((DoubleSupplier) in.readObject()).getAsDouble();
        }
    }

    @Test
    void submit_laterStageDeserializesAnObject_seesItsStaticFields() throws IOException {
        byte[] shape = serializedCircle();
        try (GridExecutor pool = grid.executor("deserialized")) {
            assertThat(pool.submit(() -> Circle.digits).join()).isEqualTo(2);

            assertThat(pool.submit(() -> areaOf(shape)).join()).isEqualTo(3.14);
        }
    }

    /** Lets a library create an object, as a JSON parser would. */
    private static double valueOfFirstField(Class<?> type) {
        Field first = ReflectionSupport.findFields(type, field -> true, HierarchyTraversalMode.TOP_DOWN)
                .get(0);
        return ((DoubleSupplier) ReflectionSupport.newInstance(first.getType())).getAsDouble();
    }

    @Test
    void submit_laterStagePassesAClassToALibrary_seesTheStaticFieldsOfNestedObjects() {
        try (GridExecutor pool = grid.executor("library")) {
            assertThat(pool.submit(() -> Circle.digits).join()).isEqualTo(2);

            assertThat(pool.submit(() -> valueOfFirstField(Drawing.class)).join())
                    .isEqualTo(3.14);
        }
    }

    @Test
    void submit_stagesThatCannotShareAProcessAlternate_keepTheirProcesses() throws IOException {
        byte[] shape = serializedCircle();
        try (GridExecutor pool = grid.executor("alternating")) {
            Supplier<UUID> process = pool.perProcess(UUID::randomUUID);

            var tasks = IntStream.range(0, 60)
                    .mapToObj(n -> n % 2 == 0
                            ? pool.submit(() -> process.get() + " " + Circle.digits)
                            : pool.submit(() -> process.get() + " " + areaOf(shape)))
                    .toList();

            // Each slot may have a shared process, and one for each refused stage.
            assertThat(tasks.stream().map(task -> task.join()).distinct()).hasSizeBetween(2, 6);
        }
    }

    private static final class Driver {
        static double scale = 2;

        static {
            register();
        }

        private static void register() {
            Security.setProperty("stage.driver", "registered");
        }

        static String status() {
            return Security.getProperty("stage.driver");
        }
    }

    @Test
    void submit_laterStageNeedsASideEffectOfAnInitializer_getsIt() {
        try (GridExecutor pool = grid.executor("driver")) {
            assertThat(pool.submit(() -> Driver.scale).join()).isEqualTo(2);

            assertThat(pool.submit(() -> Driver.status()).join()).isEqualTo("registered");
        }
    }

    private static final class Legacy implements Serializable {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("UnusedVariable") // read by serialization
        private static final ObjectStreamField[] serialPersistentFields = {new ObjectStreamField("old", int.class)};

        static List<String> serialFields() {
            return List.of(ObjectStreamClass.lookup(Legacy.class).getFields()).stream()
                    .map(ObjectStreamField::getName)
                    .toList();
        }
    }

    @Test
    void submit_classDeclaresItsSerialFields_keepsThem() {
        try (GridExecutor pool = grid.executor("serial")) {
            assertThat(pool.submit(() -> Legacy.serialFields()).join()).containsExactly("old");
        }
    }
}
