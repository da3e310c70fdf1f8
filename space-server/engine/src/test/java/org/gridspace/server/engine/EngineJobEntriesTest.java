package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests templates that exclude job entries. */
class EngineJobEntriesTest extends EngineScenario {
    private static final int APPLICATION_ONLY = EntryType.NO_JOB_ENTRIES;
    private static final EntryType.Level JOB_BOUND = level("org.gridspace.task.JobBound", "job");

    private int jobEntry;
    private int jobBound;
    private int checkpoint;
    private int tile;

    @BeforeEach
    void defineTypes() {
        jobEntry = define(new EntryType(List.of(level("org.gridspace.job.JobEntry", "job"))));
        jobBound = define(new EntryType(List.of(JOB_BOUND)));
        checkpoint = define(new EntryType(List.of(JOB_BOUND, level("org.gridspace.task.TaskCheckpoint", "task"))));
        tile = define(new EntryType(List.of(JOB_BOUND, level("com.acme.Tile", "x"))));
    }

    private void raiseLevel() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.JOB_PROTECTION));
    }

    @Test
    void take_belowItsLevel_isRefused() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.JOB_PROTECTION - 1));
        assertThat(take(APPLICATION_ONLY)).contains("UNKNOWN_TYPE");
    }

    @Test
    void take_byScanOrByIndex_skipsJobEntries() {
        raiseLevel();
        write(jobEntry, "j");
        write(checkpoint, "j", "state");
        write(tile, "j", "1");
        write(tile, "j", "2");
        assertThat(take(APPLICATION_ONLY)).isEqualTo("j,1");
        assertThat(take(APPLICATION_ONLY + jobBound, "j")).isEqualTo("j,2");
        assertThat(take(APPLICATION_ONLY)).isEqualTo("nothing");
        assertThat(take(jobBound, "j")).isEqualTo("j,state");
    }

    @Test
    void takeIfExists_doesNotWaitForAHeldJobEntry() {
        raiseLevel();
        write(jobEntry, "j");
        take(MatchKind.TAKE, begin(FOREVER), jobEntry, "j");
        assertThat(text(apply(match(MatchKind.TAKE_IF_EXISTS, 0, FOREVER, 0, APPLICATION_ONLY))))
                .isEqualTo("nothing");
    }

    @Test
    void blockedTake_skipsJobEntriesAlsoAfterARestore() throws Exception {
        raiseLevel();
        blocked(MatchKind.TAKE, 0, 0, APPLICATION_ONLY);
        SpaceEngine restored = SpaceEngine.restore(
                new ByteArrayInputStream(Images.of(engine)), 8, EngineLimits.DEFAULT, Polling.DEFAULT);
        List<String> taken = new ArrayList<>();
        for (NewEntry entry : List.of(entry(FOREVER, jobEntry, "j"), entry(FOREVER, tile, "j", "1"))) {
            Command write = origin().asks(n -> new Request.Write(n, 0, entry));
            apply(write);
            restored.apply(write, now, (request, outcome) -> taken.add(text(outcome)));
        }
        assertThat(completed).containsExactly("1:j,1");
        assertThat(taken).containsExactly("j,1");
    }
}
