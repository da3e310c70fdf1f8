package org.gridspace.cli.system.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.system.Lab;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the nodes of machines that share a home folder. */
class SharedHomeIT {
    @TempDir
    private Path home;

    private Launched on(List<String> machine, String name, String... args) {
        var prefix = new ArrayList<>(machine);
        prefix.addAll(List.of(
                "unshare",
                "--uts",
                "sh",
                "-c",
                "hostname $0; unset GRIDSPACE_DIR GRIDSPACE_KEYS; exec \"$@\"",
                name,
                "env",
                "HOME=" + home));
        return Launched.on(prefix, home, List.of("-Duser.home=" + home, "-Dgridspace.home="), null, args);
    }

    private String status(List<String> machine, String name) throws InterruptedException {
        try (Launched status = on(machine, name, "node", "status")) {
            return status.awaitExit(Lab.PATIENCE) + " " + status.out() + status.err();
        }
    }

    @Test
    void secondMachine_getsADirectoryAndANodeOfItsOwn() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can create namespaces");
        try (var machines = new Machines()) {
            List<String> first = machines.add();
            List<String> second = machines.add();
            try (Launched attic = on(first, "attic", "node")) {
                attic.awaitReady();
                assertThat(status(second, "elm")).contains("no node is running on this machine");

                try (Launched elm = on(second, "elm", "node")) {
                    elm.awaitReady();

                    assertThat(elm.err()).anyMatch(line -> line.contains(".gridspace/machines/on-elm"));
                    assertThat(status(second, "elm")).startsWith("0 ");
                    assertThat(status(first, "attic")).startsWith("0 ");
                }
            }
        }
    }
}
