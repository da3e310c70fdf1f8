package org.gridspace.grid.naming;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OwnFramesTest {
    @Test
    void fold_callersOfTheUsersCode_becomeOneLine() {
        String kept = """
                java.lang.IllegalStateException: bad
                 at org.gridspace.task.GridFile.path(GridFile.java:1)
                 at job//Slow.valid(Slow.java:9)
                """;
        String folded = """
                 at org.gridspace.travel.batch.MapBatch.call(MapBatch.java:116)
                 at java.base/java.security.AccessController.doPrivileged(AccessController.java:712)
                 at org.gridspace.sandbox.runtime.TaskThread.run(TaskThread.java:56)
                """;
        String cause = "Caused by: java.io.IOException\n at java.base/java.io.File.x(File.java:1)";

        assertThat(OwnFrames.fold(kept + folded + cause)).isEqualTo(kept + " ... 3 frames of Gridspace\n" + cause);
    }
}
