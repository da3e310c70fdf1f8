package org.gridspace.admin.wait;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Row;
import org.junit.jupiter.api.Test;

/** Tests that the first sentence of a diagnosis states the cause of the wait. */
class WaitExplainerTest {
    private static final long NOW = 1_000_000;
    private static final int ORDER = 1;
    private static final int OTHER = 2;
    private static final Map<Integer, EntryType> TYPES = Map.of(
            ORDER, type("com.acme.Order", "amount", "state"),
            OTHER, type("com.acme.Order", "amount", "priority"));

    private static EntryType type(String name, String... fields) {
        return new EntryType(List.of(new EntryType.Level(
                name,
                List.of(fields).stream()
                        .map(field -> new EntryType.Field(field, "java.lang.String"))
                        .toList())));
    }

    private static FieldPreview cell(String type, String text) {
        byte[] value = FieldValueTextConverter.parse(type, text);
        return new FieldPreview(value.length, value);
    }

    private static Answer.ValueCount value(FieldPreview cell, long count, boolean resembles) {
        return new Answer.ValueCount(cell, count, resembles);
    }

    /** Starts building the explanation for a take of an order with the given state. */
    private static Explained take(int type, FieldPreview state) {
        return new Explained(type, state);
    }

    /** Builder for an explanation. */
    private static final class Explained {
        private final int type;
        private final FieldPreview state;
        private List<Row> fitting = List.of();
        private Answer.Finding finding = new Answer.Finding(0, 0, List.of());
        private List<Answer.TypeFigures> classes = List.of();
        private long there = 100;
        private boolean isWhole = true;

        Explained(int type, FieldPreview state) {
            this.type = type;
            this.state = state;
        }

        Explained finding(long missedAlone, long otherKind, Answer.ValueCount... values) {
            finding = new Answer.Finding(missedAlone, otherKind, List.of(values));
            return this;
        }

        Explained heldBy(Row.Keeping keeping, long client) {
            var hold = new Row.Hold(keeping, 9, client, NOW + 46_000);
            fitting = List.of(new Row(7, type, List.of(cell("int", "1"), state), 0, Long.MAX_VALUE, hold));
            return this;
        }

        Explained others(int other, long entries) {
            there = 0;
            classes = List.of(new Answer.TypeFigures(other, entries, 0, 0, entries, 0, 0));
            return this;
        }

        private static List<Answer.ValueCount> kinds(Answer.Finding finding) {
            return finding.values().stream().limit(1).toList();
        }

        WaitDiagnosis verdict(String className) {
            var demand = new Answer.Demand("state", Filter.Comparison.IS, state);
            var wait = new Answer.Wait(
                    0, 0, true, false, 1, 0, 0, Long.MAX_VALUE, List.of(new Answer.Wanted(type, List.of(demand))));
            var proof = new Answer.Proof(
                    isWhole,
                    isWhole,
                    0,
                    List.of(new Answer.Occurrence(there - finding.missedAlone(), 0, kinds(finding))),
                    List.of(),
                    0,
                    0);
            var found = new Answer.Explanation(
                    wait, there, there, fitting, fitting.size(), List.of(finding), List.of(), 1, classes, 0, proof);
            return new WaitExplainer(found, className, TYPES, client -> "packer", NOW, new CommandHints("shop", ""))
                    .verdict();
        }
    }

    @Test
    void typingError_namesBothValues() {
        WaitDiagnosis verdict = take(ORDER, cell("string", "shiped"))
                .finding(100, 0, value(cell("string", "shipped"), 90_211, true))
                .verdict("");
        assertThat(verdict.finding().level()).isEqualTo(Finding.BAD);
        assertThat(verdict.finding().title()).isEqualTo("No Order has the state “shiped”. 90,211 have “shipped”.");
    }

    @Test
    void sample_withOrWithoutATypo_doesNotCallTheWaitNormal() {
        for (boolean resembles : List.of(true, false)) {
            Explained sample = take(ORDER, cell("string", "a-4711"))
                    .finding(100, 0, value(cell("string", "A-4711"), 1, resembles));
            sample.isWhole = false;

            assertThat(sample.verdict("").finding().level()).isEqualTo(Finding.UNCERTAIN);
        }
    }

    @Test
    void arguments_areQuotedForAShell() {
        WaitDiagnosis verdict = take(ORDER, cell("string", "it's $HOME")).verdict("");
        assertThat(verdict.arguments()).isEqualTo("com.acme.Order 'state=string:it'\\''s $HOME'");
    }

    @Test
    void heldEntry_namesTheHolder() {
        WaitDiagnosis verdict =
                take(ORDER, cell("string", "paid")).heldBy(Row.Keeping.TAKEN, 4).verdict("");
        assertThat(verdict.finding().level()).isEqualTo(Finding.WARN);
        assertThat(verdict.finding().title())
                .isEqualTo("The only Order that matches is held by a transaction of packer.");
        assertThat(verdict.finding().more()).contains("#7", "46 s");
    }

    @Test
    void valueOfAnotherType_namesBothKinds() {
        WaitDiagnosis verdict = take(ORDER, cell("string", "2027"))
                .finding(100, 100, value(cell("int", "2027"), 100, false))
                .verdict("");
        assertThat(verdict.finding().level()).isEqualTo(Finding.BAD);
        assertThat(verdict.finding().title()).contains("“2027”, a string", "it is a number, such as 2027");
    }

    @Test
    void classWithOtherFields_namesTheMissingOne() {
        WaitDiagnosis verdict =
                take(ORDER, cell("string", "paid")).others(OTHER, 812).verdict("com.acme.Order");
        assertThat(verdict.finding().title())
                .startsWith("The class Order has different fields in the space: it has no “state”");
        assertThat(verdict.finding().more()).contains("812 entries");
    }

    @Test
    void unknownClass_isSaid() {
        Explained nothing = take(0, cell("string", "x"));
        nothing.there = 0;
        assertThat(nothing.verdict("com.acme.Zebra").finding().title())
                .isEqualTo("The space does not know a class named Zebra.");
    }

    @Test
    void ordinaryWait_isNoAlarm() {
        WaitDiagnosis verdict = take(ORDER, cell("uuid", "00000000-0000-0001-0000-000000000002"))
                .finding(100, 0, value(cell("uuid", "00000000-0000-0001-0000-000000000003"), 1, false))
                .verdict("");
        assertThat(verdict.finding().level()).isEqualTo(Finding.OK);
    }

    @Test
    void textOfUsers_isCutAndNeverInterpreted() {
        String text = "<script>" + "x".repeat(200);
        WaitDiagnosis verdict = take(ORDER, cell("string", text)).verdict("");
        assertThat(verdict.finding().title()).contains("“<script>xxx").hasSizeLessThan(200);
    }
}
