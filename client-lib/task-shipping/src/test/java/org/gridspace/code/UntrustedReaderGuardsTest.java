package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.library.Model;
import com.example.library.Resources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.RefusedClassException;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.allow.SerialStreamFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the guards that must hold for every form and route of untrusted data. */
@Timeout(60)
class UntrustedReaderGuardsTest {
    private final UntrustedChannel channel = new UntrustedChannel(
            Model.class,
            Resources.Finalized.class,
            Resources.Native.class,
            Resources.Resolved.class,
            Resources.Link.class);

    static final class OwnFinalized extends Resources.Finalized {
        private static final long serialVersionUID = 1L;
    }

    static final class OwnResolved extends Resources.Resolved {
        private static final long serialVersionUID = 1L;
    }

    private void assertSerialFormRefused(Object value, String reason) throws IOException {
        byte[] bytes = SharedValueFormat.write(value);
        assertThatThrownBy(() -> SharedValueFormat.readUntrusted(bytes, channel.allowed()))
                .isInstanceOf(RefusedClassException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void serialForm_withAFinalizerOrNativeMemory_isRefused() throws Exception {
        assertSerialFormRefused(new Resources.Finalized(), "finalizer");
        assertSerialFormRefused(new Resources.Native(), "Native");
    }

    /** A stream need not list the superclasses, so the class itself must be refused. */
    @Test
    void serialForm_ofAProgramClassThatInheritsAHookOrAFinalizer_isRefused() {
        for (Class<?> type : List.of(OwnFinalized.class, OwnResolved.class)) {
            assertThat(SerialStreamFilter.allows(channel.allowed(), type)).isFalse();
            assertThat(SerialStreamFilter.allows(
                            channel.accepting("com.example.**").allowed(), type))
                    .isTrue();
        }
    }

    @Test
    void serialForm_withALibraryKeyThatLoops_isRefused() throws Exception {
        var key = new Resources.Link();
        Set<Object> set = new HashSet<>(Set.of(key));
        assertThat((Set<?>) SharedValueFormat.readUntrusted(SharedValueFormat.write(set), channel.allowed()))
                .hasSize(1);
        key.next = key;

        assertSerialFormRefused(set, "cycle");
    }

    @Test
    void serialForm_withListsThatAreCompleteBeforeTheirArrays_isRefused() throws Exception {
        List<Object> inner = List.of();
        List<Object> arrays = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            Object[] array = {null, inner, inner};
            inner = Arrays.asList(array);
            array[0] = new Object[] {inner};
            arrays.add(array);
        }

        assertSerialFormRefused(arrays, "takes longer");
    }

    private static Object doubled(Object leaf, int times) {
        Object value = leaf;
        for (int i = 0; i < times; i++) {
            value = new ArrayList<>(List.of(value, value));
        }
        return value;
    }

    private void assertTooSlowAsKey(Object content) {
        List<Object> key = new ArrayList<>();
        Set<Object> set = new HashSet<>(Set.of(key));
        key.add(content);
        assertThatThrownBy(() -> channel.send(set))
                .isInstanceOf(RefusedClassException.class)
                .hasMessageContaining("takes longer");
    }

    @Test
    void key_withACycleThroughAnExpensivePart_isRefused() {
        Object[] array = {doubled("", 17), null};
        array[1] = Arrays.asList(array);
        Map.Entry<Object, Object> entry = new AbstractMap.SimpleEntry<>(doubled("", 17), null);
        entry.setValue(entry);

        assertTooSlowAsKey(array[1]);
        assertTooSlowAsKey(entry);
    }

    @Test
    void key_whoseComparisonDoublesAtEachLevel_isRefused() {
        Object map = "";
        for (int i = 0; i < 60; i++) {
            map = Collections.singletonMap(map, null);
        }
        assertTooSlowAsKey(map);
    }

    @Test
    void key_thatSharesALargeAndAlmostEmptyTable_isRefused() {
        Set<List<Integer>> sparse = new HashSet<>();
        IntStream.range(0, 20_000).forEach(i -> sparse.add(new ArrayList<>(List.of(i))));
        sparse.forEach(List::clear);

        assertTooSlowAsKey(doubled(sparse, 17));
    }

    @Test
    void objectThatArrivedWithoutItsHooks_doesNotRunThemWhenItIsWrittenAgain() throws Exception {
        for (Resources.Resolved sent : List.of(new Resources.Resolved(), new OwnResolved())) {
            Resources.Resolved read = channel.send(sent);
            read.calls.set(0);

            assertThatThrownBy(() -> channel.read(channel.relay(read))).isInstanceOf(RefusedClassException.class);
            assertThat(read.calls).hasValue(0);
        }
    }

    @Test
    void objectThatArrivedWithoutItsHooks_doesNotRunThemInTrustedReaders() throws Exception {
        var key = new TaskDataKey(new byte[] {1});
        Object value = List.of(channel.send(new Model(1, 2)));
        SharedValues writer = SharedValues.ofJob(channel.allowed(), key);
        for (int i = 0; i < 2; i++) {
            SharedValues reader = SharedValues.ofJob(new UntrustedChannel().allowed(), key);
            value = reader.read(writer.seal(writer.write(value)));
            writer = reader;

            Model model = (Model) ((List<?>) value).get(0);
            assertThat(model.hasRunHook).isFalse();
            assertThat(model.sum).isEqualTo(3);
        }
    }

    /** Has its own deserialization method, and inherits fields from a class that is not serializable. */
    static final class Buffer extends ByteArrayOutputStream implements Serializable {
        private static final long serialVersionUID = 1L;

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.defaultWriteObject();
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
        }
    }

    @Test
    void fieldsOfAJdkSuperclass_arrive() throws Exception {
        var buffer = new Buffer();
        buffer.write(7);

        assertThat(channel.send(buffer).toByteArray()).containsExactly(7);
    }
}
