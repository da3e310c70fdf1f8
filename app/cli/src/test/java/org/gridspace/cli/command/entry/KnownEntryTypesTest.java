package org.gridspace.cli.command.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.util.List;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.TypeCount;
import org.junit.jupiter.api.Test;

class KnownEntryTypesTest {
    private static final EntryType RECORD = new EntryType(List.of(new EntryType.Level(
            "shop.Order",
            List.of(new EntryType.Field("amount", "int"), new EntryType.Field("who", "java.lang.String")))));

    private final KnownEntryTypes known = new KnownEntryTypes(List.of(new TypeCount(RECORD, 1)));

    @Test
    void withFields_primitiveOfARecord_takesItsValues() throws Exception {
        assertThat(known.withFields("shop.Order", FieldArgument.parseAll(List.of("amount=int:3"))))
                .isEqualTo(RECORD);
        assertThatThrownBy(() -> known.withFields("shop.Order", FieldArgument.parseAll(List.of("amount=long:3"))))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("'amount'")
                .hasMessageContaining("int");
    }

    @Test
    void withFields_valueWithoutAType_takesTheDeclaredOne() {
        assertThat(known.withFields("shop.Order", FieldArgument.parseAll(List.of("who=Ada"))))
                .isEqualTo(RECORD);
    }

    @Test
    void template_nameOfAConstant_isEncodedAsTheConstant() {
        record Shift(DayOfWeek day) {}
        var codec = new EntryCodec();
        ConditionArguments monday = ConditionArguments.parse(List.of("day=MONDAY"));
        EntryType shift = codec.typeOf(Shift.class);

        assertThat(TypedConditions.of(shift, monday).template(false).entry())
                .isEqualTo(codec.packObject(new Shift(DayOfWeek.MONDAY)));
    }

    @Test
    void requireComplete_primitiveWithoutValue_isRefused() throws Exception {
        List<FieldArgument> who = FieldArgument.parseAll(List.of("who=string:Ada"));
        assertThatThrownBy(() -> KnownEntryTypes.requireComplete(RECORD, who))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("'amount'");
        List<FieldArgument> amount = FieldArgument.parseAll(List.of("amount=int:3"));
        assertThatCode(() -> KnownEntryTypes.requireComplete(RECORD, amount)).doesNotThrowAnyException();
    }
}
