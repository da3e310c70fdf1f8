package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.cli.MistakenConditions;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code gridspace consume} and {@code write --stdin} as processes, against a space in this process. */
class ConsumeIT extends ShopWithCommands {
    private static final Query<Work> WORK = Query.of(Work.class);

    record Work(long number, String action) {}

    record Half(long number, List<Integer> parts) {}

    private void takeResults(List<Done> results, int upTo) throws InterruptedException {
        while (results.size() < upTo) {
            List<Done> taken = space.takeAll(DONE, upTo - results.size(), LONG);
            assertThat(taken)
                    .as("more results; %s", all.stream().map(Launched::err).toList())
                    .isNotEmpty();
            results.addAll(taken);
        }
    }

    @Test
    void pipeline_ofPythonAndJqThatAreKilled_givesEachEntryOneExactResult() throws Exception {
        Files.writeString(folder.resolve("half.py"), """
                import json, os, signal, sys
                number = int(json.load(sys.stdin)["fields"]["number"])
                print(json.dumps({"class": sys.argv[1], "fields": {"number": number, "parts": [1, 2]},
                                  "types": {"number": "long", "parts": "list", "parts[]": "int"}}), flush=True)
                if number % 10 == 0 and not os.path.exists(str(number)):
                    open(str(number), "w").close()
                    os.kill(os.getpid(), signal.SIGKILL)
                """);
        Supplier<List<Launched>> stages = () -> List.of(
                consume(Work.class, "--backoff", "10ms", "--", "/usr/bin/python3", "half.py", Half.class.getName()),
                consume(
                        Half.class,
                        "--",
                        "jq",
                        "--arg",
                        "c",
                        Done.class.getName(),
                        "{class: $c, fields: {number: .fields.number, sum: (.fields.parts | add)}}"));
        List<Long> numbers =
                LongStream.range(0, 60).map(n -> Long.MAX_VALUE - n).boxed().toList();
        space.writeAll(numbers.stream().map(n -> new Work(n, "")).toList(), TypedSpace.FOREVER);
        List<Done> results = new ArrayList<>();

        List<Launched> first = stages.get();
        takeResults(results, 10);
        first.forEach(Launched::kill);
        List<Launched> second = stages.get();
        takeResults(results, numbers.size());

        assertThat(results)
                .containsExactlyInAnyOrderElementsOf(
                        numbers.stream().map(n -> new Done(n, 3)).toList());
        assertThat(space.readIfExists(WORK, LONG)).isEmpty();
        assertThat(space.readIfExists(Query.of(Half.class), LONG)).isEmpty();
        assertThat(space.read(DONE, Duration.ZERO)).isEmpty();
        assertThat(second).allMatch(stage -> stage.process().isAlive());
    }

    @Test
    void consume_commandsThatFail_giveReasonsAndWriteNothing() throws Exception {
        String good = "echo '{\"class\":\"" + Done.class.getName() + "\",\"fields\":{\"number\":1,\"sum\":1}}'; ";
        Map<String, String> reasons = Map.of(
                good + "seq 9999 >&2; echo no such street >&2; exit 3",
                        "exit code 3: no such street \\(earlier lines: .* 9999\\)",
                good + "echo done", "line 2 of the command's output: malformed JSON.*",
                good + good.replace("\"sum", "\"total"), "line 2 .* no field 'total'.*",
                good + "yes", ".*more than 32 MiB",
                good + "tail -f /dev/null", ".*timed out");
        reasons.keySet().forEach(action -> space.write(new Work(1, action), TypedSpace.FOREVER));
        space.write(new Work(0, good), TypedSpace.FOREVER);

        consume(
                Work.class,
                "number>0",
                "--attempts",
                "1",
                "-j",
                "5",
                "--timeout",
                "8",
                "--",
                "sh",
                "-c",
                "eval \"$(jq -r .fields.action)\"");

        await().atMost(LONG).until(() -> space.dead(WORK).count() == reasons.size());
        space.dead(WORK)
                .forEach(dead -> assertThat(dead.reason())
                        .matches(reasons.get(dead.entry().action())));
        assertThat(space.contents(DONE)).isEmpty();
        assertThat(space.contents(WORK)).containsExactly(new Work(0, good));
    }

