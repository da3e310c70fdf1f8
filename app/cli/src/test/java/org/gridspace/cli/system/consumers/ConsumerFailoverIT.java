package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.consumers.ConsumerPrograms.Done;
import org.gridspace.cli.system.consumers.ConsumerPrograms.Work;
import org.gridspace.client.Claim;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.PreviousRelease;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs consuming programs on a secured grid of separate processes, and kills those processes. */
class ConsumerFailoverIT {
    private static final int ENTRIES = 10_000;
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Query<Done> DONE = Query.of(Done.class);
    private static final String POLICY = """
            grant {
                permission org.gridspace.policy.SandboxPermission "everythingInside";
                permission org.gridspace.policy.ResourcePermission "memory", "128m";
                permission org.gridspace.policy.ResourcePermission "wall-time", "3s";
            };
            """;

    /** The actions of the bad entries, and a part of the reason that each must get. */
    private static final Map<String, String> CAUSES = Map.of(
            "throw",
            "no such street",
            "halt",
            "exit code 7",
            "loop",
            "took longer than 3",
            "trespass",
            "/etc/consumer-test");

    private final List<Launched> all = new ArrayList<>();
    private final int port = PortReservations.reserve();

    @TempDir
    private Path folder;

    private KeyFolders keys;
    private Grid grid;

    @BeforeEach
    void startTracker() throws Exception {
        keys = new KeyFolders(folder);
        keys.found();
        start("admin", "tracker --host 127.0.0.1 --port " + port).awaitReady();
        join("ada", Role.USER, "ada");
    }

    @AfterEach
    void stop() throws RemoteException {
        if (grid != null) {
            grid.typedSpace().standard().client().close();
            grid.close();
        }
        all.forEach(Launched::close);
    }

    private void join(String name, Role role, String owner) throws Exception {
        keys.authority()
                .exportCredentials(
                        new Member("lab", name, Set.of(role), owner),
                        new CredentialsDirectory(folder.resolve(name)),
                        new HostPort("127.0.0.1", port));
    }

    private Launched start(String member, String line) {
        Launched launched = Launched.asMember(folder.resolve(member), List.of(), line.split(" "));
        all.add(launched);
        return launched;
    }

    private Launched host(String name, String options) throws Exception {
        join(name, Role.HOST, "admin");
        return start(name, "space " + name + " --host 127.0.0.1 --data " + name + "-data " + options);
    }

    private String address() {
        return "jini://127.0.0.1:" + port + "/shop";
    }

    private TypedSpace connect() {
        grid = Grid.connect(
                address(),
                ConnectOptions.builder()
                        .credentials(folder.resolve("ada"))
                        .timeout(LONG)
                        .build());
        return grid.typedSpace();
    }

    private Launched consumer(String kind) {
        Launched launched = Launched.program(
                folder,
                List.of("-Dgridspace.keys=" + folder.resolve("ada"), "-Dgridspace.timeout.session-lease=10s"),
                ConsumerPrograms.class,
                address(),
                kind);
        all.add(launched);
        return launched;
    }

    private String replicas() throws InterruptedException {
        Launched asked = start("admin", "replicas shop");
        asked.awaitExit(LONG);
        return String.join("\n", asked.out());
    }

    private void takeResults(List<Integer> numbers, int upTo) throws Exception {
        while (numbers.size() < upTo) {
            Collection<?> taken = grid.space().take(List.of(new Done()), null, LONG.toMillis(), upTo - numbers.size());
            assertThat(taken)
                    .as(
                            "results after the first %d; the processes said %s",
                            numbers.size(), all.stream().map(Launched::err).toList())
                    .isNotEmpty();
            taken.forEach(done -> numbers.add(((Done) done).number));
        }
    }

    @Test
    void poolConsumers_badEntriesAndKilledProcesses_giveEachHealthyEntryOneResult() throws Exception {
        Map<String, Launched> hosts = new HashMap<>();
        for (String name : List.of("second", "third")) {
            hosts.put(name, host(name, ""));
        }
        hosts.values().forEach(Launched::awaitReady);
        hosts.put("shop", host("shop", "--replicas 3"));
        Files.writeString(folder.resolve("tasks.policy"), POLICY);
        List<Launched> workers = new ArrayList<>();
        for (String name : List.of("attic", "cellar")) {
            join(name, Role.WORKER, "ada");
            workers.add(start(name, "worker --policy tasks.policy --slots 1"));
        }
        await().atMost(LONG)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> replicas().matches("(?s)(.*follows){2}.*"));
        workers.forEach(Launched::awaitReady);
        TypedSpace space = connect();
        List<Launched> consumers = List.of(consumer("pool"), consumer("pool"));
        consumers.forEach(Launched::awaitReady);

