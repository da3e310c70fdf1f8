package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.client.SpaceAddress;
import org.gridspace.keys.Identity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateHostTest {
    @Test
    void reopen_folderHasVanished_createsNothingAndSucceedsOnceItIsBack(@TempDir Path parent) throws Exception {
        Path folder = parent.resolve("queue");
        PrivateHost host = PrivateHost.onDisk(Identity.ANONYMOUS, folder);
        SpaceAddress address = host.server().address();
        host.close();
        Path away = Files.move(folder, parent.resolve("away"));

        try (host) {
            assertThat(host.reopen(folder)).isFalse();
            assertThat(folder).doesNotExist();

            Files.createDirectory(folder); // the mount point of a missing volume
            assertThat(host.reopen(folder)).isFalse();
            assertThat(folder).isEmptyDirectory();

            Files.delete(folder);
            Files.move(away, folder);
            assertThat(host.reopen(folder)).isTrue();
            assertThat(host.server().address()).isEqualTo(address);
        }
    }

    @Test
    void host_whoseLockWasTakenOver_stopsAndReadsTheFolderAgain(@TempDir Path folder) throws Exception {
        try (PrivateHost host = PrivateHost.onDisk(Identity.ANONYMOUS, folder)) {
            var first = host.server();

            Files.writeString(folder.resolve("lock"), "4711"); // as a process that has come and gone leaves it

            await().atMost(Duration.ofSeconds(60)).until(() -> !host.server().equals(first));
            assertThat(host.server().address()).isEqualTo(first.address());
        }
    }
}
