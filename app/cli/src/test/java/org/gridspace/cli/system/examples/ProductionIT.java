package org.gridspace.cli.system.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.core.ThrowingRunnable;
import org.gridspace.cli.system.DebianMachines;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.cli.system.examples.Walkthrough.Command;
import org.gridspace.disk.Os;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the production page on simulated machines. They have no systemd, package sources or sshd, so {@code
 * stand-ins.sh} runs each unit's own commands, installs with {@code dpkg}, and copies files directly.
 */
class ProductionIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final List<String> NODES = List.of("attic", "elm", "oak");
    private static final List<String> CONSUMERS = List.of("elm", "oak");
    private static final List<String> ROLES = List.of("leads", "follows", "follows");
    private static final String SETTINGS = "/etc/gridspace/node.conf";
    private static final String COMMAND = "/etc/gridspace/consumers/shipping";
    private static final String PROMETHEUS = "/etc/prometheus/prometheus.yml";
    private static final String CURL = "curl -s --noproxy '*' --cacert /etc/prometheus/authority.pem ";
    private static final String CONSOLE = "https://10.0.0.1:8470";
    private static final String SETUP = """
            mount -t tmpfs -o mode=755 none /srv
            mkdir -p /run/bin /run/units /run/machines /run/systemd/system /etc/prometheus /var/backups
            for name in systemctl apt-get scp ssh; do install '%s' /run/bin/$name; done
            # Unlike a container, the simulated machine lets a package start its service.
            rm -f /usr/sbin/policy-rc.d
            # PackagedGridIT could not remove its user while processes with the same ID run here.
            echo FIRST_SYSTEM_UID=700 >> /etc/adduser.conf
            """;

    private final DebianMachines debian = new DebianMachines();
    private final Map<String, List<String>> machines = new HashMap<>();
    private final Set<Command> followed = new LinkedHashSet<>();
    private Walkthrough page;
    private Path clone;
    private String version = "1";

    @BeforeEach
    void createMachines(@TempDir Path folder) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make machines");
        assumeTrue(
                debian.start(List.of(), "command -v promtool && command -v curl")
                                .awaitExit(PATIENCE)
                        == 0,
                "needs promtool and curl");
        page = Walkthrough.read("docs/operations/production.md");
        clone = Files.createDirectory(folder.resolve("clone"));
        List<String> lan = debian.addNetworkOnly();
        Machines.bridge(lan, "lan", "10.0.0.254");
        String setup = SETUP.formatted(
                SourceCheckout.file("app/cli/src/test/resources/org/gridspace/cli/system/stand-ins.sh"));
        for (String name : List.of("attic", "elm", "oak", "laptop", "prometheus")) {
            machines.put(name, debian.add(folder.resolve(name), setup));
            Machines.plug(lan, "lan", machines.get(name), "10.0.0." + machines.size());
        }
        for (String node : NODES) {
            Files.createSymbolicLink(file("laptop", "/run/machines/" + node), file(node, "/"));
            Files.createSymbolicLink(file("prometheus", "/run/machines/" + node), file(node, "/"));
        }
    }

    @AfterEach
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the logs explain a failure
    void stopMachines() throws Exception {
        try (debian) {
            for (String name : machines.keySet()) {
                Launched stop =
                        start(name, "systemctl kill gridspace; tail -n 40 /run/units/*.log ~gridspace/node/node.log");
                stop.awaitExit(PATIENCE);
                stop.out().forEach(line -> System.out.println(name + ": " + line));
            }
        }
    }

    @Test
    void page_followedAfterTheTutorial_givesASecuredServiceThatSurvivesAFailureAndAnUpgrade() throws Exception {
        saveShop();
        follow(1);
        createCredentials();
        storeReplicas();
        startConsumers();
        String link = openConsole();
        getAlerts();
        assertOnlyMembersAreAdmitted(link);
        loseLeader();
        follow(7);
        upgrade();
        restore();
        replaceFirstMachine();

        assertThat(followed).containsExactlyElementsOf(page.commands()).hasSizeLessThanOrEqualTo(12);
    }

    private void saveShop() throws Exception {
        Walkthrough.read("docs/tutorial.md").saveFiles(clone);
        page.saveFiles(clone);
        Path checkout = clone.resolve("Checkout.java");
        Files.writeString(checkout, Files.readString(checkout).replaceFirst("Grid.connect\\(.*?\\)", "Grid.connect()"));
        Path script = Files.createDirectory(clone.resolve("packaging")).resolve("deb.sh");
        Files.writeString(script, "GRIDSPACE_BUILT=yes exec '" + SourceCheckout.file("packaging/deb.sh") + "' \"$@\"");
        Os.setMode(script, "rwx------");
    }

    private void createCredentials() throws Exception {
        List<Command> commands = page.step(2).commands();
        Command issue = commands.get(1);
        Command join = commands.get(2);
        follow(commands.get(0));
        for (String name : join.prompt().split(",", -1)) {
            String printed = outputOf(issue, start(issue.prompt(), issue.line().replace("NAME", name)));
            String token = printed.substring(printed.lastIndexOf(' ') + 1);
            outputOf(join, start(name, join.line().replace("TOKEN", token)));
        }
    }

    private void storeReplicas() throws Exception {
        for (String node : CONSUMERS) {
            append(node, SETTINGS, page.step(3).blockAfter(SETTINGS));
        }
        append("attic", SETTINGS, page.step(3).blockAfter("On `attic`, add"));
        eventually(this::assertThreeReplicas);
    }

    private void startConsumers() throws Exception {
        for (String node : CONSUMERS) {
            append(node, COMMAND, page.blockAfter(COMMAND));
        }
        follow(4);
        assertShipped("attic", "A-5");
    }

    /** Returns the login link. */
    private String openConsole() throws Exception {
        List<Command> commands = page.step(5).commands();
        follow(commands.get(0));
        eventually(() -> run("attic", commands.get(1).line()));
        assertThat(file("attic", "/run/units/gridspace-console.log")).content().doesNotContain("#k=");
        return followOn("attic", commands.get(1));
    }

    private void getAlerts() throws Exception {
        run("prometheus", "getent passwd prometheus || adduser --quiet --system --uid 790 prometheus");
        follow(6);
        run("prometheus", "setpriv --reuid prometheus --regid nogroup --clear-groups cat /etc/prometheus/*");
        String config = page.blockAfter(PROMETHEUS);
        Files.writeString(file("prometheus", PROMETHEUS), config);

        assertThat(run("prometheus", "promtool check config " + PROMETHEUS)).containsPattern("[1-9]\\d* rules found");
        String target = config.replaceFirst("(?s).*targets: \\[\"(.*?)\".*", "$1");
        String scrape = CURL + "-H \"Authorization: Bearer $(cat /etc/prometheus/metrics-token)\" https://" + target
                + "/metrics";
        eventually(() -> assertThat(run("prometheus", scrape).lines())
                .contains(
                        "gridspace_space_up{space=\"shop\"} 1.0",
                        "gridspace_space_replicas{space=\"shop\"} 3.0",
                        "gridspace_space_missing_replicas{space=\"shop\"} 0.0",
                        "gridspace_class_entries{class=\"Shipment\",space=\"shop\",state=\"ready\"} 1.0"));
    }

    private void assertOnlyMembersAreAdmitted(String link) throws Exception {
        String status = CURL + "-o /dev/null -w '%{http_code}' " + CONSOLE;
        assertThat(run("prometheus", status + "/metrics")).isIn("401", "403");
        assertThat(run("prometheus", status + "/api/grid")).isEqualTo("403");
        String logIn = CURL + "-c /run/cookies -H 'Content-Type: application/json' -d '{\"key\":\"%s\"}' %s/api/unlock";
        run("prometheus", logIn.formatted(link.substring(link.indexOf('=') + 1), CONSOLE));
        assertThat(run("prometheus", CURL + "-b /run/cookies " + CONSOLE + "/api/grid"))
                .contains("Shipment");

        String[] read = "read shop Shipment --tracker 10.0.0.1 --insecure-network".split(" ");
        try (Launched outsider = Launched.on(machines.get("laptop"), clone, List.of(), null, read)) {
            assertThat(outsider.awaitExit(PATIENCE)).as("%s", outsider.err()).isNotZero();
            assertThat(String.join("\n", outsider.err())).contains("credentials");
            assertThat(outsider.out()).isEmpty();
        }
    }

    /** The machine that has created the space leads it, and also has the only tracker. */
    private void loseLeader() throws Exception {
        assertThat(replicas("attic", "shop").get(0).get("address").asText()).startsWith("10.0.0.1:");
        run("attic", "systemctl kill gridspace");
        order("elm", "A-6");
        assertShipped("elm", "A-6");
        run("attic", "systemctl start gridspace");
    }

    private void upgrade() throws Exception {
        version = "2";
        List<Command> install = page.step(1).commands();
        follow(install.get(0));
        follow(install.get(1));
        for (String node : NODES) {
            String before = Files.readString(file(node, "/run/units/gridspace.pid"));
            assertThat(followOn(node, install.get(2))).contains("(2) over (1)");
            assertThat(file(node, "/run/units/gridspace.pid")).content().isNotEqualTo(before);
            assertThat(Files.exists(file(node, "/run/units/gridspace-consumer@shipping.pid")))
                    .isEqualTo(CONSUMERS.contains(node));
            assertThreeReplicas();
        }
        order("attic", "A-7");
        assertShipped("attic", "A-7");
        assertThat(run("attic", "gridspace read shop Shipment --all").lines()).hasSize(3);
        run("attic", "gridspace console --link");
    }

    /** Follows the section to which the page links. */
    private void restore() throws Exception {
        String script = Walkthrough.read("docs/operations/backup.md").blockAfter("## Restore the backup of a node");
        try (Launched restoring = start("attic", script.replace("destroy shop", "destroy shop --yes"))) {
            restoring.awaitReady();
        }
        run("attic", "systemctl start gridspace");

        assertThat(run("attic", "gridspace read shop Shipment --all"))
                .contains("A-5", "A-6")
                .doesNotContain("A-7");
    }

    /** Follows the section to which the page links, on the machine 10.0.0.5. */
    private void replaceFirstMachine() throws Exception {
        String spare = "prometheus";
        eventually(() ->
                assertThat(replicas("attic", "shop").findValuesAsText("role")).isEqualTo(ROLES));
        String lost = replicas("attic", "shop").findValuesAsText("address").stream()
                .filter(address -> address.startsWith("10.0.0.1:"))
                .findFirst()
                .orElseThrow();
        run(spare, "cd /run/machines/attic; cp -a var/lib/gridspace/keys /var/backups; cp srv/*.* /srv");
        run("attic", "systemctl kill gridspace-console; systemctl kill gridspace");

        run(spare, "apt-get install /srv/gridspace_VERSION_all.deb && systemctl stop gridspace");
        run(spare, "cp -a /var/backups/keys ~gridspace && chown -R gridspace: ~gridspace/keys");
        append(spare, SETTINGS, "host = 10.0.0.5\n" + page.step(3).blockAfter(SETTINGS));
        for (String node : CONSUMERS) {
            append(node, SETTINGS, "\ntracker = 10.0.0.5\n");
        }
        run(spare, "systemctl start gridspace");
        eventually(() ->
                assertThat(replicas(spare, "shop").findValuesAsText("address")).contains(lost));
        run(spare, "gridspace replicas shop --replace " + lost);
        run(spare, page.step(5).commands().get(0).line());

        assertThat(replicas(spare, "shop").findValuesAsText("address"))
                .hasSize(3)
                .anyMatch(address -> address.startsWith("10.0.0.5:"));
        assertThat(run(spare, "gridspace read shop Shipment --all")).contains("A-5", "A-6");
        eventually(() -> assertThat(run(spare, "gridspace console --link")).contains("https://10.0.0.5:8470"));
    }

    private JsonNode replicas(String machine, String space) throws Exception {
        return new ObjectMapper()
                .readTree(run(machine, "gridspace replicas " + space + " --json"))
                .get("replicas");
    }

    private void assertThreeReplicas() throws Exception {
        assertThat(replicas("attic", "shop").findValuesAsText("role")).isEqualTo(ROLES);
    }

    private void order(String machine, String id) throws Exception {
        run(machine, page.step(4).commands().get(1).line().replace("A-5", id));
    }

    private void assertShipped(String machine, String id) throws Exception {
        assertThat(run(machine, "gridspace read shop Shipment order=" + id + " --timeout 3m"))
                .contains("pen");
    }

    private void follow(int step) throws Exception {
        for (Command command : page.step(step).commands()) {
            follow(command);
        }
    }

    /** Runs a command at once on all machines of its prompt, and for each node if it has the placeholder NAME. */
    private void follow(Command command) throws Exception {
        List<Launched> started = new ArrayList<>();
        for (String machine : command.prompt().split(",", -1)) {
            for (String name : command.line().contains("NAME") ? NODES : List.of("")) {
                started.add(start(machine, command.line().replace("NAME", name)));
            }
        }
        for (Launched each : started) {
            outputOf(command, each);
        }
    }

    private String followOn(String machine, Command command) throws Exception {
        assertThat(command.prompt()).contains(machine);
        return outputOf(command, start(machine, command.line()));
    }

    private String outputOf(Command command, Launched started) throws Exception {
        String output = debian.outcome(started);
        if (!command.output().isEmpty()) {
            assertThat(output).as(command.line()).matches(command.outputPattern());
        }
        followed.add(command);
        return output;
    }

    private Launched start(String machine, String line) {
        String quoted = line.replace("VERSION", version).replace("'", "'\\''");
        return debian.start(
                machines.get(machine),
                "cd '%s'; export PATH=/run/bin:$PATH GRIDSPACE_DEB_VERSION=%s; exec bash -c '%s'"
                        .formatted(machine.equals("laptop") ? clone : "/", version, quoted));
    }

    private String run(String machine, String line) throws Exception {
        return debian.outcome(start(machine, line));
    }

    private Path file(String machine, String path) {
        List<String> prefix = machines.get(machine);
        return Path.of("/proc", prefix.get(prefix.size() - 1), "root", path);
    }

    private void append(String machine, String path, String text) throws Exception {
        Files.writeString(file(machine, path), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }
}
