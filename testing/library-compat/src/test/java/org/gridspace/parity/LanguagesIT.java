package org.gridspace.parity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.gridspace.local.EmbeddedGrid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that programs in other JVM languages behave the same on a grid as on a thread pool. */
class LanguagesIT {
    private static EmbeddedGrid grid;

    @BeforeAll
    static void start() {
        grid = EmbeddedGrid.start(1);
    }

    @AfterAll
    static void stop() {
        grid.close();
    }

    @ParameterizedTest
    @EnumSource
    void tasks_ofACompiledProgram_doWhatThreadsDo(Language language) throws Exception {
        assertSameAsThreads(language, language.compiled());
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOJURE", "GROOVY"})
    void tasks_ofAScript_doWhatThreadsDo(Language language) throws Exception {
        assertSameAsThreads(language, language.fromSource());
    }

    private static void assertSameAsThreads(Language language, Program program) throws Exception {
        Map<String, String> onThreads = program.onThreads();
        assertThat(onThreads.values()).as("on threads").noneMatch(answer -> answer.startsWith("!"));

        assertThat(program.onGrid(grid.uri())).containsExactlyEntriesOf(onThreads);
    }
}
