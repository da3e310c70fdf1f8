package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.consumers.ConsumerPrograms.Done;
import org.gridspace.cli.system.consumers.ConsumerPrograms.Work;
import org.gridspace.client.Claim;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.keys.Role;
import org.junit.jupiter.api.Test;

/** Runs consuming programs on a secured grid of separate processes, and kills those processes. */
class ConsumerFailoverIT extends SecuredShop {
    private static final int ENTRIES = 10_000;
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

    private Launched consumer(String kind) {
        Launched launched = Launched.program(
                folder,
                List.of(
                        "-Dgridspace.keys=" + folder.resolve("ada"),
                        "-Dgridspace.timeout.session-lease=10s",
                        "-Dgridspace.timeout.consumer-grace=1s"),
                ConsumerPrograms.class,
                address(),
                kind);
        all.add(launched);
        return launched;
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
        Map<String, Launched> hosts = startReplicas();
        Files.writeString(folder.resolve("tasks.policy"), POLICY);
        List<Launched> workers = new ArrayList<>();
        for (String name : List.of("attic", "cellar")) {
            join(name, Role.WORKER, "ada");
            workers.add(start(name, "worker --policy tasks.policy --slots 1"));
        }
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
        hosts.get(leader()).kill();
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
}