    @Test
    void consume_interruptedWithItsCommands_returnsTheEntriesUncounted() throws Exception {
        space.writeAll(List.of(new Work(1, "x".repeat(200_000)), new Work(2, "")), TypedSpace.FOREVER);
        Launched consumer = consume(
                Work.class, "--attempts", "1", "-j2", "--", "sh", "-c", "echo started >&2; exec tail -f /dev/null");
        await().atMost(LONG).until(() -> Collections.frequency(consumer.err(), "started") == 2);
        List<ProcessHandle> commands = consumer.descendants();

        consumer.signal("INT");
        commands.stream()
                .filter(each -> each.info().command().orElse("").endsWith("tail"))
                .limit(1)
                .forEach(ProcessHandle::destroy);

        assertThat(consumer.awaitExit(LONG)).isEqualTo(130);
        assertThat(consumer.err()).noneMatch(line -> line.contains("waits up to"));
        await().atMost(LONG).until(() -> commands.stream().noneMatch(ProcessHandle::isAlive));
        await().atMost(LONG).until(() -> space.contents(WORK).count() == 2);
    }

    /** Starts a command that succeeds once the file "go" exists. */
    private Launched consumeSlowly(String... options) {
        String script = "echo started >&2; until test -e go; do sleep 0.1; done; echo '{\"class\":\""
                + Done.class.getName() + "\",\"fields\":{\"number\":1,\"sum\":1}}'";
        space.writeAll(List.of(new Work(1, ""), new Work(2, "")), TypedSpace.FOREVER);
        Launched consumer = consume(
                Work.class,
                Stream.concat(Stream.of(options), Stream.of("--attempts=1", "-j1", "--", "sh", "-c", script))
                        .toArray(String[]::new));
        consumer.awaitErr("started");
        return consumer;
    }

    @Test
    void consume_terminated_finishesItsCommandAndExitsWith0() throws Exception {
        Launched consumer = consumeSlowly("--grace=2m");

        consumer.signal("TERM");
        consumer.awaitErr("The consumer of " + Work.class.getName() + " waits up to 120 s");
        Files.createFile(folder.resolve("go"));

        assertThat(consumer.awaitExit(LONG)).isZero();
        assertThat(space.contents(DONE)).hasSize(1);
        assertThat(space.contents(WORK)).containsExactly(new Work(2, ""));
    }

    @Test
    void consume_terminatedPastItsGrace_endsTheCommandAndReturnsTheEntry() throws Exception {
        Launched consumer = consumeSlowly("--grace=300ms");
        List<ProcessHandle> commands = consumer.descendants();

        consumer.signal("TERM");

        assertThat(consumer.awaitExit(LONG)).isEqualTo(143);
        assertThat(consumer.err()).anyMatch(line -> line.contains("gives up 1 entry"));
        await().atMost(LONG).until(() -> commands.stream().noneMatch(ProcessHandle::isAlive));
        assertThat(space.contents(WORK)).hasSize(2);
    }

    @Test
    void consume_conditionWithAMistake_isRefused() throws Exception {
        var random = new Random(1);
        List<MistakenConditions.Order> orders = MistakenConditions.orders(random, 8);
        space.writeAll(orders, TypedSpace.FOREVER);

        for (MistakenConditions.Mistake mistake : MistakenConditions.sparing(orders.get(0), random)) {
            Launched consumer = consume(MistakenConditions.Order.class, mistake.condition(), "--", "true");
            assertThat(consumer.awaitExit(LONG)).as(mistake.condition()).isEqualTo(2);
        }

        assertThat(space.contents(Query.of(MistakenConditions.Order.class))).hasSize(8);
    }

