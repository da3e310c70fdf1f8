package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a process never writes back a value that it has only read, although its own bytes would differ. */
class UnchangedValueTest {
    private final EngineSpace space = new EngineSpace(UnchangedValueTest.class.getClassLoader());
    private final EngineSpace.Process writer = space.process();
    private final EngineSpace.Process reader = space.process();
    private final Cell written = new Cell();
    private final Cell read = reader.receive(writer.send(written));

    @AfterEach
    void end() {
        space.close();
    }

    static Stream<Object> values() {
        Map<String, Integer> oversized = new HashMap<>(1_024); // a copy has a smaller table
        oversized.put("one", 1);
        return Stream.of(new ArrayList<>(List.of("one")), oversized, new ArrayList<>(List.of(new Cell())));
    }

    private void publish(Object value) {
        written.value(value);
        writer.heap().release(List.of());
    }

    /** Reads the value as woven code does, which may then modify it in place. */
    private Object borrow() {
        reader.heap().acquire();
        Object value = read.value();
        SharedMemory.lent(read, 0);
        return value;
    }

    private Object inWriter() {
        writer.heap().acquire();
        return written.value();
    }

    @ParameterizedTest
    @MethodSource("values")
    void field_thatWasOnlyRead_doesNotOverwriteAnUpdate(Object value) {
        publish(value);
        borrow();
        publish("update");

        reader.heap().release(List.of());

        assertThat(inWriter()).isEqualTo("update");
    }

    @ParameterizedTest
    @MethodSource("values")
    void field_thatWasOnlyRead_receivesAnUpdate(Object value) {
        publish(value);
        borrow();
        publish(List.of("update"));

        assertThat(borrow()).isEqualTo(List.of("update"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void arrayElement_thatWasOnlyRead_doesNotOverwriteAnUpdate(Object value) {
        Object[] array = {value, null};
        publish(array);
        Object[] copy = (Object[]) borrow();
        array[0] = "update";
        writer.heap().release(List.of());

        copy[1] = "neighbor";
        reader.heap().release(List.of());

        assertThat((Object[]) inWriter()).containsExactly("update", "neighbor");
        assertThat((Object[]) borrow()).containsExactly("update", "neighbor");
    }

    @Test
    void arrayElement_thatThisProcessWrote_isNotWrittenAgain() {
        publish(new Object[] {new ArrayList<>(List.of("one"))});
        ((Object[]) borrow())[0] = "update";
        reader.heap().release(List.of());

        writer.heap().release(List.of());

        assertThat((Object[]) borrow()).containsExactly("update");
    }

    @Test
    void field_changedInPlace_isPublished() {
        publish(new ArrayList<>(List.of("one")));
        ((List<?>) borrow()).clear();

        reader.heap().release(List.of());

        assertThat(inWriter()).isEqualTo(List.of());
    }
}
