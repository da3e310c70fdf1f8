package org.gridspace.local.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RouteTest {
    @Test
    void ssh_switchesOffInteractiveSettings_asFarAsItsVersionKnowsThem() {
        assertThat(Route.ssh("elm", "remotecommand tmux new -A\nsessiontype none\nstdinnull yes\n")
                        .command())
                .contains("-oremotecommand=none", "-osessiontype=default", "-ostdinnull=no")
                .contains("-oClearAllForwardings=yes", "-oPermitLocalCommand=no")
                .endsWith("elm", "sh");
        assertThat(Route.ssh("elm", "user ada\n").command()).noneMatch(word -> word.matches("-o(remote|session).*"));
    }

    @Test
    void servers_areSharedByAliasesAndByHostsBehindOneJumpHost() {
        Route first = Route.ssh("a", "hostname a\nproxyjump gate,inner\n");
        Route second = Route.ssh("b", "hostname b\nproxyjump gate\n");

        assertThat(first.servers()).hasSize(2).startsWith("gate");
        assertThat(second.servers()).startsWith("gate").isNotEqualTo(first.servers());
        assertThat(Route.ssh("a", "hostname elm\nport 22").servers())
                .isEqualTo(Route.ssh("b", "hostname elm\nport 22").servers())
                .isNotEqualTo(Route.ssh("c", "hostname elm\nport 2222").servers());
    }

    @Test
    void command_logsInOnlyIfItRunsSsh() {
        assertThat(Route.of(List.of("gcloud", "compute", "ssh", "box")).servers())
                .hasSize(1);
        assertThat(Route.of(List.of("docker", "exec", "-i", "box", "sh")).servers())
                .isEmpty();
    }
}