        List<String> bad = CAUSES.keySet().stream().sorted().toList();
        List<Entry> entries = new ArrayList<>();
        List<Integer> healthy = new ArrayList<>();
        for (int number = 0; number < ENTRIES; number++) {
            boolean isBad = number % 1_250 == 600;
            entries.add(Work.of(
                    number, isBad ? bad.get(number / 1_250 % bad.size()) : number % 1_250 == 599 ? "print" : "solve"));
            if (!isBad) {
                healthy.add(number);
            }
        }
        JavaSpace05 plain = grid.space();
        plain.write(entries, null, Collections.nCopies(ENTRIES, Lease.FOREVER));

        List<Integer> results = new ArrayList<>();
        takeResults(results, 1_000);
        workers.get(0).kill();
        String leader = replicas()
                .lines()
                .filter(line -> line.contains("leads"))
                .findFirst()
                .orElseThrow()
                .split(" ")[0];
        hosts.get(leader).kill();
        takeResults(results, 4_000);
        consumers.get(0).kill();
        takeResults(results, healthy.size());
        await().atMost(LONG).until(() -> space.dead(ConsumerPrograms.WORK).count() == ENTRIES - healthy.size());

        assertThat(results.stream().sorted().toList()).isEqualTo(healthy);
        assertThat(space.readIfExists(ConsumerPrograms.WORK, LONG)).isEmpty();
        assertThat(space.contents(DONE)).isEmpty();
        assertThat(space.dead(ConsumerPrograms.WORK)).allSatisfy(dead -> {
            assertThat(dead.attempts()).isEqualTo(ConsumerPrograms.ATTEMPTS);
            assertThat(dead.reason()).contains(CAUSES.get(dead.entry().action)).doesNotContain("healthy");
        });
    }

    @Test
    void threadConsumer_handlerEndsItsProgram_usesAnAttemptButAnOrderlyStopDoesNot() throws Exception {
        host("shop", "").awaitReady();
        TypedSpace space = connect();
        for (String action : List.of("exit", "halt", "loop")) {
            Launched program = consumer("threads");
            program.awaitReady();
            space.write(Work.of(1, action), TypedSpace.FOREVER);
            await().atMost(LONG)
                    .until(() ->
                            space.read(ConsumerPrograms.WORK, Duration.ZERO).isEmpty()
                                    || !program.process().isAlive());
            if (action.equals("loop")) {
                program.signal("TERM");
            }
            program.awaitExit(LONG);

            try (Claim<Work> claim = space.claim(ConsumerPrograms.WORK, ConsumerPrograms.RETRY, LONG)
                    .orElseThrow()) {
                assertThat(claim.attempt()).as(action).isEqualTo(action.equals("loop") ? 1 : 2);
                claim.commit(List.of());
            }
        }
    }

    @Test
    void poolConsumer_workerRunsThePreviousRelease_handlesEntries() throws Exception {
        host("shop", "").awaitReady();
        Files.writeString(folder.resolve("tasks.policy"), POLICY);
        join("attic", Role.WORKER, "ada");
        Path previous = PreviousRelease.dist();
        Launched old = Launched.gridspaceOn(
                previous.resolve("lib") + "/*",
                List.of(
                        "-Dgridspace.keys=" + folder.resolve("attic"),
                        "-Dgridspace.sandbox.image=" + previous.resolve("runtime-image")),
                "worker",
                "--policy",
                folder.resolve("tasks.policy").toString(),
                "--slots",
                "1");
        all.add(old);
        TypedSpace space = connect();
        space.write(Work.of(1, "solve"), TypedSpace.FOREVER);
        Launched program = consumer("pool");

        assertThat(space.take(DONE, LONG)).isPresent();
        assertThat(program.err()).noneMatch(line -> line.contains("failed attempt"));
    }
}
