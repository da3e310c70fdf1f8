package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Story;
import org.gridspace.keys.Role;
import org.gridspace.server.contract.Note;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests who may learn what from the history of entries. */
class HistoryRightsTest extends JobScenario {
    private static Reply ask(RawSession session, Filter.Test... tests) throws Exception {
        var filter = new Filter(Note.class.getName(), List.of(tests));
        return session.ask(n -> new Request.Ask(n, new Question.History(filter, 0, Long.MAX_VALUE, true)));
    }

    private static List<Story> stories(RawSession session, Filter.Test... tests) throws Exception {
        return ((Answer.History) ((Reply.Told) ask(session, tests)).answer()).stories();
    }

    private static Filter.Test text(Filter.Comparison comparison, String value) {
        return new Filter.Test("topic", comparison, FieldValueTextConverter.parse("string", value));
    }

    @Test
    void removedEntry_withoutAdminister_isNeitherShownNorMatched() throws Exception {
        ada.put(new Note("secret", 1));
        EncodedTemplate notes = ada.template(new Note());
        var claimed =
                (Reply.Attempted) ada.ask(n -> new ClaimRequest.Claim(n, notes, 0, new RetryPolicy(9, 0, 0), 1, 0));
        long claim = claimed.entries().get(0).transaction();
        assertAccepted(ada.ask(n -> new ClaimRequest.Release(n, claim, ClaimRequest.Release.Kind.FAILED, 0, "quote")));
        assertThat(stories(ada, text(Filter.Comparison.IS, "secret")))
                .asString()
                .contains("quote");
        assertAccepted(ada.take(new Note()));

        for (Filter.Comparison comparison : Filter.Comparison.values()) {
            assertThat(stories(ada, text(comparison, "secret"))).isEmpty();
            assertThat(stories(ada, text(comparison, "other"))).isEmpty();
        }
        assertThat(stories(ada)).singleElement().satisfies(story -> {
            assertThat(story.cells()).isEmpty();
            assertThat(story.events())
                    .hasSize(4)
                    .allMatch(event -> event.reason().isEmpty());
        });
        assertThat(stories(admin, text(Filter.Comparison.IS, "secret")))
                .singleElement()
                .satisfies(story -> {
                    assertThat(story.cells()).isNotEmpty();
                    assertThat(story.events().get(2).reason()).isEqualTo("quote");
                });
    }

    @Test
    void history_withoutRead_isDenied() throws Exception {
        ada.put(new Note("secret", 1));
        assertDenied(ask(open(Role.LENDER)));
        assertAccepted(admin.ask(
                n -> new AccessRequest(n, "role admin everything *\nbob write take render\neve administer render")));

        assertDenied(ask(open("bob", Role.USER)));
        assertDenied(ask(open("eve", Role.USER)));
    }

    @Test
    void history_forATask_isRefusedWhateverItsWorkerMayDo() throws Exception {
        for (Role role : List.of(Role.WORKER, Role.LENDER, Role.ADMIN)) {
            RawSession worker = open(role);
            RawSession task = scope(worker, role, submitAndLease(worker, task(job, role.ordinal())));

            assertRefused(ask(task), Refusal.OUT_OF_SCOPE);
        }
    }
}
