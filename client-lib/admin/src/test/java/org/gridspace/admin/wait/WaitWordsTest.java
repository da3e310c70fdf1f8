package org.gridspace.admin.wait;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.junit.jupiter.api.Test;

/** Tests the wording of diagnoses for blocked requests in a small space. */
class WaitWordsTest {
    private final KnownSpace space = new KnownSpace();
    private final int order = define("customer:java.lang.String", "state:java.lang.String");

    private int define(String... fields) {
        return space.define(new EntryType(List.of(new EntryType.Level(
                "com.acme.Order",
                Arrays.stream(fields)
                        .map(field -> new EntryType.Field(field.split(":")[0], field.split(":")[1]))
                        .toList()))));
    }

    /** Encodes strings and integers as field values. */
    private static byte[][] values(Object... values) {
        return Arrays.stream(values)
                .map(value -> value == null
                        ? null
                        : FieldValueTextConverter.parse(value instanceof Integer ? "int" : "string", value.toString()))
                .toArray(byte[][]::new);
    }

    private void write(int type, Object... values) {
        space.write(type, values(values), 0);
    }

    private WaitDiagnosis take(int type, long transaction, Object... values) {
        var template = new EncodedTemplate(EntryType.ANY_VERSION + type, PackedFields.pack(values(values)));
        return explain(space.match(MatchKind.TAKE, template, transaction, KnownSpace.FOREVER));
    }

    private WaitDiagnosis explain(long wait) {
        InspectionTask inquiry = space.engine.inspect(new Question.Explain(wait), space);
        Answer answer = null;
        while (answer == null) {
            answer = inquiry.advance(1_000);
        }
        return new WaitExplainer(
                        (Answer.Explanation) answer,
                        "",
                        space.types,
                        client -> "billing",
                        space.now,
                        new CommandHints("shop", ""))
                .verdict();
    }

    @Test
    void twoFieldsThatNoEntryHasTogether_areComparedWithTheNearest() {
        write(order, "ADA", "paid");
        write(order, "BOB", "new");
        WaitDiagnosis verdict = take(order, 0, "ADA", "OPEN");
        assertThat(verdict.finding().level()).isEqualTo(Finding.OK);
        assertThat(verdict.finding().title())
                .isEqualTo("No Order matches. #1 comes closest: its state is “paid”, not “OPEN”.");
        assertThat(verdict.checks().stream().map(WaitDiagnosis.Check::result))
                .containsExactly("2", "1 of the 2", "none of the 2", "none", "none");
    }

    @Test
    void moreThanIsLookedAt_isSaid() {
        for (int i = 0; i < 30_000; i++) {
            write(order, "customer " + i, i % 3 == 0 ? "shipped" : "paid");
        }
        assertThat(take(order, 0, null, "shiped").finding().title())
                .matches("No Order has the state “shiped”\\. Of the 20,000 checked, [67],\\d+ have “shipped”\\.");
        assertThat(take(order, 0, "customer 1", "new").finding().title())
                .startsWith("No Order matches. #2 comes closest of the 20,000 checked");
        Finding unproven = take(order, 0, "customer 30000", null).finding();
        assertThat(unproven.level()).isEqualTo(Finding.UNCERTAIN);
        assertThat(unproven.title()).contains("typo is not ruled out", "20,000");
    }

    @Test
    void versionsOfAClass_areToldApartByTheirFields() {
        int other = define("customer:java.lang.Integer", "state:java.lang.String");
        for (int i = 0; i < 3; i++) {
            write(order, "ADA", "paid");
            write(other, 5, "paid");
        }
        WaitDiagnosis verdict = take(order, 0, "BOB", null);
        assertThat(verdict.finding().title()).isEqualTo("No Order with “customer” as String has the customer “BOB”.");
        assertThat(verdict.finding().more())
                .startsWith(
                        "Values among the 3 checked include “ADA” (3). Another version of the class Order has 3 more entries; "
                                + "it has “customer” as Integer.");
    }

    @Test
    void whatTheSameTransactionHasTaken_isNoOthersFault() {
        write(order, "ADA", "paid");
        long transaction = space.begin(KnownSpace.FOREVER / 2);
        space.match(MatchKind.TAKE, new EncodedTemplate(order, PackedFields.pack(values("ADA", null))), transaction, 0);
        assertThat(take(order, transaction, "ADA", null).finding().title())
                .isEqualTo(
                        "The only Order that matches has already been taken by the same transaction that is waiting for another one.");
        assertThat(take(order, 0, "ADA", null).finding().title())
                .isEqualTo("The only Order that matches is held by a transaction of billing.");
    }

    @Test
    void entryForAClientThatWasCutOff_isNamed() {
        var template = new EncodedTemplate(order, PackedFields.pack(values("ADA", null)));
        long wait = space.match(MatchKind.TAKE, template, 0, KnownSpace.FOREVER);
        space.detach();
        write(order, "ADA", "paid");
        assertThat(explain(wait).finding().title())
                .isEqualTo("#1 matches, but billing has disconnected and has not repeated its request.");
    }
}
