package org.gridspace.cli.command.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;
import org.gridspace.cli.Ran;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpaceCommandTest {
    @Test
    void folderName_ofAnyNames_isAPlainFileNameOfItsOwn() {
        assertThat(Stream.of("shop", "Shop", "..", ".", "../keys", "a/b", "a_b", "\u00e4", "\u00f6", "x".repeat(255))
                        .map(name -> SpaceCommand.folderName(name).toLowerCase(Locale.ROOT)))
                .startsWith("shop")
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("\\w[\\w.+-]{0,99}"));
    }

    @Test
    void newDataDirectory_whileTheDefaultOneHasEntries_isRefused(@TempDir Path folder) throws Exception {
        Path usual = folder.resolve("usual");
        StorageConfig same = StorageConfig.in(usual, Durability.FSYNC);
        StorageConfig fresh = StorageConfig.in(folder.resolve("fresh"), Durability.FSYNC);
        SpaceCommand.requireNothingLeftBehind("shop", usual, fresh);
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                SpaceHost host = SpaceHost.start(new SpaceHostConfig(
                        "shop",
                        GridNetwork.loopback(Identity.ANONYMOUS, tracker.address()),
                        0,
                        false,
                        same.byDefaultIn(usual)))) {
            assertThat(host.awaitRegistered(Duration.ofMinutes(2))).isTrue();
            Ran write = Ran.gridspace(
                    "write",
                    "shop",
                    "shop.Order",
                    "id=string:A-1",
                    "--tracker",
                    tracker.address().toString());
            assertThat(write.exitCode()).isZero();
        }

        assertThatThrownBy(() -> SpaceCommand.requireNothingLeftBehind("shop", usual, fresh))
                .hasMessageContaining("has its data in " + usual);
        assertThatCode(() -> SpaceCommand.requireNothingLeftBehind("shop", usual, same))
                .doesNotThrowAnyException();
    }
}
