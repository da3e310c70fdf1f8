package org.gridspace.cli.system.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a few of the outages to which {@code gridspace verify outages} subjects hosts and clients. */
class VerifyOutagesIT {
    @TempDir
    Path folder;

    @Test
    void hostsKilledRightAfterATake_whatClientsHaveStaysTaken_andTheRestIsThere() throws Exception {
        try (Launched run = Launched.gridspaceIn(
                folder, List.of(), "verify", "outages", "--variations", "10", "--together", "1", "--seed", "7")) {
            int code = run.awaitExit(Launched.LONGEST);
            assertThat(run.out()).as("%s", run.err()).contains("No violations found.");
            assertThat(code).isZero();
        }
    }
}
