package org.gridspace.cli.system.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.gridspace.cli.system.DebianMachines;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.cli.system.NearProgram;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a grid of three simulated machines, one of them behind NAT, each with the Debian package installed in its own
 * file system. The nodes are started as root would start them without systemd.
 */
class PackagedGridIT {
    @TempDir
    private Path folder;

    private final DebianMachines machines = new DebianMachines();

    @AfterEach
    void stop() {
        machines.close();
    }

    private List<String> machine(String name, String deb) throws Exception {
        List<String> machine = machines.add(folder.resolve(name), "");
        machines.run(machine, "dpkg --force-depends -i " + deb);
        assertThat(machines.run(machine, "dpkg -L gridspace"))
                .contains("\n/usr/lib/systemd/system/gridspace.service")
                .doesNotContain("\n/lib");
        return machine;
    }

    /** Builds the test program and the Debian package, and returns the package's path. */
    private String pack() throws InterruptedException {
        Path packaging = SourceCheckout.file("packaging");
        String deb = machines.run(List.of(), "GRIDSPACE_BUILT=yes " + packaging + "/deb.sh " + folder);
        String program = NearProgram.class.getName();
        machines.run(
                List.of(),
                "\"$JAVA_HOME/bin/jar\" -c -f " + folder + "/near.jar -e " + program + " -C target/test-classes "
                        + program.replace('.', '/') + ".class");
        return deb;
    }

    /** Starts a job that finishes once the given number of workers have each run one of its tasks. */
    private Launched job(List<String> machine, int workers) {
        return machines.start(
                machine, "cd " + folder + " && exec gridspace run --any-worker near.jar everywhere " + workers);
    }

    @Test
    @Timeout(1_800) // runs three nodes and four jobs while other tests run
    void machines_byAPackageAndAJoin_runEachOthersJobsAlsoWithoutTheTracker() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make machines");
        String deb = pack();
        List<String> first = machine("first", deb);
        List<String> second = machine("second", deb);
        List<String> behind = machine("behind", deb);
        List<String> router = machines.addNetworkOnly();
        List<String> lan = machines.addNetworkOnly();
        Machines.bridge(lan, "lan", "10.0.0.254");
        Machines.plug(lan, "lan", first, "10.0.0.1");
        Machines.plug(lan, "lan", second, "10.0.0.2");
        Machines.plug(lan, "lan", router, "10.0.0.3");
        Machines.hide(router, behind);

        machines.run(first, "gridspace keys init lab");
        Launched tracker = machines.start(first, "exec gridspace node");
        Launched box = machines.start(second, "exec gridspace node"); // like the package: before it has credentials
        tracker.awaitReady();
        assertThat(machines.run(second, machines.run(first, "gridspace keys issue box --role node")))
                .contains("node has joined the grid")
                .doesNotContain("problem:");
        machines.run(behind, machines.run(first, "gridspace keys issue home --role node"));
        Launched home = machines.start(behind, "exec gridspace node");
        home.awaitReady();
        await().atMost(Launched.LONGEST)
                .until(() -> machines.run(behind, "gridspace node status").contains("through a relay, at 10.0.0.1:"));

        for (Launched job : List.of(job(first, 3), job(second, 3), job(behind, 3))) {
            assertThat(machines.outcome(job)).isEqualTo("workers 3");
        }
        machines.run(second, "! setpriv --reuid 65534 --regid 65534 --clear-groups env HOME=/ gridspace node pause");

        Machines.on(second, "ip addr flush dev eth0; ip addr add 10.0.0.7/24 dev eth0");
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> machines.run(first, "gridspace peers").contains(" 10.0.0.7:"));
        // The node behind NAT cannot be contacted, so it must learn the new address while the tracker is running.
        String remembered = "grep -rhs 10.0.0.7 /var/lib/gridspace/peers || true";
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> machines.run(behind, remembered).contains("10.0.0.7"));

        tracker.kill();
        home.signal("TERM");
        assertThat(home.awaitExit(Launched.LONGEST)).isZero();
        Launched again = machines.start(behind, "exec gridspace node");
        again.awaitReady();
        assertThat(machines.outcome(job(behind, 2)))
                .as("with the tracker and its relay gone")
                .isEqualTo("workers 2");

        for (Launched node : List.of(
                box, again)) { // a user with running processes cannot be removed, and the machines share user IDs
            node.signal("TERM");
            node.awaitExit(Launched.LONGEST);
        }
        machines.run(
                second,
                "dpkg --force-depends -i " + deb
                        + " && dpkg -r gridspace && test -f /var/lib/gridspace/keys/member.key");
        assertThat(machines.run(
                        second,
                        "dpkg -P gridspace > /dev/null; getent passwd gridspace; getent group gridspace; find " + folder
                                + "/second -name '*gridspace*' ! -type c"))
                .isEmpty();
    }
}
