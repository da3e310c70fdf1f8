package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnFoldersTest {
    @TempDir
    private Path folder;

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static Path giveAway(Path path) throws IOException {
        assumeTrue(UserFolder.user().equals("0"), "only root can give files away");
        return Files.setAttribute(path, "unix:uid", 61_000, LinkOption.NOFOLLOW_LINKS);
    }

    private static void assertRefused(Path path, Path cause) {
        assertThatThrownBy(() -> OwnFolders.create(path))
                .isInstanceOf(OwnFolders.UnsafeFolderException.class)
                .hasMessageStartingWith(cause + " ");
    }

    @Test
    void create_missingOrExistingFolder_makesOnlyTheNewOnePrivate() throws IOException {
        Path existing = Os.setMode(Files.createDirectory(folder.resolve("existing")), "rwxr-x---");

        assertThat(modeOf(OwnFolders.create(existing))).isEqualTo("rwxr-x---");
        assertThat(modeOf(OwnFolders.create(folder.resolve("cache/new")))).isEqualTo("rwx------");
    }

    @Test
    void create_link_isAcceptedOnlyAsTheBase() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("target")));

        assertThat(OwnFolders.create(link.resolve("inner"))).isDirectory();
        assertRefused(link, link);
    }

    @Test
    void create_folderBaseOrLinkOfAnotherUser_isRefused() throws IOException {
        Path foreign = giveAway(Files.createDirectory(folder.resolve("foreign")));
        Path foreignLink = giveAway(Files.createSymbolicLink(folder.resolve("theirs"), folder));
        Path ownLink = Files.createSymbolicLink(folder.resolve("mine"), foreign);

        assertRefused(foreign, foreign);
        assertRefused(foreign.resolve("inner"), foreign);
        assertRefused(foreignLink.resolve("inner"), foreignLink);
        assertRefused(ownLink.resolve("inner"), ownLink);
        assertThat(OwnFolders.find(folder, ".*")).isEmpty();
    }

    @Test
    void find_amongFilesFoldersAndLinks_returnsOnlyTheNamedKind() throws IOException {
        Path directory = Files.createDirectory(folder.resolve("1"));
        Path file = Files.createFile(folder.resolve("2"));
        Files.createSymbolicLink(folder.resolve("3"), directory);
        Files.createSymbolicLink(folder.resolve("4"), file);
        Files.createFile(folder.resolve("5x"));

        assertThat(OwnFolders.find(folder, "\\d/")).containsExactly(directory);
        assertThat(OwnFolders.find(folder, "\\d")).containsExactly(file);
    }

    @Test
    void holdsOnly_withAnotherNameKindOrALink_isFalse() throws IOException {
        Files.createFile(folder.resolve(".DS_Store"));
        Path file = Files.createFile(folder.resolve("1"));
        assertThat(OwnFolders.holdsOnly(folder, "\\d")).isTrue();
        assertThat(OwnFolders.holdsOnly(folder, "2")).isFalse();
        assertThat(OwnFolders.holdsOnly(folder, "\\d/")).isFalse();

        Files.createSymbolicLink(folder.resolve("2"), file);
        assertThat(OwnFolders.holdsOnly(folder, "\\d")).isFalse();
    }
}
