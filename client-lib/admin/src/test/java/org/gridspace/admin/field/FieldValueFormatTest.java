package org.gridspace.admin.field;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import net.jini.core.entry.Entry;
import org.gridspace.codec.EntryCodec;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.FieldPreview;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldValueFormatTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "x", "<script>alert(1)</script>", "שלום", "👩‍🚀", "a\u0000b\u0001"})
    void text_whole_isAsItWas(String text) {
        byte[] value = FieldValueTextConverter.parse("string", text);
        FieldValueFormat.DisplayValue shown = FieldValueFormat.of(new FieldPreview(value.length, value));
        assertThat(shown.text()).isEqualTo(text);
        assertThat(shown.whole()).isTrue();
    }

    @Test
    void halfACharacter_isReplaced() {
        byte[] value = FieldValueTextConverter.parse("string", "a\ud800b👩\udc00");
        assertThat(FieldValueFormat.of(new FieldPreview(value.length, value)).text())
                .isEqualTo("a\ufffdb👩\ufffd");
    }

    @Test
    void text_cutAnywhere_isItsBeginning() {
        String text = "grüße an die Erde 🌍 und weiter";
        byte[] value = FieldValueTextConverter.parse("string", text);
        for (int length = 1; length < value.length - 1; length++) {
            FieldValueFormat.DisplayValue shown =
                    FieldValueFormat.of(new FieldPreview(value.length, Arrays.copyOf(value, length)));
            assertThat(text).startsWith(shown.text());
            assertThat(shown.text().length()).isGreaterThanOrEqualTo((length - 1) / 3 - 1);
            assertThat(shown.whole()).isFalse();
        }
    }

    /** A value with components. */
    record Address(String street, int number, List<Level> levels) implements Serializable {}

    /** An entry that contains an address. */
    public static class Parcel implements Entry {
        private static final long serialVersionUID = 1L;
        public Address to;

        /** Creates an empty template. */
        public Parcel() {}

        Parcel(Address to) {
            this.to = to;
        }
    }

    /** An enum value. */
    enum Level {
        GROUND
    }

    @Test
    void record_isItsFields() throws Exception {
        var address = new Address("Main St", 7, List.of(Level.GROUND));
        byte[] value =
                PackedFields.unpack(new EntryCodec().pack(new Parcel(address)).fields(), 1)[0];
        FieldValueFormat.DisplayValue shown = FieldValueFormat.withParts(new FieldPreview(value.length, value));
        assertThat(shown.readable()).isEqualTo("levels = [GROUND], number = 7, street = Main St");
        assertThat(shown.parts())
                .contains(
                        new FieldValueTreeNode("number", "7", List.of()),
                        new FieldValueTreeNode("levels", "[GROUND]", List.of()));
        assertThat(shown.text()).startsWith("{\"class\":");
    }

    @Test
    void bytesThatAreNoValue_areHex() {
        byte[] value = {(byte) 0xff, 1, 2};
        assertThat(FieldValueFormat.of(new FieldPreview(3, value)).text()).isEqualTo("ff0102");
    }
}
