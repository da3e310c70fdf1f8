package org.gridspace.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.ReadHooks;
import org.junit.jupiter.api.Test;

/** Tests shared values that another version of their class has stored. The versions' names differ only in one digit. */
class ChangedSharedValueTest {
    record V1Payment(String name, long cents) {}

    record V2Payment(String name, long amount) {}

    record V3Payment(String name, @FormerName("cents") long amount) {}

    @RemovedFields("cents")
    record V4Payment(String name) {}

    record V5Payment(String name, long cents, String note) {}

    record V6Payment(String name, double cents) {}

    record V1Serial(String name, long cents) implements Serializable {}

    record V2Serial(String name, long amount) implements Serializable {}

    record V3Serial(String name, @FormerName("cents") long amount) implements Serializable {}

    @RemovedFields("cents")
    record V4Serial(String name) implements Serializable {}

    private static Object readAs(int version, Record stored) throws Exception {
        String name = stored.getClass().getSimpleName();
        byte[] bytes = new String(SharedValueFormat.write(new ArrayList<>(List.of(stored))), ISO_8859_1)
                .replace("$" + name.substring(0, 3), "$V" + version + name.charAt(2))
                .getBytes(ISO_8859_1);
        return ((List<?>) SharedValueFormat.read(
                        bytes, ChangedSharedValueTest.class.getClassLoader(), ReadHooks.TRUSTING))
                .getFirst();
    }

    @Test
    void read_undeclaredChange_isRefusedWithTheRemedy() {
        assertThatThrownBy(() -> readAs(2, new V1Payment("a", 990))).hasMessageContainingAll("[cents]", "@FormerName");
        assertThatThrownBy(() -> readAs(2, new V1Serial("a", 990)))
                .hasMessageContainingAll("[cents]", "@RemovedFields");
        assertThatThrownBy(() -> readAs(1, new V5Payment("a", 990, "gold"))).hasMessageContaining("[note]");
        assertThatThrownBy(() -> readAs(3, new V1Serial("a", 990))).hasMessageContaining("keep the name cents");
        assertThatThrownBy(() -> readAs(6, new V1Payment("a", 990)))
                .hasMessageContaining("cents was stored with another type");
    }

    @Test
    void read_declaredChangeOrNewField_keepsTheValues() throws Exception {
        assertThat(readAs(3, new V1Payment("a", 990))).isEqualTo(new V3Payment("a", 990));
        assertThat(readAs(4, new V1Payment("a", 990))).isEqualTo(new V4Payment("a"));
        assertThat(readAs(4, new V1Serial("a", 990))).isEqualTo(new V4Serial("a"));
        assertThat(readAs(5, new V1Payment("a", 990))).isEqualTo(new V5Payment("a", 990, null));
    }
}
