package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.codec.EntryCodec;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.SortKey;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how queries are encoded and which queries are rejected. */
class QueryTest {
    record Order(String customer, boolean paid, int amount, Long number, BigDecimal price, Object note, double rate) {}

    /** An entry class whose field is inherited by a subclass. */
    public static class Base implements Entry {
        private static final long serialVersionUID = 1L;
        public String name;
    }

    /** An entry class with an inherited field. */
    public static final class Derived extends Base {
        private static final long serialVersionUID = 1L;
        public Integer count;
    }

    private static final Query<Order> ORDERS = Query.of(Order.class);

    private final EntryCodec codec = new EntryCodec();

    @Test
    void of_noCondition_matchesTheWholeClass() {
        assertThat(ORDERS.template().conditions()).isEmpty();
        assertThat(ORDERS.template().entry().type()).isEqualTo(codec.typeOf(Order.class));
        assertThat(ORDERS.template().entry().fields()).containsOnly(0);
        assertThat(ORDERS.type()).isEqualTo(Order.class);
    }

    @Test
    void is_value_becomesAFieldOfTheTemplate() {
        var template = new Derived();
        template.name = "a";
        template.count = 3;
        assertThat(Query.of(Derived.class)
                        .where("name")
                        .is("a")
                        .where("count")
                        .is(3)
                        .template()
                        .entry())
                .isEqualTo(codec.pack(template))
                .isEqualTo(Query.like(template).template().entry());
    }

    @ParameterizedTest
    @ValueSource(strings = {"paid", "note", "missing"})
    void orderBy_fieldWithoutAnOrder_isRefused(String field) {
        assertThatThrownBy(() -> ORDERS.orderBy(field))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("Order", field);
    }

    @Test
    void orderBy_inAnyRequest_requiresVersion6() {
        var plain = new EncodedTemplate(1, new byte[1]);
        var ordered = new EncodedTemplate(
                1, new byte[1], ORDERS.orderBy("amount").template().conditions());
        List<EncodedTemplate> both = List.of(plain, ordered);
        var match = new Request.Match(1, MatchKind.TAKE, 0, ordered, 0, 0);

        assertThat(List.<Request>of(
                        match,
                        new Request.Guarded(List.of(new Request.Guard("lock", 1)), match),
                        new Request.TakeBatch(1, 0, both, 0, 1),
                        new Request.OpenContents(1, 0, both, 1, 1, 1),
                        new Request.Register(1, 0, EventKind.VISIBLE, both, 1)))
                .allSatisfy(request -> assertThat(request.since()).isEqualTo(6));
        assertThat(new Request.Match(1, MatchKind.TAKE, 0, plain, 0, 0).since()).isEqualTo(1);
    }

    @Test
    void contentsOrder_subclassesAndVersions_sortsByTheSameField() {
        EntryType queried = codec.typeOf(Base.class);
        var other = new EntryType.Field("age", "java.lang.String");
        var wider = new EntryType(List.of(new EntryType.Level(
                queried.className(), List.of(other, queried.fields().get(0)))));
        var lacking = new EntryType(List.of(new EntryType.Level(queried.className(), List.of(other))));
        var last = new PackedEntry(lacking, PackedFields.pack(new byte[][] {codec.encode("a")}));
        var second = new PackedEntry(wider, PackedFields.pack(new byte[][] {codec.encode("a"), codec.encode("c")}));
        var derived = new Derived();
        derived.name = "b";
        PackedEntry first = codec.pack(derived);

        assertThat(ContentsOrder.of(List.of(Query.of(Base.class).orderBy("name").template()))
                        .apply(Stream.of(last, second, first)))
                .containsExactly(first, second, last);
    }

    @Test
    void comparison_becomesACondition() {
        List<Comparison> comparisons = List.of(
                        ORDERS.where("amount").lessThan(1),
                        ORDERS.where("amount").atMost(1),
                        ORDERS.where("amount").greaterThan(1),
                        ORDERS.where("amount").atLeast(1),
                        ORDERS.where("amount").isNot(1))
                .stream()
                .map(query -> query.template().conditions().get(0).comparison())
                .toList();
        assertThat(comparisons)
                .containsExactly(
                        Comparison.LESS,
                        Comparison.AT_MOST,
                        Comparison.GREATER,
                        Comparison.AT_LEAST,
                        Comparison.NOT_EQUAL);
        var condition =
                ORDERS.where("amount").atLeast(100).template().conditions().get(0);
        assertThat(condition.field()).isZero();
        assertThat(condition.value()).isEqualTo(codec.encode(100));
        assertThat(ORDERS.where("amount").between(1, 5).template().conditions()).hasSize(2);
    }

    @Test
    void number_ofAnotherType_becomesTheFieldsIfItFits() {
        assertThat(value(ORDERS.where("amount").atLeast(100L))).isEqualTo(codec.encode(100));
        assertThat(value(ORDERS.where("number").atLeast(100))).isEqualTo(codec.encode(100L));
        assertThat(value(ORDERS.where("price").atLeast(100)))
                .isEqualTo(value(ORDERS.where("price").atLeast(new BigDecimal(100))));
        assertThat(value(ORDERS.where("rate").atLeast(1))).isEqualTo(codec.encode(1.0));
        assertThat(value(ORDERS.where("rate").atLeast(0.5f))).isEqualTo(codec.encode(0.5));
        assertThat(value(ORDERS.where("note").isNot(1))).isEqualTo(codec.encode(1));
    }

