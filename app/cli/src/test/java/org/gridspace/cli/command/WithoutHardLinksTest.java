package org.gridspace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.tests.mockfile.FilterFileChannel;
import org.apache.lucene.tests.mockfile.FilterFileSystemProvider;
import org.gridspace.cli.command.grid.BackupCommand;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.Os;
import org.gridspace.job.OwnerSecret;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the creation of files on a simulated file system that refuses hard links, as exFAT does. */
class WithoutHardLinksTest {
    private final List<Path> synced = new ArrayList<>();

    /** For each key, the file that another process renames to that path as soon as the path has been opened. */
    private final Map<Path, Path> pendingRenames = new HashMap<>();

    private Path folder;
    private Path source;
    private Path target;

    private final class Disk extends FilterFileSystemProvider {
        Disk() {
            super("nolinks://", FileSystems.getDefault());
        }

        @Override
        public void createLink(Path link, Path existing) throws IOException {
            throw new FileSystemException(link.toString(), existing.toString(), "Operation not permitted");
        }

        @Override
        public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
                throws IOException {
            return new FilterFileChannel(super.newFileChannel(path, options, attributes)) {
                @Override
                public void force(boolean metaData) {
                    synced.add(path);
                }
            };
        }

        @Override
        public SeekableByteChannel newByteChannel(
                Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
            SeekableByteChannel opened = super.newByteChannel(path, options, attributes);
            if (pendingRenames.containsKey(path)) {
                AtomicFiles.move(pendingRenames.remove(path), path);
            }
            return opened;
        }
    }

    @BeforeEach
    void mount(@TempDir Path real) throws IOException {
        folder = new Disk().getFileSystem(null).getPath(real.toString());
        source = Files.writeString(folder.resolve("source"), "new");
        target = folder.resolve("target");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void backup_newFile_isPublishedAndItsDirectoryIsSynced(boolean overwrites) throws IOException {
        BackupCommand.publish(source, target, overwrites);

        assertThat(target).hasContent("new");
        assertThat(source).doesNotExist();
        assertThat(synced).containsExactly(folder);
    }

    @Test
    void backup_fileCreatedMeanwhile_isNotOverwritten() throws IOException {
        Files.writeString(target, "old");

        assertThatThrownBy(() -> BackupCommand.publish(source, target, false))
                .isInstanceOf(FileAlreadyExistsException.class);

        assertThat(target).hasContent("old");
    }

    @Test
    void ownerSecret_missingFile_isCreatedOnce() throws IOException {
        assertThat(OwnerSecret.load(target)).isEqualTo(OwnerSecret.load(target));
    }

    @Test
    void ownerSecret_nameReservedByAnotherProcess_waitsForItsSecret() throws IOException {
        Path theirs = folder.resolve("theirs");
        OwnerSecret secret = OwnerSecret.load(theirs);
        Files.createFile(target, Os.mode(target, "rw-------"));
        pendingRenames.put(target, theirs);

        assertThat(OwnerSecret.load(target)).isEqualTo(secret);
    }

    @Test
    void linkOrCopy_missingTarget_copies() throws IOException {
        AtomicFiles.linkOrCopy(source, target);

        assertThat(source).hasContent("new");
        assertThat(target).hasContent("new");
    }

    @Test
    void linkOrCopy_existingTarget_isNotOverwritten() throws IOException {
        Files.writeString(target, "old");

        assertThatThrownBy(() -> AtomicFiles.linkOrCopy(source, target)).isInstanceOf(FileAlreadyExistsException.class);

        assertThat(target).hasContent("old");
    }
}
