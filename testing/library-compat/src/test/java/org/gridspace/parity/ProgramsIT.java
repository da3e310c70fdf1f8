package org.gridspace.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.parity.programs.AllPrograms;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.grid.LocalOptions;
import org.gridspace.local.EmbeddedGrid;
import org.junit.jupiter.api.Test;

/** Tests that ordinary uses of the JDK behave the same in tasks as on threads. */
class ProgramsIT {
    @Test
    void tasks_doWhatThreadsDo() throws Exception {
        Program programs = Program.built(AllPrograms.class);
        Map<String, String> onThreads = programs.onThreads();
        assertThat(onThreads).hasSizeGreaterThan(450);
        // The tasks of root get a working directory below a private folder only if it is named.
        LocalOptions options =
                LocalOptions.builder().workers(1).read(Path.of("")).build();
        try (EmbeddedGrid grid = EmbeddedGrid.start(options)) {
            Map<String, String> onGrid = programs.onGrid(grid.uri());
            assertThat(new Differences("programs.txt").surprises("", onThreads, onGrid))
                    .isEmpty();

            Map<String, String> changing = new TreeMap<>(onThreads);
            changing.keySet().removeIf(part -> !String.valueOf(onGrid.get(part)).contains("This task changes"));
            Map<String, String> allowed = programs.onGrid(grid.uri(), "-Dparity.allowLocalChanges=true");
            assertThat(new Differences("local-changes.txt").surprises("", changing, allowed))
                    .isEmpty();
        }
    }
}
