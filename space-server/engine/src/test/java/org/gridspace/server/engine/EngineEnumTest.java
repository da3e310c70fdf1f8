package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that enum constants match by name from their feature level on, and only then. */
class EngineEnumTest extends EngineScenario {
    private static final String OLD_OPEN = constant("State", 0, "OPEN");
    private static final String OPEN = constant("State", 1, "OPEN");

    private static String constant(String className, int ordinal, String name) {
        return "\22\0" + className + "\0\0" + (char) ordinal + name + "\0";
    }

    @BeforeEach
    void startBelowTheLevel() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONSUMERS - 1));
    }

    private void raiseLevel() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONSUMERS));
    }

    private CommandOutcome notOpen(MatchKind kind, long timeout) {
        var condition = new Condition(0, Comparison.NOT_EQUAL, bytes(OPEN));
        var template = new EncodedTemplate(base, pack(null, null), List.of(condition));
        return apply(origin().asks(n -> new Request.Match(n, kind, 0, template, timeout, 0)));
    }

    @Test
    void take_withAnIndexBuiltBelowTheLevel_matchesByClassAndName() {
        write(base, constant("State", 1, "DONE"), "other name");
        write(base, constant("Stage", 1, "OPEN"), "other class");
        write(base, null, "null");
        write(base, OLD_OPEN, "old");
        assertThat(take(base, OPEN, null)).isEqualTo("nothing");
        raiseLevel();
        assertThat(take(base, OPEN, null)).endsWith(",old");
        assertThat(take(base, OPEN, null)).isEqualTo("nothing");
    }

    @Test
    void notEqual_sameNameWithAnotherOrdinal_matchesOnlyBelowTheLevel() {
        write(base, OLD_OPEN, "old");
        assertThat(text(notOpen(MatchKind.READ, 0))).endsWith(",old");
        raiseLevel();
        assertThat(text(notOpen(MatchKind.READ, 0))).isEqualTo("nothing");
    }

    @Test
    void raiseLevel_blockedRequests_servesTheReadsAndThenTheOldestTake() {
        write(base, OLD_OPEN, "old");
        blocked(MatchKind.TAKE, 0, 0, base, OPEN, null);
        blocked(MatchKind.TAKE, 0, 0, base, OPEN, null);
        blocked(MatchKind.READ, 0, 0, base, OPEN, null);
        raiseLevel();
        write(base, OLD_OPEN, "later");
        assertThat(completed)
                .containsExactly("4:" + OLD_OPEN + ",old", "2:" + OLD_OPEN + ",old", "3:" + OLD_OPEN + ",later");
    }

    @Test
    void raiseLevel_heldEntryNoLongerMatches_endsTheTakeIfExists() {
        write(base, OLD_OPEN, "old");
        take(MatchKind.TAKE, begin(FOREVER), base, null, "old");
        assertThat(notOpen(MatchKind.TAKE_IF_EXISTS, FOREVER)).isEqualTo(new CommandOutcome.Blocked());
        raiseLevel();
        assertThat(completed).containsExactly("4:nothing");
    }

    @Test
    void registration_madeBelowTheLevel_matchesByNameAfterIt() {
        var templates = List.of(template(base, OPEN, null));
        apply(origin().asks(n -> new Request.Register(n, 0, EventKind.WRITTEN, templates, FOREVER)));
        write(base, OLD_OPEN, "before");
        assertThat(events).isEmpty();
        raiseLevel();
        write(base, OLD_OPEN, "after");
        assertThat(events).hasSize(1);
    }

    @Test
    void restore_atTheLevel_matchesStoredEntriesAndBlockedTakesByName() throws Exception {
        write(base, OLD_OPEN, "stored");
        blocked(MatchKind.TAKE, 0, 0, base, OPEN, "later");
        raiseLevel();
        SpaceEngine restored = SpaceEngine.restore(
                new ByteArrayInputStream(Images.of(engine)), 8, EngineLimits.DEFAULT, Polling.DEFAULT);
        List<String> taken = new ArrayList<>();
        Command write = origin().asks(n -> new Request.Write(n, 0, entry(FOREVER, base, OLD_OPEN, "later")));
        restored.apply(write, now, (request, outcome) -> taken.add(text(outcome)));
        Command take = match(MatchKind.TAKE, 0, 0, 0, base, OPEN, null);
        taken.add(text(restored.apply(take, now, (request, outcome) -> {})));
        assertThat(taken).containsExactly(OLD_OPEN + ",later", OLD_OPEN + ",stored");
    }
}