    private static byte[] value(Query<?> query) {
        return query.template().conditions().get(0).value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"100", "100.00", "1E+2", "-2.50", "-2.5", "0", "0.000", "0E+3", "123.4567", "1E-999"})
    void bounds_ofDecimals_compareAsCompareToDoes(String written) {
        var limit = new BigDecimal(written);
        for (String other :
                List.of("100", "100.000", "1E2", "99.99", "100.01", "-2.5", "-2.500", "-2.6", "0", "0.0", "1E-999")) {
            var stored = new BigDecimal(other);
            int order = stored.compareTo(limit);
            byte[] bytes = codec.encode(stored);
            assertThat(isMet(ORDERS.where("price").lessThan(limit), bytes)).isEqualTo(order < 0);
            assertThat(isMet(ORDERS.where("price").atMost(limit), bytes)).isEqualTo(order <= 0);
            assertThat(isMet(ORDERS.where("price").greaterThan(limit), bytes)).isEqualTo(order > 0);
            assertThat(isMet(ORDERS.where("price").atLeast(limit), bytes)).isEqualTo(order >= 0);
            assertThat(isMet(ORDERS.where("price").between(limit, limit), bytes))
                    .isEqualTo(order == 0);
        }
        for (Query<Order> query : List.of(
                ORDERS.where("price").atMost(limit), ORDERS.where("price").atLeast(limit))) {
            assertThat(new BigDecimal(
                            FieldValueTextConverter.describe(value(query)).toString()))
                    .isEqualByComparingTo(limit);
        }
    }

    private static boolean isMet(Query<?> query, byte[] stored) {
        return query.template().conditions().stream()
                .allMatch(condition -> condition.comparison().isMet(stored, 0, stored.length, condition.value()));
    }

    @Test
    void startsWith_isTheRangeOfTextsThatDo() {
        var conditions = ORDERS.where("customer").startsWith("ad").template().conditions();
        assertThat(conditions).hasSize(2);
        byte[] least = conditions.get(0).value();
        byte[] beyond = conditions.get(1).value();
        for (String inside : List.of("ad", "ada", "ad\u0000", "ad\uffff", "adz")) {
            assertThat(java.util.Arrays.compareUnsigned(codec.encode(inside), least))
                    .isNotNegative();
            assertThat(java.util.Arrays.compareUnsigned(codec.encode(inside), beyond))
                    .isNegative();
        }
        for (String outside : List.of("a", "ac", "ae", "b", "")) {
            assertThat(java.util.Arrays.compareUnsigned(codec.encode(outside), least) >= 0
                            && java.util.Arrays.compareUnsigned(codec.encode(outside), beyond) < 0)
                    .as(outside)
                    .isFalse();
        }
    }

    @Test
    void nonsense_isRefusedAndNamesTheField() {
        refused(() -> ORDERS.where("colour").is("red"), "colour");
        refused(() -> ORDERS.where("amount").is("many"), "amount");
        refused(() -> ORDERS.where("amount").is(null), "amount");
        refused(() -> ORDERS.where("amount").atLeast(1L << 40), "out of range");
        refused(() -> ORDERS.where("amount").atLeast(1.5), "amount");
        refused(() -> ORDERS.where("paid").atLeast(true), "no order");
        refused(() -> ORDERS.where("note").atLeast(1), "no order");
        refused(() -> ORDERS.where("price").isNot(100), "scale");
        refused(() -> ORDERS.where("note").is(new java.util.ArrayDeque<>()), "equals");
        refused(() -> ORDERS.where("note").is(java.net.URI.create("file:/a")), "equals");
        refused(() -> ORDERS.where("note").is(List.of(1)), "number");
        refused(() -> ORDERS.where("amount").is(1).where("amount").is(2), "amount");
        refused(() -> ORDERS.where("amount").startsWith("1"), "amount");
        assertThatThrownBy(() -> Query.of(String.class)).isInstanceOf(IllegalArgumentException.class);
        assertThat(ORDERS.where("amount").is(1).where("amount").is(1).template().conditions())
                .isEmpty();
    }

    private static void refused(Supplier<Query<?>> making, String name) {
        assertThatThrownBy(making::get)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(name);
    }

    @Test
    void where_leavesTheQueryAlone() {
        ORDERS.where("customer").is("ada");
        assertThat(ORDERS.template()).isEqualTo(Query.of(Order.class).template());
        assertThat(ORDERS.where("customer").is("ada").toString()).doesNotContain("ada");
    }

    record Shift(DayOfWeek day) {}

    /** An index finds its first match at once only if the constants outside the range sort after all others. */
    @Test
    void between_ofAnEnum_sortsOnlyItsOwnConstantsFirst() {
        Query<Shift> midweek = Query.of(Shift.class).where("day").between(DayOfWeek.WEDNESDAY, DayOfWeek.THURSDAY);

        for (Query<Shift> query : List.of(midweek, midweek.orderBy("day"))) {
            SortKey key =
                    SortKey.of(DayOfWeek.class.getName(), 0, query.template().conditions());

            assertThat(key.constants().constants())
                    .containsExactly(Query.CODEC.encode(DayOfWeek.WEDNESDAY), Query.CODEC.encode(DayOfWeek.THURSDAY));
        }
    }
}
