package org.gridspace.worker.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import org.gridspace.disk.Os;
import org.gridspace.job.JobKey;
import org.gridspace.job.LocalResult;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultFolder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests results for a master on the same machine. No space exists, so any use of its hosts would fail. */
class ResultFileTest {
    private static final int PART = 1 << 20;

    private final byte[] bytes = new byte[2 * PART + 5];
    private final ResultEntry entry = new ResultEntry();

    @TempDir
    private Path temporary;

    private JobKey key;
    private ResultFolder folder;
    private Path path;

    private JobKey newKey() throws IOException {
        return JobKey.derive(UUID.randomUUID(), null, OwnerSecret.load(temporary.resolve("secret")));
    }

    private static Path pathOf(JobKey key) {
        return LocalResult.unused(key).path().getParent();
    }

    @BeforeEach
    void open() throws IOException {
        key = newKey();
        folder = new ResultFolder(key);
        path = pathOf(key);
        new Random(1).nextBytes(bytes);
        folder.open();
    }

    @AfterEach
    void close() {
        folder.close();
    }

    private void assemble(ResultAssembler parts) throws IOException {
        parts.add(Arrays.copyOfRange(bytes, 0, PART));
        parts.add(Arrays.copyOfRange(bytes, PART, 2 * PART));
        parts.finish(Arrays.copyOfRange(bytes, 2 * PART, bytes.length), entry);
        parts.close();
    }

    @Test
    void finish_masterOnThisMachine_writesAPrivateFileUntilItIsDropped() throws IOException {
        assemble(new ResultAssembler(null, Runnable::run, false, key));

        LocalResult local = LocalResult.in(entry);
        assertThat(local.length()).isEqualTo(bytes.length);
        assertThat(Files.readAllBytes(local.path())).isEqualTo(bytes);
        assertThat(Os.hasAtMostPermissions(path, "rwx------")).isTrue();

        ResultAssembler.drop(entry, null, Runnable::run);
        assertThat(path).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"1048576, 1048576", "40000000, 0"})
    void drop_resultInABuffer_emptiesOnlyALargeOne(int length, int keptLength) throws IOException {
        Path buffer = Files.createFile(path.resolve("buffer"));
        var parts = new ResultAssembler(null, Runnable::run, false, key);
        assertThat(parts.link(buffer)).isTrue();
        Files.write(buffer, new byte[length]);
        parts.addLinked(length);
        parts.finish(new byte[0], entry);
        parts.close();

        ResultAssembler.drop(entry, null, Runnable::run);

        assertThat(LocalResult.in(entry).path()).doesNotExist();
        assertThat(buffer).hasSize(keptLength);
    }

    @Test
    void finish_masterElsewhere_usesTheEntry() throws IOException {
        assemble(new ResultAssembler(null, Runnable::run, false, newKey()));

        assertThat(entry.value).isEqualTo(bytes);
    }

    @Test
    void finish_subtask_usesTheEntry() throws IOException {
        assemble(new ResultAssembler(null, Runnable::run, true, key));

        assertThat(entry.value).isEqualTo(bytes);
    }

    @Test
    void finish_diskFillsWithinAWrite_sendsEveryByteOnceThroughTheSpace() throws IOException {
        LocalResult name = LocalResult.unused(key);
        try (OutputStream file = Files.newOutputStream(name.path())) {
            var filling = new FilterOutputStream(file) {
                @Override
                public void write(byte[] part) throws IOException {
                    if (Files.size(name.path()) > 0) {
                        out.write(part, 0, 3);
                        throw new IOException("Disk quota exceeded");
                    }
                    out.write(part);
                }
            };
            assemble(new ResultAssembler(null, Runnable::run, buffer -> new ResultFile(name, filling), false));
        }

        assertThat(entry.value).isEqualTo(bytes);
        assertThat(path).isEmptyDirectory();
    }

    @Test
    void close_taskKilledWithinItsResult_deletesTheFile() {
        var parts = new ResultAssembler(null, Runnable::run, false, key);
        parts.add(new byte[PART]);
        assertThat(path).isNotEmptyDirectory();

        parts.close();

        assertThat(path).isEmptyDirectory();
    }

    @Test
    void closeFolder_unreadResult_leavesNothing() throws IOException {
        assemble(new ResultAssembler(null, Runnable::run, false, key));

        folder.close();

        assertThat(path.getParent()).isDirectoryNotContaining("glob:**/" + path.getFileName() + "*");
    }

    @Test
    void openFolder_nextJob_deletesOnlyTheFoldersOfKilledMasters() throws IOException {
        Path abandoned = pathOf(newKey());
        Path draft = Files.createDirectory(path.resolve("draft")); // other processes also delete abandoned folders
        Files.write(draft.resolve("task-1"), bytes);
        Files.createFile(Path.of(abandoned + ".lock"));
        Files.move(draft, abandoned);

        var next = new ResultFolder(newKey());
        next.open();
        next.close();

        assertThat(abandoned).doesNotExist();
        assertThat(path).isDirectory();
    }
}
