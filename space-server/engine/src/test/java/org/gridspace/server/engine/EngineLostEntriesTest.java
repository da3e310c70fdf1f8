package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the removal of entries whose large values are lost. The entries 1, 2 and 3 are on disk. */
class EngineLostEntriesTest extends EngineScenario {
    private static final String LARGE = "t".repeat(2_000);

    private List<EncodedTemplate> all;

    EngineLostEntriesTest() {
        engine.keepValuesIn(new MemoryValueStore(1 << 10, () -> true));
    }

    @BeforeEach
    void fill() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
        all = List.of(template(base, null, null));
        List.of("1", "2", "3").forEach(name -> write(base, name, LARGE));
    }

    private void lose(long id) {
        assertThat(EntryLookup.of(engine, Set.of(id)).heads().get(id).className())
                .isEqualTo("Base");
        apply(new ServiceCommand.RemoveLost(new long[] {id}));
        assertThat(EntryLookup.of(engine, Set.of(id)).isGone(id)).isTrue();
        SpaceInvariants.check(engine);
    }

    private List<Long> ids(Command request) {
        return SessionState.allEntriesOf(apply(request)).stream()
                .map(FoundEntry::entryId)
                .toList();
    }

    private Command takeAll() {
        return origin().asks(n -> new Request.TakeBatch(n, 0, all, 0, 10));
    }

    @Test
    void retry_ofATakeWhoseEntryIsLost_takesTheNextEntry() {
        Command take = match(MatchKind.TAKE, 0, 0, 0, base, null, null);
        assertThat(ids(take)).containsExactly(1L);

        lose(1);

        assertThat(ids(take)).containsExactly(2L);
    }

    @Test
    void retry_ofABatchWithALostEntry_getsTheOthers() {
        Command take = takeAll();
        apply(take);

        lose(2);

        assertThat(ids(take)).containsExactly(1L, 3L);
    }

    @Test
    void heldTakes_ofASessionThatExpires_comeBackWithoutTheLostEntry() {
        apply(takeAll());
        apply(new IdempotentCommand.DetachSession(session, 1));

        lose(2);

        now += 20_000;
        session = open(2, 10_000);
        assertThat(ids(takeAll())).containsExactly(1L, 3L);
    }

    @Test
    void claim_onALostEntry_endsWhileTheOthersOfItsBatchStay() {
        Command claim = origin().asks(n -> new ClaimRequest.Claim(n, all.get(0), 0, new RetryPolicy(1, 0, 0), 3, 0));
        apply(claim);

        lose(1);

        assertThat(engine.transactionCount()).isEqualTo(2);
        assertThat(ids(claim)).containsExactly(2L, 3L);
    }

    @Test
    void transaction_thatHasTakenALostEntry_returnsOnlyTheOthers() {
        long transaction = begin(1_000);
        apply(origin().asks(n -> new Request.TakeBatch(n, transaction, all, 0, 10)));

        lose(3);

        now += 2_000;
        assertThat(ids(takeAll())).containsExactly(1L, 2L);
    }

    @Test
    void events_withALostEntry_areNotSentAgain() {
        apply(origin().asks(n -> new Request.Register(n, 0, EventKind.AVAILABLE, all, FOREVER)));
        write(500, base, "4", LARGE);
        write(base, "5", LARGE);
        now += 1_000;
        apply(new ServiceCommand.Tick()); // only the event still has entry 4

        lose(4);

        events.clear();
        apply(new ServiceCommand.AttachSession(new SessionId(1, 1), 0));
        assertThat(events).singleElement().asString().contains("5,");
    }

    @Test
    void lookup_tellsCopiesInTheHeapFromEntriesThatAreStillToCome() {
        write(base, "4", "small");

        EntryLookup found = EntryLookup.of(engine, Set.of(4L, 5L));

        assertThat(found.heads()).isEmpty();
        assertThat(found.whole().get(4L)).isEqualTo(pack("4", "small"));
        assertThat(found.isGone(5)).isFalse();
    }
}
