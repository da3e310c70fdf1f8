package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.code.BlobStore;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskPacker;
import org.gridspace.task.GridCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests thread-local variables, and singletons that are sent by name, in a simulated sandbox process. */
class AttachedStateApplierTest {
    private final TaskPacker packer = new TaskPacker(true);
    private final Map<String, byte[]> resources = Map.of();
    private final Map<String, SimulatedSandbox> sandboxes = new HashMap<>();

    static final class Locals {
        static final ThreadLocal<int[]> USES = ThreadLocal.withInitial(() -> new int[1]);
        static final ThreadLocal<String> PLAIN = new ThreadLocal<>();
        static final ThreadLocal<Object> INHERITED = new InheritableThreadLocal<>();
        static final ThreadLocal<String> DERIVED = new InheritableThreadLocal<>() {
            @Override
            protected String childValue(String parent) {
                return "child of " + parent;
            }
        };

        private Locals() {}
    }

    @SuppressWarnings("serial") // Never written with Java serialization.
    static final class Registry implements Serializable {
        static final Registry INSTANCE = new Registry();

        final List<String> names = new ArrayList<>();

        @Nullable
        String title = "initial";

        @Nullable
        List<String> cache;

        @Nullable
        Thread owner;

        private Object writeReplace() {
            return new RegistryName();
        }
    }

    static final class RegistryName implements Serializable {
        private static final long serialVersionUID = 1L;

        private Object readResolve() {
            return Registry.INSTANCE;
        }
    }

    /** An enumeration in the style of Java 1.4. */
    @SuppressWarnings("serial") // Never written with Java serialization.
    static final class Suit implements Serializable {
        private static final List<Suit> ALL = new ArrayList<>();
        static final Suit HEARTS = new Suit();
        static final Suit SPADES = new Suit();

        private final int ordinal = ALL.size();

        private Suit() {
            ALL.add(this);
        }

        private Object readResolve() {
            return ALL.get(ordinal);
        }
    }

    private @Nullable Object run(GridCallable<?> task) throws Exception {
        PackedTask packed = packer.pack(task, task.getClass(), resources, BlobStore.NONE);
        if (!sandboxes.containsKey(packed.code().sha256())) {
            sandboxes.put(
                    packed.code().sha256(),
                    SimulatedSandbox.of(packed, getClass().getClassLoader()));
        }
        return sandboxes.get(packed.code().sha256()).call(packed.bytes());
    }

    private List<@Nullable Object> runThreeTimes(GridCallable<?> task) throws Exception {
        List<@Nullable Object> results = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            results.add(run(task));
        }
        return results;
    }

    @Test
    void threadLocal_inAStaticField_keepsItsValueBetweenTasks() throws Exception {
        assertThat(runThreeTimes(() -> ++Locals.USES.get()[0])).containsExactly(1, 2, 3);
    }

    @Test
    void threadLocals_captured_keepSeparateValues() throws Exception {
        List<ThreadLocal<int[]>> locals =
                List.of(ThreadLocal.withInitial(() -> new int[1]), ThreadLocal.withInitial(() -> new int[] {10}));

        assertThat(runThreeTimes(
                        () -> ++locals.get(0).get()[0] + ++locals.get(1).get()[0]))
                .containsExactly(12, 14, 16);
    }

    @Test
    void threadLocals_setByTheSubmitter_areSeenOnlyIfInheritable() throws Exception {
        GridCallable<String> task =
                () -> Locals.PLAIN.get() + " " + Locals.INHERITED.get() + " " + Locals.DERIVED.get();
        assertThat(run(task)).isEqualTo("null null null");

        Locals.PLAIN.set("a");
        Locals.INHERITED.set("b");
        Locals.DERIVED.set("c");

        assertThat(run(task)).isEqualTo("null b child of c");
    }

    @Test
    void inheritedValue_thatCannotBeSent_isRefused() {
        Locals.INHERITED.set(new Thread());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(() -> Locals.INHERITED.get()))
                .withMessageContainingAll("InheritableThreadLocal", "java.lang.Thread");
    }

    @Test
    void singleton_sentByName_hasTheProgramsState() throws Exception {
        Registry captured = Registry.INSTANCE;
        GridCallable<String> task = () -> (captured == Registry.INSTANCE) + " " + captured.names + " " + captured.title;
        captured.owner = new Thread(); // The task does not use it.
        captured.names.add("a");
        captured.title = null;
        assertThat(run(task)).isEqualTo("true [a] null");

        captured.names.add("b");
        captured.title = "new";
        assertThat(run(task)).isEqualTo("true [a, b] new");
    }

    @Test
    void singleton_withAFieldThatStaysNull_keepsWhatATaskHasStored() throws Exception {
        assertThat(runThreeTimes(() -> {
                    Registry registry = Registry.INSTANCE;
                    registry.cache = registry.cache == null ? new ArrayList<>() : registry.cache;
                    registry.cache.add("x");
                    return registry.cache.size();
                }))
                .containsExactly(1, 2, 3);
    }

    @Test
    void singleton_withAUsedFieldThatCannotBeSent_isRefused() {
        Registry.INSTANCE.owner = new Thread();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(() -> Registry.INSTANCE.owner != null))
                .withMessageContainingAll("`owner`", "Registry", "java.lang.Thread");
    }

    @Test
    void constants_thatResolveThroughAList_keepTheirIdentity() throws Exception {
        Suit captured = Suit.SPADES;

        assertThat(runThreeTimes(() -> captured == Suit.SPADES && captured != Suit.HEARTS && captured.ordinal == 1))
                .containsOnly(true);
    }
}
