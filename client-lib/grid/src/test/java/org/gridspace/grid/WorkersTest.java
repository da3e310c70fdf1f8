package org.gridspace.grid;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.gridspace.job.OwnerSecret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkersTest {
    @ParameterizedTest
    @ValueSource(strings = {"-oProxyCommand=id", "", "two words", "line\nbreak"})
    void host_thatIsNoPlainWord_isRefused(String host) {
        assertThatIllegalArgumentException().isThrownBy(() -> Workers.ssh("attic", host));
        assertThatIllegalArgumentException().isThrownBy(() -> Workers.slurm().via(host));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n 2", "-n32", "--ntasks=10", "-o log", "--output=log", "--pty"})
    void slurmOption_thatWouldBreakThePipe_isRefused(String option) {
        assertThat(Workers.slurm("-n", "1", "--overcommit", "--licenses=a")
                        .settings()
                        .list(Key.WORDS))
                .hasSize(4);
        assertThatIllegalArgumentException().isThrownBy(() -> Workers.slurm(option.split(" ")));
    }

    @Test
    void settings_surviveTheirLineAndLeaveTheOriginalUnchanged() {
        Workers plain = Workers.slurm("--comment", "a&b=c\n", "");

        LaunchSettings read = LaunchSettings.decode(plain.slots(3).settings().encode());

        assertThat(read.list(Key.WORDS)).containsExactly("--comment", "a&b=c\n", "");
        assertThat(read.number(Key.SLOTS, 0)).isEqualTo(3);
        assertThat(plain.settings().has(Key.SLOTS)).isFalse();
    }

    @Test
    void policy_isReadInItsEncodingAndExcludesOtherAccess(@TempDir Path folder) throws IOException {
        Workers workers = Workers.ssh("attic").policy(Files.writeString(folder.resolve("policy"), "grant {};", UTF_16));

        assertThat(workers.settings().text(Key.POLICY)).contains("grant {};");
        assertThatIllegalArgumentException().isThrownBy(workers::unconfined).withMessageContaining("policy file");
    }

    @Test
    void secretOfALaunch_isNewForEachAndUnknownToOtherUsers() {
        OwnerSecret own = OwnerSecret.decode("11".repeat(32));
        UUID space = own.newLaunchId();

        assertThat(own.forLaunch(space).orElseThrow())
                .isNotEqualTo(own)
                .isNotEqualTo(own.forLaunch(own.newLaunchId()).orElseThrow());
        assertThat(OwnerSecret.decode("22".repeat(32)).forLaunch(space)).isEmpty();
        assertThat(own.forLaunch(UUID.randomUUID())).isEmpty();
    }
}
