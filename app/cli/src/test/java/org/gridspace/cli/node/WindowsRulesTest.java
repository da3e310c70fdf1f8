package org.gridspace.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.lucene.tests.mockfile.WindowsFS;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.job.OwnerSecret;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.task.file.FolderArchiver;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the classes that store data and locks in files against a simulated Windows file system: paths have drives and
 * backslashes, files have no POSIX permissions, and an open file cannot be deleted or replaced.
 */
class WindowsRulesTest {
    private final FileSystem disk = Jimfs.newFileSystem(Configuration.windows());
    private final Path home = new WindowsFS(disk).getFileSystem(null).getPath("C:\\Users\\Ada Lovelace\\.gridspace");

    @AfterEach
    void close() throws IOException {
        disk.close();
    }

    @Test
    @SuppressWarnings("try") // the stream only keeps the file open
    void replace_whileSomebodyReads_failsInTimeAndLeavesNothing() throws IOException {
        Path file = home.resolve("card");
        PrivateFiles.replace(file, new byte[] {1});
        try (InputStream reading = Files.newInputStream(file)) {
            assertThatThrownBy(() -> Files.delete(file)).as("the rule itself").isInstanceOf(IOException.class);
        }
        PrivateFiles.replace(file, new byte[] {2});

        assertThat(Files.readAllBytes(file)).containsExactly(2);
        try (Stream<Path> files = Files.list(home)) {
            assertThat(files).hasSize(1);
        }
    }

    @Test
    @SuppressWarnings("try") // the lock only has to be held
    void nodeFiles_claimedOrdersAndCard_work() throws IOException {
        var files = new NodeFiles(home);
        try (NodeLock claim = files.claim()) {
            files.saveOverrides(new NodeOverrides(true, 2, 0));
            files.saveOverrides(new NodeOverrides(true, 1, 0));
            new NodeCard(List.of(), List.of(""), null, "jobs", "", false, false).write(home);

            assertThat(files.overrides()).isEqualTo(new NodeOverrides(true, 1, 0));
            assertThatThrownBy(files::claim)
                    .hasMessageContaining("a node is already running in C:\\Users\\Ada Lovelace");
        }
        files.claim().close();
        assertThat(Files.exists(home.resolve("node").resolve("card")))
                .as("the card of one that was killed")
                .isFalse();
    }

    @Test
    void keys_madeIssuedAndRevoked_work() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(
                new CredentialsDirectory(home.resolve("keys")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        var further = new NodeFiles(home).grid("uni");
        authority.exportCredentials(
                new Member("lab", "box", Set.of(Role.HOST), "box"), further.keys(), new HostPort("::1", 4160));

        assertThat(new NodeFiles(home).grids()).containsExactly(further);
        assertThat(MemberCredentials.in(further.keys(), Clock.systemUTC())
                        .member()
                        .name())
                .isEqualTo("box");
        assertThat(authority.revoke("box")).isTrue();
    }

    @Test
    void ownerSecret_madeAndReadAgain_isTheSame() throws IOException {
        assertThat(OwnerSecret.load(home.resolve("local"))).isEqualTo(OwnerSecret.load(home.resolve("local")));
    }

    @Test
    void folder_sentToAnotherSystem_hasSlashesInItsNames(@TempDir Path other) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("in\\deep")).resolve("a.txt"), "text");
        var sent = new ByteArrayOutputStream();
        FolderArchiver.write(home.resolve("in"), sent);
        FolderArchiver.read(new ByteArrayInputStream(sent.toByteArray()), other.resolve("in"), 100);

        assertThat(other.resolve("in/deep/a.txt")).hasContent("text");
    }
}
