package org.gridspace.local.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the request for a console on the class path of a program that depends only on gridspace-local. */
class LocalConsoleTest {
    @Test
    void local_consoleNotOnTheClassPath_namesTheDependency() {
        assertThatThrownBy(() -> Grid.local(LocalOptions.builder().console().build()))
                .isInstanceOf(GridUnavailable.class)
                .hasMessageContaining("org.gridspace:gridspace-web-ui");
    }

    @ParameterizedTest
    @CsvSource({"'', 8471", "true, 8471", "TRUE, 8471", "false, -1", "0, 0", "9000, 9000"})
    void parsePort_validValue_isUnderstood(String value, int port) {
        assertThat(LocalConsole.parsePort(value)).isEqualTo(port);
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "-1", "65536", "0.0.0.0:8471"})
    void parsePort_invalidValue_namesTheProperty(String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LocalConsole.parsePort(value))
                .withMessageContainingAll("gridspace.console", value);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 65_536})
    void console_invalidPort_isRefused(int port) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LocalOptions.builder().console(port));
    }
}
