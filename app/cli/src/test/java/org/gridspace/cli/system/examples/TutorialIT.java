package org.gridspace.cli.system.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.gridspace.cli.system.Lab;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.examples.Walkthrough.Command;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial on a simulated laptop with three ssh hosts, and compares each command's output with the page. */
class TutorialIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int CONSUMER_TERMINAL = 3;

    private final Map<Integer, Launched> terminals = new HashMap<>();
    private final List<Command> followed = new ArrayList<>();
    private final SoftAssertions outputs = new SoftAssertions();
    private Walkthrough tutorial;
    private Lab lab;

    @BeforeEach
    void saveFiles(@TempDir Path folder) throws Exception {
        lab = new Lab(folder, false);
        lab.on("m3", "umount /usr/bin/bwrap"); // the tutorial asks for bubblewrap on every machine
        tutorial = Walkthrough.read("docs/tutorial.md");
        tutorial.saveFiles(lab.work());
    }

    @AfterEach
    void closeLab() throws Exception {
        terminals.values().forEach(Launched::close);
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    void tutorial_followedInOrder_printsWhatThePageShows() throws Exception {
        follow(1);
        follow(2);
        assertThat(run("read shop Shipment order=A-2 --timeout 1m")).contains("lamp");
        follow(3);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(lab.run("curl -s --noproxy '*' http://127.0.0.1:8470/api/grid"))
                        .contains("Order", "Shipment"));
        stop(CONSUMER_TERMINAL);
        follow(4);
        follow(5);
        follow(6);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(run("workers --local shipping").lines())
                        .filteredOn(line -> line.matches("\\w{8}  .*"))
                        .hasSize(3));
        follow(7);
        Command labels = followed.get(followed.size() - 1);
        assertThat(run(labels.line().replace("--space shop", "--ssh attic,elm,oak")))
                .matches(labels.outputPattern());

        outputs.assertAll();
        assertThat(followed)
                .as("every line with a prompt")
                .hasSize(tutorial.text().split("\n\\$ ", -1).length - 1);
    }

    private void follow(int step) throws Exception {
        for (Command command : tutorial.step(step).commands()) {
            String output = command.terminal() == 0 ? run(command.line()) : start(command);
            if (command.terminal() == 0 || !command.output().isEmpty()) {
                outputs.assertThat(output).as(command.line()).matches(command.outputPattern());
            }
            followed.add(command);
        }
    }

    /** Runs a command that must succeed, and returns its standard output. */
    private String run(String line) throws Exception {
        try (Launched command = lab.gridspace(line.split(" "))) {
            assertThat(command.awaitExit(PATIENCE))
                    .as(
                            "%s: %s; %s",
                            line,
                            command.err(),
                            terminals.values().stream().map(Launched::err).toList())
                    .isZero();
            return String.join("\n", command.out());
        }
    }

    /** Starts a command in its terminal. Returns a service's READY line, or nothing for a program. */
    private String start(Command command) throws Exception {
        stop(command.terminal());
        Launched started = lab.gridspace(command.words());
        terminals.put(command.terminal(), started);
        return command.line().startsWith("run ") ? "" : String.join(" ", started.awaitReady());
    }

    private void stop(int terminal) throws Exception {
        Launched running = terminals.get(terminal);
        if (running != null) {
            assertThat(running.process().isAlive()).as("%s", running.err()).isTrue();
            Lab.signal(running, "INT");
            running.awaitExit(PATIENCE);
            terminals.remove(terminal);
        }
    }
}
