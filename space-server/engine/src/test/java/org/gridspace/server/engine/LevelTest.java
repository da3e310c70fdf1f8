package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.junit.jupiter.api.Test;

class LevelTest {
    private final SpaceEngine engine = new SpaceEngine(1);

    private CommandOutcome raise(int level) {
        return engine.apply(new ServiceCommand.RaiseLevel(level), 1_000, (request, outcome) -> {});
    }

    @Test
    void emptySpace_isAtTheFirstLevel() {
        assertThat(engine.level()).isEqualTo(1);
    }

    @Test
    void raise_lifts_andNothingLowersAgain() throws Exception {
        assertThat(raise(FeatureLevel.NEWEST)).isEqualTo(new CommandOutcome.Done());
        raise(2);
        assertThat(engine.level()).isEqualTo(FeatureLevel.NEWEST);
        assertThat(Images.restore(Images.of(engine), new FieldHash(2), EngineLimits.DEFAULT)
                        .level())
                .isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void level_thatThisReleaseDoesntKnow_isNone() {
        assertThatThrownBy(() -> new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST + 1))
                .hasMessage(
                        "unsupported feature level %d; this release supports levels 1 to %d",
                        FeatureLevel.NEWEST + 1, FeatureLevel.NEWEST);
        assertThatThrownBy(() -> new ServiceCommand.RaiseLevel(FeatureLevel.OLDEST - 1))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
