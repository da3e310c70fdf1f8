package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After an update of Java, the JDK's helper program fails for the JVMs that are still running. */
class JavaUpdateIT {
    @Test
    void worker_whoseSpawnHelperFails_startsSandboxes(@TempDir Path folder) {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can mount");
        assumeTrue(Runtime.version().feature() < 25, "Java 25 deprecates vfork");
        String helper =
                Path.of(System.getProperty("java.home"), "lib", "jspawnhelper").toString();
        List<String> machine =
                List.of("unshare", "--mount", "sh", "-c", "mount --bind /bin/false \"$0\" && exec \"$@\"", helper);
        String port = Integer.toString(PortReservations.reserve());
        String policy = SourceCheckout.file("policy/worker.policy").toString();
        String[] worker = {"worker", "--policy", policy, "--tracker", "127.0.0.1:" + port, "--sandbox", "full"};

        try (Launched tracker = Launched.gridspace("tracker", "--host", "127.0.0.1", "--http", "0", "--port", port)) {
            tracker.awaitReady();
            try (Launched started = Launched.on(machine, folder, List.of(), null, worker)) {
                assertThat(started.awaitReady()).startsWith("READY", "worker"); // a worker first tests its sandbox
            }
        }
    }
}
