package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.server.access.RawSession.LONG;

import java.util.Collections;
import java.util.List;
import net.jini.core.entry.Entry;
import org.gridspace.access.AccessRules;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.job.CodeEntry;
import org.gridspace.job.LogEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.keys.Role;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.task.TaskProgress;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a member without the right {@code read-jobs} learns only the names and counts of other owners' jobs. */
class JobPrivacyTest extends JobScenario {

    private static final String SECRET = "secret-4711";

    private LogEntry log() {
        LogEntry log = LogEntry.template(job);
        log.text = SECRET;
        return log;
    }

    private static Reply list(RawSession member, EncodedTemplate template) throws Exception {
        return member.ask(n -> new Request.OpenContents(n, 0, List.of(template), LONG, 9, 9));
    }

    private static <A extends Answer> A look(RawSession member, Question question, Class<A> type) throws Exception {
        return type.cast(((Reply.Told) member.ask(n -> new Request.Ask(n, question))).answer());
    }

    @ParameterizedTest
    @EnumSource(names = {"WORKER", "USER"})
    void contentsOfAnotherOwnersJob_cannotBeReadListedOrWatched(Role role) throws Exception {
        RawSession member = open(role);
        for (Entry entry : List.of(
                QueuedTaskEntry.template(job, 1),
                CodeEntry.template(job, "hash", 0),
                TaskCheckpoint.template(job, 0),
                TaskProgress.template(job, 0),
                SharedEntry.template(job, "best"),
                OutputEntry.template(job, 0),
                log())) {
            ada.put(entry);
            EncodedTemplate template = member.template(entry);

            assertDenied(member.read(entry));
            assertDenied(list(member, template));
            for (EventKind kind : EventKind.values()) {
                assertDenied(member.ask(n -> new Request.Register(n, 0, kind, List.of(template), LONG)));
            }
            assertAccepted(ada.read(entry));
            assertAccepted(admin.read(entry));
        }
        assertDenied(member.read(new LogEntry()));
        assertThat(member.match(MatchKind.READ, 0, member.template(PackedEntry.ANY), 0))
                .isInstanceOf(Reply.NothingFound.class);
        assertThat(((Reply.ContentsPage) list(member, member.template(PackedEntry.ANY))).entries())
                .isEmpty();
    }

    @Test
    void nameAndCountsOfAnotherOwnersJob_canBeRead() throws Exception {
        RawSession user = open(Role.USER);
        for (Entry entry : List.of(spec(job), StatusEntry.template(job))) {
            ada.put(entry);

            assertAccepted(user.read(entry));
        }
    }

    @Test
    void inspection_hidesTheValuesAndMatchesNoConditionOnThem() throws Exception {
        RawSession user = open(Role.USER);
        long id = ada.put(log());
        int text = RawSession.pack(log()).type().fields().stream()
                .map(EntryType.Field::name)
                .toList()
                .indexOf("text");
        var guess = new Filter(
                LogEntry.class.getName(),
                List.of(new Filter.Test("text", Filter.Comparison.IS, new EntryCodec().encode(SECRET))));
        var search = new Question.Browse(guess, 0, false, 1);

        for (Question.OfValues question :
                List.of(new Question.Inspect(id), new Question.Browse(Filter.ALL, 0, false, 1))) {
            for (Question asked : List.of(question, new Question.AsOwner("ada", question))) {
                assertThat(look(user, asked, Answer.Page.class)
                                .rows()
                                .get(0)
                                .cells()
                                .get(text)
                                .isHidden())
                        .isTrue();
                assertThat(look(ada, asked, Answer.Page.class)
                                .rows()
                                .get(0)
                                .cells()
                                .get(text)
                                .isWhole())
                        .isTrue();
            }
            assertThat(look(admin, new Question.AsOwner("bob", question), Answer.Page.class)
                            .rows()
                            .get(0)
                            .cells()
                            .get(text)
                            .isHidden())
                    .isTrue();
        }
        assertThat(look(user, new Question.ReadField(id, text, 0), Answer.FieldChunk.class)
                        .bytes())
                .isEmpty();
        assertThat(look(user, search, Answer.Page.class).rows()).isEmpty();
        assertThat(look(ada, search, Answer.Page.class).rows()).hasSize(1);
        assertThat(look(user, new Question.Foresee(guess, false), Answer.Explanation.class)
                        .fits())
                .isZero();
        assertThat(look(ada, new Question.Foresee(guess, false), Answer.Explanation.class)
                        .fits())
                .isEqualTo(1);
    }

    @Test
    void waits_ofATrustedWorker_doNotRevealItsQueue() throws Exception {
        QueuedTaskEntry task = QueuedTaskEntry.template(job, 0);
        task.queue = SECRET;
        EncodedTemplate template = admin.template(task);
        admin.send(n -> new Request.Match(n, MatchKind.TAKE, 0, template, LONG, LONG));
        admin.read(spec(job));

        Answer.Wait wait = look(open(Role.WORKER), new Question.Waits(0), Answer.Waiting.class)
                .waits()
                .get(0);

        assertThat(wait.wanted().get(0).demands())
                .filteredOn(demand -> demand.field().equals("queue"))
                .singleElement()
                .matches(demand -> demand.value().isHidden());
    }

    @Test
    void removalOfOldLogs_returnsThemEmpty() throws Exception {
        NewEntry log = ada.newEntry(log(), LONG);
        assertAccepted(ada.ask(
                n -> new Request.WriteBatch(n, 0, Collections.nCopies(LogEntry.MAX_PER_SPACE + 1, log))));

        var removed = (Reply.FoundBatch) open(Role.USER).takeAll(new LogEntry());

        assertThat(removed.entries())
                .singleElement()
                .extracting(FoundEntry::fields)
                .isEqualTo(RawSession.pack(new LogEntry()).fields());
    }

    @Test
    void readJobs_granted_showsTheContents() throws Exception {
        ada.put(log());
        assertAccepted(admin.ask(n -> new AccessRequest(n, AccessRules.DEFAULT.text() + "auditor read-jobs *\n")));

        assertAccepted(open("auditor", Role.USER).read(new LogEntry()));
    }
}
