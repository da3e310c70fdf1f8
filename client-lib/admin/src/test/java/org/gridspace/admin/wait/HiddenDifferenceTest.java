package org.gridspace.admin.wait;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.codec.EntryCodec;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.command.ServiceCommand;
import org.junit.jupiter.api.Test;

/** Tests the diagnosis of values that appear to satisfy a condition but do not. */
class HiddenDifferenceTest {
    private static final EntryCodec CODEC = new EntryCodec();

    private final KnownSpace space = new KnownSpace();
    private final int order = space.define(new EntryType(
            List.of(new EntryType.Level("Order", List.of(new EntryType.Field("day", "java.lang.Object"))))));

    /** Encodes a value as if FRIDAY had the given ordinal. */
    private static byte[] withFridayAt(int ordinal, Object value) {
        byte[] encoded = CODEC.encode(value);
        encoded[new String(encoded, StandardCharsets.ISO_8859_1).indexOf("FRIDAY") - 1] = (byte) ordinal;
        return encoded;
    }

    private void write(byte[] value) {
        space.write(order, new byte[][] {value}, 0);
    }

    private Answer.Explanation explain(Filter.Comparison comparison, byte[] value) {
        var filter = new Filter("Order", List.of(new Filter.Test("day", comparison, value)));
        InspectionTask inquiry = space.engine.inspect(new Question.Foresee(filter, true), space);
        Answer answer = null;
        while (answer == null) {
            answer = inquiry.advance(1_000);
        }
        return (Answer.Explanation) answer;
    }

    private String why(Filter.Comparison comparison, Object value) {
        return new WaitExplainer(
                        explain(comparison, CODEC.encode(value)),
                        "Order",
                        space.types,
                        client -> "",
                        space.now,
                        new CommandHints("shop", ""))
                .verdict()
                .finding()
                .title();
    }

    private void raiseLevel() {
        space.apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONSUMERS));
    }

    @Test
    void filter_nameAlone_findsEveryOrdinal() {
        raiseLevel();
        write(CODEC.encode(DayOfWeek.FRIDAY));
        write(withFridayAt(2, DayOfWeek.FRIDAY));
        write(CODEC.encode(DayOfWeek.MONDAY));
        byte[] friday = FieldValueTextConverter.constant(DayOfWeek.class.getName(), "FRIDAY");
        assertThat(explain(Filter.Comparison.IS, friday).fits()).isEqualTo(2);
        assertThat(explain(Filter.Comparison.IS_NOT, friday).fits()).isEqualTo(1);
    }

    @Test
    void why_movedConstantInASet_namesTheEnum() {
        raiseLevel();
        write(withFridayAt(2, Set.of(DayOfWeek.FRIDAY, DayOfWeek.MONDAY)));
        assertThat(why(Filter.Comparison.IS, Set.of(DayOfWeek.FRIDAY, DayOfWeek.MONDAY)))
                .contains("another order of the constants of java.time.DayOfWeek", "inside a collection");
    }

    @Test
    void why_movedConstantInAnOptional_namesTheOrder() {
        raiseLevel();
        write(withFridayAt(2, Optional.of(DayOfWeek.FRIDAY)));
        assertThat(why(Filter.Comparison.IS, Optional.of(DayOfWeek.FRIDAY))).contains("another order of the constants");
    }

    @Test
    void why_rangeOverAReorderedEnum_namesTheEnum() {
        raiseLevel();
        write(withFridayAt(2, DayOfWeek.FRIDAY));
        assertThat(why(Filter.Comparison.AT_LEAST, DayOfWeek.FRIDAY)).contains("java.time.DayOfWeek", "a range");
    }

    @Test
    void why_otherTypeOrForm_namesIt() {
        List.of(5L, 7, new ArrayList<>(List.of("a")), List.of(1, 2), new BigDecimal("1.50"))
                .forEach(value -> write(CODEC.encode(value)));
        assertThat(why(Filter.Comparison.IS, 5)).contains("the type long, and the template int");
        assertThat(why(Filter.Comparison.IS, List.of("a"))).contains("ArrayList, and the template List.of");
        assertThat(why(Filter.Comparison.IS, List.of(2, 1))).contains("another order");
        assertThat(why(Filter.Comparison.IS, new BigDecimal("1.5"))).contains("scale");
    }

    private int defineDayAs(String typeName) {
        return space.define(
                new EntryType(List.of(new EntryType.Level("Order", List.of(new EntryType.Field("day", typeName))))));
    }

    @Test
    void why_numberWhoseWidthDiffersBetweenVersions_comparesItByValue() {
        space.apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
        defineDayAs("long");
        space.write(defineDayAs("int"), new byte[][] {CODEC.encode(5)}, 0);
        assertThat(explain(Filter.Comparison.IS, CODEC.encode(5L)).fits()).isEqualTo(1);
        assertThat(explain(Filter.Comparison.LESS, CODEC.encode(1L << 40)).fits())
                .isEqualTo(1);
        assertThat(why(Filter.Comparison.IS, 7L)).contains("has the day 7").doesNotContain("int", "type");
    }

    @Test
    void why_valuesThatReallyDiffer_claimsNoHiddenCause() {
        raiseLevel();
        write(CODEC.encode(DayOfWeek.MONDAY));
        write(withFridayAt(2, List.of(DayOfWeek.FRIDAY)));
        assertThat(why(Filter.Comparison.IS, List.of(DayOfWeek.SUNDAY))).startsWith("No Order has the day [SUNDAY]");
        assertThat(why(Filter.Comparison.AT_LEAST, DayOfWeek.WEDNESDAY)).startsWith("No Order has a day of at least");
    }
}
