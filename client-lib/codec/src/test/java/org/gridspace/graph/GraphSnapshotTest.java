package org.gridspace.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.ref.SoftReference;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.gridspace.graph.GraphSnapshot.Change;
import org.gridspace.graph.GraphSnapshot.Scope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GraphSnapshotTest {
    private record Holder(Object value) {}

    private static final class Region {
        transient long baseAddr;
    }

    private static final class Device {
        transient long nativehandle;
    }

    private static final class Native {
        private transient long handle;

        long next() {
            return ++handle;
        }
    }

    private static final class Flow {
        long srcAddress;
        int packets;
    }

    /** Could write the memory that its own field points to. */
    private static final class Tensor implements Serializable {
        private static final long serialVersionUID = 1L;

        long pointer;

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.defaultWriteObject();
        }
    }

    /** Could write the memory that the objects in it point to. */
    private static final class Replaced implements Serializable {
        private static final long serialVersionUID = 1L;

        final List<Object> parts;

        Replaced(Object part) {
            parts = List.of(part);
        }

        private Object writeReplace() {
            return parts.toString();
        }
    }

    private static <T> Change after(T value, Consumer<T> use) {
        GraphSnapshot snapshot = GraphSnapshot.of(new Holder(value), Scope.ALL);
        assertThat(snapshot.change()).isEqualTo(Change.NONE);
        use.accept(value);
        return snapshot.change();
    }

    @ParameterizedTest
    @ValueSource(classes = {byte.class, short.class, int.class, long.class, float.class, double.class})
    void change_anyOneElementOfAnArray_isSeen(Class<?> element) {
        for (int length : new int[] {1, 7, 67, 20_001}) {
            for (int i = length - 1; i >= 0; i -= length < 100 ? 1 : 997) {
                int index = i;
                assertThat(after(Array.newInstance(element, length), array -> Array.setByte(array, index, (byte) 1)))
                        .as("element %d of %d", i, length)
                        .isEqualTo(Change.DATA);
            }
        }
    }

    @Test
    void change_elementsSwappedOrNegated_isSeen() {
        assertThat(after(new double[] {1, 0, 0, 0, 2, 0, 0, 0}, all -> {
                    all[0] = 2;
                    all[4] = 1;
                }))
                .isEqualTo(Change.DATA);
        assertThat(after(new double[] {1, 1, 1, 1, 1, 1, 1, 1}, all -> Arrays.fill(all, -1)))
                .isEqualTo(Change.DATA);
    }

    @Test
    @SuppressWarnings({"JavaUtilDate", "deprecation"})
    void change_objectsOfManyKindsModified_isSeen() {
        int[] captured = {0};
        IntSupplier lambda = () -> ++captured[0];

        assertThat(List.of(
                        after(new HashMap<>(Map.of(1, "Aa")), map -> map.put(1, "BB")),
                        after(new TreeMap<>(Map.of(1, new int[1])), map -> map.get(1)[0]++),
                        after(new WeakHashMap<>(Map.of("key", 1)), map -> map.put("key", 2)),
                        after(new SoftReference<>(captured), reference -> captured[0]++),
                        after(new StringBuilder("a"), text -> text.setCharAt(0, 'b')),
                        after(new BitSet(), bits -> bits.set(3)),
                        after(new LongAdder(), LongAdder::increment),
                        after(new Date(0), date -> date.setYear(3)),
                        after(ByteBuffer.allocateDirect(9), buffer -> buffer.put(8, (byte) 1)),
                        after(ByteBuffer.allocateDirect(16).asDoubleBuffer(), buffer -> buffer.put(1, 1)),
                        after(lambda, IntSupplier::getAsInt)))
                .containsOnly(Change.DATA);
    }

    @Test
    @SuppressWarnings({"JavaUtilDate", "deprecation"})
    void change_objectsOnlyRead_isNone() {
        List<Object> read = new ArrayList<>();

        assertThat(List.of(
                        after(
                                new HashMap<>(Map.of(1, 2)),
                                map -> read.addAll(List.of(map.keySet(), map.values(), map.entrySet()))),
                        after(
                                new TreeMap<>(Map.of(1, 2)),
                                map -> read.addAll(List.of(map.keySet(), map.descendingMap()))),
                        after(new ConcurrentHashMap<>(Map.of(1, 2)), map -> read.add(map.keySet())),
                        after(new HashMap<>(Map.of(1, 1000)), map -> map.put(1, 1000)),
                        after(new BigDecimal("1.5"), number -> read.add(number.toString())),
                        after(new Date(0), date -> read.add(date.getYear()))))
                .containsOnly(Change.NONE);
    }

    @Test
    void change_generatorUsed_isIncidental() {
        assertThat(after(new Random(1), Random::nextInt)).isEqualTo(Change.INCIDENTAL);
    }

    @Test
    void isComplete_objectWithANativeHandle_isFalse() {
        var object = new Native();

        assertThat(object.next()).isOne();
        assertThat(GraphSnapshot.of(List.of(object), Scope.ALL).isComplete()).isFalse();
    }

    @Test
    void isComplete_addressWithAnAbbreviatedOrJoinedName_isFalse() {
        assertThat(List.of(new Region(), new Device()))
                .noneMatch(value -> GraphSnapshot.of(value, Scope.ALL).isComplete());
    }

    @Test
    void isComplete_directBufferInsideALibraryObject_isFalse() {
        var libraries = new Scope() {
            @Override
            public boolean isLibrary(Class<?> type) {
                return true;
            }
        };

        assertThat(GraphSnapshot.of(new Holder(new ByteBuffer[] {ByteBuffer.allocateDirect(1)}), libraries)
                        .isComplete())
                .isFalse();
    }

    @Test
    void overlaps_onlyIfAMutableObjectIsInBoth() {
        int[] row = {1};
        GraphSnapshot one = GraphSnapshot.of(new HashSet<>(Set.of("a", row, new ArrayList<>())), Scope.ALL);

        assertThat(one.overlaps(GraphSnapshot.of(new HashSet<>(Set.of("a", new ArrayList<>())), Scope.ALL)))
                .isFalse();
        assertThat(one.overlaps(GraphSnapshot.of(List.of(row), Scope.ALL))).isTrue();
    }

    @Test
    void isComplete_numberThatIsOnlyNamedLikeAnAddress_isTrue() {
        List<Object> values = new ArrayList<>(List.of(new Flow(), new Replaced("text"), new Holder("text")));

        assertThat(GraphSnapshot.of(values, Scope.ALL).isComplete()).isTrue();
    }

    @Test
    void isComplete_addressThatSerializationCodeCanReach_isFalse() {
        var flow = new Flow();

        assertThat(List.of(new Tensor(), new Replaced(flow), List.of(flow, new Replaced(flow)), new Holder(flow)))
                .noneMatch(value -> GraphSnapshot.of(value, Scope.ALL).isComplete());
    }

    @Test
    void change_fieldsOfAnObjectWithAnAddress_areSeen() {
        assertThat(List.of(
                        after(new Flow(), flow -> flow.srcAddress++),
                        after(new Flow(), flow -> flow.packets++),
                        after(new Tensor(), tensor -> tensor.pointer++),
                        after(new Native(), Native::next)))
                .containsOnly(Change.DATA);
    }
}
