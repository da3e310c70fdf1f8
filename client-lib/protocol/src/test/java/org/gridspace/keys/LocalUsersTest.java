package org.gridspace.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.disk.UserFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node is the user 61001, and has the group of the users daemon (1), but not that of bin (2). */
class LocalUsersTest {

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "2, 2, true",
        "0, 2, true",
        "1, 61001, true",
        "61001, 1, true",
        "61001, 0, true",
        "2, 61001, false",
        "61001, 2, false",
        "1, 2, false",
        "2, 1, false",
        "1, 0, false",
        "61002, 61001, false"
    })
    void areAdmitted_besideASystemWideNode_onlyTheNodeAndItsGroupAdmitEachOther(
            String client, String server, boolean expected) throws IOException {
        assumeTrue(UserFolder.user().equals(SocketOwners.ROOT), "only root can give a folder away");
        Files.setAttribute(home, "unix:uid", 61_001);
        Files.setAttribute(home, "unix:gid", 1);

        assertThat(LocalUsers.areAdmitted(client, server, home)).isEqualTo(expected);
    }

    @Test
    void areAdmitted_withoutASystemWideNode_refusesAnotherUser() {
        assertThat(LocalUsers.areAdmitted("1", "2", home.resolve("none"))).isFalse();
    }
}