    @Test
    void consume_withForce_startsDespiteADoubtfulCondition() {
        space.writeAll(MistakenConditions.orders(new Random(1), 1), TypedSpace.FOREVER);

        Launched consumer = consume(
                MistakenConditions.Order.class,
                "state!=LOST",
                "--force",
                "--lease=1h",
                "--timeout=1h30m",
                "--",
                "true");

        consumer.awaitErr("Consuming");
    }

    @Test
    void consume_killed_leavesNoCommand() {
        assertKillLeavesNoCommand(consumeSlowly());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bin/dash", "/bin/busybox"})
    void consume_withoutBash_runsAProgramAndLeavesNoneWhenKilled(Path shell) throws Exception {
        assumeTrue(Files.isExecutable(shell), "needs " + shell);
        Files.createSymbolicLink(folder.resolve("sh"), shell);
        for (String tool : List.of("env", "grep", "sleep")) {
            Files.createSymbolicLink(folder.resolve(tool), Path.of("/usr/bin", tool));
        }
        space.write(new Work(1, "it's me"), TypedSpace.FOREVER);

        Launched consumer = Launched.on(
                List.of("env", "PATH=" + folder),
                folder,
                List.of(),
                null,
                "consume",
                "--tracker=" + tracker.address(),
                "shop",
                Work.class.getName(),
                "--",
                "sh",
                "-c",
                "grep \"it's me\" > entry; sleep 1000 & : > started; wait");
        all.add(consumer);

        await().atMost(LONG)
                .until(() -> Files.exists(folder.resolve("started"))
                        || !consumer.process().isAlive());
        assertThat(folder.resolve("entry")).as("%s", consumer.err()).isNotEmptyFile();
        assertKillLeavesNoCommand(consumer);
    }

    private static void assertKillLeavesNoCommand(Launched consumer) {
        List<ProcessHandle> commands = consumer.descendants();

        consumer.kill();

        try { // a process that has ended has no command, even if nobody reaps it
            await().atMost(LONG)
                    .until(() -> commands.stream()
                            .allMatch(each -> each.info().command().isEmpty()));
        } finally {
            commands.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void consume_withExitCodesThatDecide_rejectsAndPostpones(boolean hasPolicy) throws Exception {
        space.writeAll(List.of(new Work(65, ""), new Work(75, ""), new Work(1, "")), TypedSpace.FOREVER);
        List<String> arguments = new ArrayList<>(List.of("--attempts=2", "--backoff=50ms", "-j1"));
        if (hasPolicy) {
            arguments.add("--policy=" + SourceCheckout.file("policy/programs.policy"));
        }
        arguments.addAll(List.of("--reject-on=64,65", "--postpone-on=75", "--", "sh", "-c"));
        arguments.add("code=$(jq .fields.number); echo attempt $GRIDSPACE_ATTEMPT of $code >&2; exit $code");

        Launched consumer = consume(Work.class, arguments.toArray(String[]::new));

        await().atMost(LONG)
                .until(() -> space.dead(WORK).count() == 2
                        && consumer.err().stream()
                                        .filter(line -> line.endsWith("attempt 1 of 75"))
                                        .count()
                                > 2);
        assertThat(space.dead(WORK).map(dead -> dead.attempts() + ", " + dead.reason()))
                .containsExactly("1, exit code 65: attempt 1 of 65", "2, exit code 1: attempt 2 of 1");
    }

    @ParameterizedTest
    @CsvSource({
        "--retry-for=1h --attempts=3, use one of them",
        "--retry-for=3600, unit",
        "--retry-for=1h --backoff=0, more than zero",
        "--lease=3600, 3600s",
        "--reject-on=0, from 1 to 255",
        "--reject-on=3 --postpone-on=3, different"
    })
    void consume_withOptionsThatMakeNoSense_saysWhy(String options, String message) throws Exception {
        Launched consumer = consume(Work.class, (options + " -- cat").split(" "));

        assertThat(consumer.awaitExit(LONG)).isEqualTo(2);
        assertThat(String.join("\n", consumer.err())).contains(message);
    }

    @Test
    void consume_withWait_outlastsASpaceThatIsMissingAtTheStartAndLater() throws Exception {
        Launched consumer = null;
        for (int round = 0; round < 2; round++) {
            space.standard().client().close();
            host.close();
            if (consumer == null) {
                List<String> limits =
                        List.of("-Dgridspace.timeout.session-lease=1s", "-Dgridspace.timeout.space-outage=100");
                consumer =
                        launch(limits, "consume", Work.class.getName(), "--wait", "--connect-timeout=1s", "--", "true");
            }
            List<String> said = consumer.err();
            String waiting = round == 0 ? "without a limit" : "which is unreachable";
            await().atMost(LONG).until(() -> said.stream().anyMatch(line -> line.contains(waiting)));

            startSpace();
            space.write(new Work(1, ""), TypedSpace.FOREVER);

            await().atMost(LONG).until(() -> space.readIfExists(WORK, LONG).isEmpty());
        }
        assertThat(consumer.err())
                .filteredOn(line -> line.contains("has found a new space"))
                .hasSize(1);
    }

    @Test
    void consume_outputThatArrivesAfterTheExit_isCommittedWhole() throws Exception {
        space.write(new Work(1, ""), TypedSpace.FOREVER);
        String result = "{\"class\":\"" + Done.class.getName() + "\",\"fields\":{\"number\":1,\"sum\":1}}";

        consume(
                Work.class,
                "--",
                "sh",
                "-c",
                "(tail --pid=$$ -s0.1 -f /dev/null; yes \"$0\" | head -n 5000) &",
                result);

        assertThat(space.takeAll(DONE, 9_000, LONG)).hasSize(5_000);
    }

    @ParameterizedTest
    @CsvSource({"pyhton3, pyhton3", "/usr/bin/python3, ship.py"})
    void consume_programOrScriptThatDoesNotExist_claimsNothing(String program, String missing) throws Exception {
        space.write(new Work(1, ""), TypedSpace.FOREVER);

        Launched consumer = consume(Work.class, "--", program, "ship.py");

        assertThat(consumer.awaitExit(LONG)).isEqualTo(2);
        assertThat(consumer.err()).singleElement().asString().contains(missing);
        assertThat(space.contents(WORK)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void consume_commandThatCannotStart_stopsWithoutUsingAnAttempt(boolean hasPolicy) throws Exception {
        Path script = Files.writeString(folder.resolve("ship"), "#!/bin/sh\r\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        String policy = "--policy=" + SourceCheckout.file("policy/programs.policy");
        space.writeAll(Collections.nCopies(9, new Work(1, "")), TypedSpace.FOREVER);

        Launched consumer = hasPolicy
                ? consume(Work.class, "--attempts=1", "-j1", policy, "--", "sh", "-c", "no-such-shipper")
                : consume(Work.class, "--attempts=1", "-j2", "--", "./ship");

        assertThat(consumer.awaitExit(LONG)).isEqualTo(2);
        assertThat(consumer.err()).anyMatch(line -> line.matches(".*cannot start: exit code 12.*ship.*"));
        assertThat(space.dead(WORK)).isEmpty();
        await().atMost(LONG).until(() -> space.contents(WORK).count() == 9);
    }

    @Test
    void consume_exitCode127AfterASuccess_isAFailedAttempt() {
        space.writeAll(List.of(new Work(0, ""), new Work(127, ""), new Work(126, "")), TypedSpace.FOREVER);

        consume(Work.class, "--attempts=1", "-j1", "--", "sh", "-c", "exit $(jq .fields.number)");

        await().atMost(LONG).until(() -> space.dead(WORK).count() == 2);
    }

    @Test
    void consume_withAPolicy_runsTheCommandInItsSandbox() throws Exception {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path secret = Files.writeString(folder.resolve("secret"), "5");
        Path scripts = Files.createDirectory(folder.resolve("scripts"));
        Path script = Files.writeString(scripts.resolve("run.sh"), """
                set -e
                sum=$(eval "$(jq -r .fields.action)")
                echo '{"class":"%s","fields":{"number":1,"sum":'$sum'}}'
                """.formatted(Done.class.getName()));
        Path policy = Files.copy(SourceCheckout.file("policy/programs.policy"), folder.resolve("tasks.policy"));
        space.writeAll(List.of(new Work(1, "echo 7"), new Work(2, "cat " + secret)), TypedSpace.FOREVER);
        String[] arguments = {"--policy", policy.toString(), "-j1", "--attempts", "1", "--", "sh", script.toString()};

        Launched refused = consume(Work.class, arguments);
        assertThat(refused.awaitExit(LONG)).isEqualTo(3);
        assertThat(String.join("\n", refused.err())).contains("run.sh", "FilePermission");
        Files.writeString(
                policy,
                Files.readString(policy) + "grant { permission java.io.FilePermission \"" + scripts
                        + "/-\", \"read\"; };");
        consume(Work.class, arguments);

        List<Done> results = new ArrayList<>();
        takeResults(results, 1);
        assertThat(results).containsExactly(new Done(1, 7));
        await().atMost(LONG).until(() -> space.dead(WORK).count() == 1);
        assertThat(space.dead(WORK).toList().get(0).reason()).contains("exit code 1", "secret");
    }

    @Test
    void write_aMillionLinesInASmallHeap_writesThemAll() throws Exception {
        int lines = 1_000_000;
        Launched writer = launch(List.of("-Xmx48m"), "write", Done.class.getName(), "--stdin");
        CompletableFuture<Void> fed = CompletableFuture.runAsync(() -> {
            try (var in = new PrintStream(
                    new BufferedOutputStream(writer.process().getOutputStream()), false, StandardCharsets.UTF_8)) {
                IntStream.range(0, lines).forEach(n -> in.println("{\"number\":" + n + ",\"sum\":1}"));
                in.println("{\"number\":");
            }
        });

        long sum = 0;
        List<Done> some = new ArrayList<>();
        for (int count = 0; count < lines; count += some.size()) {
            some.clear();
            takeResults(some, 10_000);
            sum += some.stream().mapToLong(Done::number).sum();
        }

        fed.get();
        assertThat(sum).isEqualTo((long) lines * (lines - 1) / 2);
        assertThat(writer.awaitExit(LONG)).isEqualTo(1);
        assertThat(String.join("\n", writer.err())).contains("line 1000001: ", "1,000,000 entries were written");
    }

    @Test
    void consume_thePythonWorkerOfOrders_shipsOrRejects() throws Exception {
        String orders = "org.gridspace.examples.orders.";
        launch(
                        List.of(),
                        "consume",
                        orders + "PaidOrder",
                        "--attempts=1",
                        "--",
                        "/usr/bin/python3",
                        SourceCheckout.file("examples/orders/ship.py").toString())
                .awaitErr("The space has no class");
        for (String address : List.of("", "4 Fir Way")) {
            launch(
                    List.of(),
                    "write",
                    orders + "PaidOrder",
                    "shop=string:mine",
                    "id=string:B-1",
                    "address=string:" + address);
        }

        launch(List.of(), "take", orders + "Shipment", "--timeout=2m").awaitOut("  order=\"B-1\"");
        Launched dead = launch(List.of(), "dead", "--timeout=2m");
        assertThat(dead.awaitExit(LONG)).isZero();
        assertThat(String.join("\n", dead.out())).contains("exit code 1: the address is empty");
    }

    static final class Moved {
        record Work(long number) {}
    }

    @Test
    void consume_entriesWaitUnderAnotherFullName_saysSo() throws Exception {
        space.write(new Moved.Work(1), TypedSpace.FOREVER);
        space.write(new Work(2, ""), TypedSpace.FOREVER);

        Launched run = consume(Work.class, "--", "true");

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(run.err())
                        .anyMatch(
                                line -> line.contains("cannot see 1 waiting entry of " + Moved.Work.class.getName())));
    }
}
