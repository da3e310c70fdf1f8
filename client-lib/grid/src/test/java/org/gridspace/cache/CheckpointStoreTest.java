package org.gridspace.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cache.CheckpointStore.Saved;
import org.gridspace.code.digest.Digest;
import org.gridspace.task.TaskCheckpoint;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointStoreTest {
    private static final Digest KEY = Digest.of("task");

    @TempDir
    private Path root;

    /** Takes the task's files in a new run. */
    private CheckpointStore.OfTask taskIn(String grid) throws IOException {
        var folder = new CacheFolder(Files.createDirectories(root.resolve("cache")));
        return new CheckpointStore(folder.runs(), new RunWriter(folder, _ -> true)).take(KEY, grid);
    }

    private List<String> statesIn(String grid) throws IOException {
        return taskIn(grid).read(Assertions::fail).stream()
                .map(saved -> saved.owner() + saved.state()[0])
                .toList();
    }

    @Test
    void read_inAnotherGrid_omitsTheOwnerOfTheSameName() throws IOException {
        CheckpointStore.OfTask first = taskIn("lab");
        first.write(KEY, new Saved("ann", false, new byte[] {1}));
        first.write(KEY, new Saved(TaskCheckpoint.SHARED, false, new byte[] {2}));
        assertThat(statesIn("club")).containsExactly("2");

        taskIn("club").write(KEY, new Saved("ann", false, new byte[] {3}));

        assertThat(statesIn("lab")).containsExactlyInAnyOrder("ann1", "2");
        assertThat(statesIn("club")).containsExactlyInAnyOrder("ann3", "2");
    }
}
