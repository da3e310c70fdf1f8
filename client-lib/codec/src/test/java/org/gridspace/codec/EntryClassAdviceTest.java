package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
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

    private final List<String> warnings = new ArrayList<>();
    private final EntryCodec codec = new EntryCodec(new CodecWarnings(warnings::add));

    @Test
    void bean_isRefusedWithTheAdviceToUseARecord() {
        assertThatThrownBy(() -> codec.packObject(new Bean())).hasMessageContainingAll("Use a record", "public fields");
    }

    @Test
    void entry_ofWhichNothingIsStored_warnsOnce() {
        codec.pack(new BeanEntry());
        codec.pack(new BeanEntry());

        assertThat(warnings).singleElement().asString().contains("[customer, amount]", "BeanEntry", "Use a record");
    }

    @Test
    void entry_withStoredFieldsOrWithoutData_doesNotWarn() {
        codec.pack(new WithCache());
        codec.pack(new Signal());
        codec.packObject(new Paid());

        assertThat(warnings).isEmpty();
    }

    @Test
    void value_thatJavaSerializationCannotCreate_warns() {
        codec.pack(Holder.of(new Derived(1)));

        assertThat(warnings).singleElement().asString().contains("field value", "Derived", "no-arg constructor");
    }

    @Test
    void sealedInterface_isRefusedWithWhatToDoInstead() {
        assertThatThrownBy(() -> codec.typeOf(Event.class))
                .hasMessageContainingAll("for each class (Paid, Shipped)", "component of type Event");
    }
}
