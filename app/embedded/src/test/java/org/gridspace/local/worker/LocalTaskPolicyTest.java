package org.gridspace.local.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.gridspace.grid.LocalOptions;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.junit.jupiter.api.Test;

class LocalTaskPolicyTest {
    private static SandboxProfile profile(LocalOptions options) throws Exception {
        return SandboxProfile.compile(PolicyFile.parse("own", new LocalTaskPolicy(options).policy()));
    }

    @Test
    void policy_ofTheStandardOptions_isWhatAThreadHas() throws Exception {
        SandboxProfile profile = profile(LocalOptions.standard());

        assertThat(profile.limit(Resource.MEMORY))
                .isEqualTo(Runtime.getRuntime().maxMemory());
        assertThat(profile.wallTime()).isGreaterThan(Duration.ofDays(10_000));
        assertThat(profile.cpuTime()).isGreaterThan(Duration.ofDays(10_000));
        assertThat(profile.hosts()).isEmpty();
        assertThat(profile.everythingInside()).isTrue();
    }

    @Test
    void policy_ofOptionsThatAreSet_hasThem() throws Exception {
        SandboxProfile profile = profile(LocalOptions.builder()
                .memory("1g")
                .time(Duration.ofHours(2))
                .network("127.0.0.1:443")
                .build());

        assertThat(profile.limit(Resource.MEMORY)).isEqualTo(1L << 30);
        assertThat(profile.wallTime()).isEqualTo(Duration.ofHours(2));
        assertThat(profile.hosts()).singleElement().asString().contains("127.0.0.1");
    }
}
