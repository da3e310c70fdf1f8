package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests, on any Java version, how objects with final fields are created on Java 26 and later. */
class FinalFieldInstantiatorTest {
    static class Base implements Serializable {
        private static final long serialVersionUID = 1L;
        final int count;
        final double part;
        transient List<String> cache = List.of("fresh");

        Base() {
            this(1, 0.5);
        }

        Base(int count, double part) {
            this.count = count;
            this.part = part;
        }
    }

    static final class Named extends Base {
        private static final long serialVersionUID = 1L;
        final String name;
        final List<Object> parts;
        char sign = 'x';

        Named() {
            name = "constructed";
            parts = null;
        }
    }

    private static Field[] fields() {
        Field[] fields = {
            field(Base.class, "count"),
            field(Base.class, "part"),
            field(Named.class, "name"),
            field(Named.class, "parts"),
            field(Named.class, "sign")
        };
        Arrays.stream(fields).forEach(member -> member.setAccessible(true));
        return fields;
    }

    private static Field field(Class<?> type, String name) {
        try {
            return type.getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            throw new AssertionError(e);
        }
    }

    private static Named made(Object... values) throws Exception {
        return (Named) FinalFieldInstantiator.of(Named.class, fields()).make(new Named(), values);
    }

    @Test
    void make_givenFields_areSet_andTheOthersAreTheConstructors() throws Exception {
        List<Object> parts = List.of(1, "two");

        Named made = made(7, 1.5, "seven", parts, 'y');

        assertThat(made.count).isEqualTo(7);
        assertThat(made.part).isEqualTo(1.5);
        assertThat(made.name).isEqualTo("seven");
        assertThat(made.parts).isSameAs(parts);
        assertThat(made.sign).isEqualTo('y');
        assertThat(made.cache).containsExactly("fresh");
    }

    @Test
    void make_null_isNull() throws Exception {
        assertThat(made(7, 1.5, null, List.of(), 'y').name).isNull();
    }

    @Test
    void make_valueOfAnotherType_isRefused() {
        assertThatThrownBy(() -> made(7, 1.5, List.of(), "text", 'y')).isInstanceOf(ClassCastException.class);
    }
}
