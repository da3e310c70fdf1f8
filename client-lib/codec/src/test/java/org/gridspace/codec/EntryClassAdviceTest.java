package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jini.core.entry.Entry;
import org.junit.jupiter.api.Test;

/** Tests the messages for classes that cannot serve as entries as they are. */
@SuppressWarnings({"serial", "unused"})
class EntryClassAdviceTest {
    public static class Bean {
        private String customer = "ada";
    }

    public static class BeanEntry extends Bean implements Entry {
        public final Integer amount = 5;
    }

    public static class WithCache implements Entry {
        public String customer;
        private String cached;
    }

    public static class Signal implements Entry {
        private transient String cached;
    }

    static class Base {
        Base(int number) {}
    }

    static class Derived extends Base implements Serializable {
        Derived(int number) {
            super(number);
        }
    }

    sealed interface Event {}

    record Paid() implements Event {}

    record Shipped() implements Event {}

    record Ids(List<String> ids) {}

    record Box<T>(T content) {}

    record Stock(Map<String, List<Long>> counts, Optional<Box<String>> label) {}

    private final EntryCodec codec = new EntryCodec();

    @Test
    void bean_isRefusedWithTheAdviceToUseARecord() {
        assertThatThrownBy(() -> codec.packObject(new Bean())).hasMessageContainingAll("Use a record", "public fields");
    }

    @Test
    void write_entryOfWhichNothingIsStored_isRefused() {
        var entry = new BeanEntry();
        ((Bean) entry).customer = "bob";

        assertThatThrownBy(() -> codec.packEntryToWrite(entry))
                .isInstanceOf(UnstorableValue.class)
                .hasMessageContainingAll("[customer]", "BeanEntry", "Use a record");
        assertThat(codec.pack(entry).fields()).as("as a template").isEmpty();
    }

    @Test
    void write_privateValueBesidePublicFields_isRefusedOnlyByTheTypedApi() {
        var entry = new WithCache();
        entry.cached = "x";

        assertThatThrownBy(() -> codec.packToWrite(entry)).hasMessageContainingAll("[cached]", "transient");
        assertThat(codec.packEntryToWrite(entry)).isEqualTo(codec.pack(entry));
    }

    @Test
    void write_entryThatLosesNoData_isAccepted() {
        var signal = new Signal();
        signal.cached = "x";

        assertThat(List.of(new WithCache(), signal, new Paid()))
                .allSatisfy(entry -> assertThat(codec.packToWrite(entry)).isEqualTo(codec.packObject(entry)));
    }

    @Test
    void write_valueThatJavaSerializationCannotCreate_isRefused() {
        assertThatThrownBy(() -> codec.packToWrite(Holder.of(new Derived(1))))
                .hasMessageContainingAll("field value", "Derived", "no-arg constructor");
    }

    @Test
    void write_elementsOfAnotherTypeThanDeclared_areRefused() {
        assertThatThrownBy(() -> codec.packToWrite(new Ids(cast(Collections.unmodifiableList(List.of(1))))))
                .hasMessageContainingAll("field ids", "java.lang.String", "java.lang.Integer");
        assertThatThrownBy(() -> codec.packToWrite(new Stock(cast(Map.of("pen", List.of(1))), Optional.empty())))
                .hasMessageContainingAll("field counts", "java.lang.Long");
        assertThatThrownBy(() -> codec.packToWrite(new Stock(Map.of(), cast(Optional.of(new Box<>(1))))))
                .hasMessageContaining("field label");
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T> T cast(Object value) {
        return (T) value;
    }

    @Test
    void sealedInterface_isRefusedWithWhatToDoInstead() {
        assertThatThrownBy(() -> codec.typeOf(Event.class))
                .hasMessageContainingAll("for each class (Paid, Shipped)", "component of type Event");
    }
}
