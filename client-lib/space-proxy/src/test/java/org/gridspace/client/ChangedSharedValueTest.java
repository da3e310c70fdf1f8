package org.gridspace.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests shared values that another version of their class has stored. The versions' names differ only in one digit. */
@ParameterizedClass
@ValueSource(booleans = {true, false})
class ChangedSharedValueTest {
    record V1Payment(String name, long cents) {}

    record V2Payment(String name, long amount) {}

    record V3Payment(String name, @FormerName("cents") long amount) {}

    @RemovedFields("cents")
    record V4Payment(String name) {}

    record V5Payment(String name, long cents, String note) {}

    record V6Payment(String name, double cents) {}

    record V7Payment(Integer name, long cents) {}

    record V8Payment(String name, Long cents) {}

    record V9Payment(String name, int cents) {}

    record V1Serial(String name, long cents) implements Serializable {}

    record V2Serial(String name, long amount) implements Serializable {}

    record V3Serial(
            @FormerName("name") String payer,
            @FormerName("cents") long amount) implements Serializable {}

    @RemovedFields("cents")
    record V4Serial(String name) implements Serializable {}

    record V5Serial(CharSequence name, long cents, String note) implements Serializable {}

    record V6Serial(String name, double cents) implements Serializable {}

    record V7Serial(Integer name, long cents) implements Serializable {}

    static class Base {
        long cents = 990;
    }

    static final class V1Heir extends Base {}

    static final class V2Heir {}

    static class SerialBase implements Serializable {
        private static final long serialVersionUID = 1L;
        long cents = 990;
    }

    static final class V1Child extends SerialBase {
        private static final long serialVersionUID = 1L;
        String name = "a";
    }

    static final class V2Child implements Serializable {
        private static final long serialVersionUID = 1L;
        String name;
    }

    static final class V3Child extends SerialBase {
        private static final long serialVersionUID = 1L;

        @FormerName("name")
        String payer;
    }

    static final class V4Child extends SerialBase {
        private static final long serialVersionUID = 1L;
        transient String name;

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
        }
    }

    @SuppressWarnings("serial")
    static final class V5Child extends SerialBase {
        String name;
    }

    private final boolean isTrusted;

    private final ResultAllowList allowed = new ResultAllowList(
            new DeserializationHookPolicy(type -> type.getNestHost() == getClass(), ClassPatterns.NONE),
            Set.of(),
            getClass().getClassLoader());

    ChangedSharedValueTest(boolean isTrusted) {
        this.isTrusted = isTrusted;
    }

    private Object readAs(int version, Object stored) throws Exception {
        byte[] bytes = SharedValueFormat.write(new ArrayList<>(List.of(stored)));
        return ((List<?>) readAs(version, stored.getClass(), bytes)).getFirst();
    }

    private Object readAs(int version, Class<?> type, byte[] stored) throws Exception {
        String name = type.getSimpleName();
        byte[] bytes = new String(stored, ISO_8859_1)
                .replace("$" + name.substring(0, 3), "$V" + version + name.charAt(2))
                .getBytes(ISO_8859_1);
        return isTrusted
                ? SharedValueFormat.read(bytes, allowed.loader(), allowed)
                : SharedValueFormat.readUntrusted(bytes, allowed);
    }

    @Test
    void read_undeclaredChange_isRefusedWithTheRemedy() {
        assertThatThrownBy(() -> readAs(2, new V1Payment("a", 990))).hasMessageContainingAll("[cents]", "@FormerName");
        assertThatThrownBy(() -> readAs(2, new V1Serial("a", 990)))
                .hasMessageContainingAll("[cents]", "@RemovedFields");
        assertThatThrownBy(() -> readAs(1, new V5Payment("a", 990, "gold"))).hasMessageContaining("[note]");
        assertThatThrownBy(() -> readAs(4, new V1Child())).hasMessageContaining("[name]");
    }

    @Test
    void read_withoutTheStoredSuperclass_isRefused() {
        assertThatThrownBy(() -> readAs(2, new V1Heir())).hasMessageContainingAll("[cents]", "V2Heir");
        assertThatThrownBy(() -> readAs(2, new V1Child())).hasMessageContainingAll("[cents]", "V2Child");
    }

    @Test
    void read_declaredChangeOrNewField_keepsTheValues() throws Exception {
        assertThat(readAs(3, new V1Payment("a", 990))).isEqualTo(new V3Payment("a", 990));
        assertThat(readAs(3, new V1Serial("a", 990))).isEqualTo(new V3Serial("a", 990));
        assertThat(readAs(3, new V1Child())).extracting("payer", "cents").containsExactly("a", 990L);
        assertThat(readAs(4, new V1Payment("a", 990))).isEqualTo(new V4Payment("a"));
        assertThat(readAs(4, new V1Serial("a", 990))).isEqualTo(new V4Serial("a"));
        assertThat(readAs(5, new V1Payment("a", 990))).isEqualTo(new V5Payment("a", 990, null));
        assertThat(readAs(5, new V1Serial("a", 990))).isEqualTo(new V5Serial("a", 990, null));
    }

    @Test
    void read_typeThatHoldsEveryStoredNumber_keepsTheValue() throws Exception {
        assertThat(readAs(1, new V9Payment("a", 990))).isEqualTo(new V1Payment("a", 990));
        assertThat(readAs(6, new V9Payment("a", 990))).isEqualTo(new V6Payment("a", 990));
        assertThat(readAs(8, new V1Payment("a", 990))).isEqualTo(new V8Payment("a", 990L));
    }

    @Test
    void read_otherType_isRefusedWithClassFieldAndRemedy() {
        assertRetyped(6, new V1Payment("a", 990), "V6Payment", "cents");
        assertRetyped(9, new V1Payment("a", 990), "V9Payment", "cents");
        assertRetyped(7, new V1Payment("a", 990), "V7Payment", "name");
        assertRetyped(1, new V8Payment("a", null), "V1Payment", "cents");
        assertRetyped(6, new V1Serial("a", 990), "V6Serial", "cents");
        assertRetyped(7, new V1Serial("a", 990), "V7Serial", "name");
    }

    private void assertRetyped(int version, Object stored, String type, String field) {
        assertThatThrownBy(() -> readAs(version, stored))
                .hasMessageContainingAll(type, "field " + field, "keep its type");
    }

    @Test
    void read_otherSerialVersion_namesTheStoredOne() {
        long stored = ObjectStreamClass.lookup(V5Child.class).getSerialVersionUID();
        assertThatThrownBy(() -> readAs(1, new V5Child())).hasMessageContaining("serialVersionUID = " + stored + "L");
    }

    @Test
    void read_resultOfASubtask_followsTheSameRule() throws Exception {
        var result = new ByteArrayOutputStream();
        result.write(ResultHeader.blank());
        ObjectGraph.write(new V1Payment("a", 990), result, WriteHooks.PLAIN);

        assertThat(readAs(3, V1Payment.class, result.toByteArray())).isEqualTo(new V3Payment("a", 990));
        assertThatThrownBy(() -> readAs(2, V1Payment.class, result.toByteArray()))
                .hasMessageContaining("[cents]");
    }
}
