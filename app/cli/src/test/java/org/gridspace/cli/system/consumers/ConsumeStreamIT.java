package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Unpacked;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code gridspace consume --stream} and the Python module as processes, against a space in this process. */
class ConsumeStreamIT extends ShopWithCommands {
    private static final Query<Work> WORK = Query.of(Work.class);
    private static final String PYTHON = "/usr/bin/python3";

    /** Runs each entry's action as Python code, and then returns the entry's number and attempt. */
    private static final String WORKER = """
            import gridspace, os, sys, time

            def wait_for_go():
                print("started")
                while not os.path.exists("go"):
                    time.sleep(0.05)

            def handle(entry):
                result = gridspace.entry(sys.argv[1], {"number": entry["fields"]["number"], "sum": entry["attempt"]})
                exec(entry["fields"]["action"])
                return result

            gridspace.serve(handle)
            print("the input has ended")
            """;

    record Work(long number, String action) {}

    @BeforeEach
    void copyModule() throws IOException {
        Files.copy(SourceCheckout.file("examples/python/gridspace.py"), folder.resolve("gridspace.py"));
        Files.writeString(folder.resolve("worker.py"), WORKER);
    }

    private Launched consumeWithWorker(String... options) {
        return consume(
                Work.class,
                Stream.concat(
                                Stream.of(options),
                                Stream.of("--stream", "--", PYTHON, "worker.py", Done.class.getName()))
                        .toArray(String[]::new));
    }

    private Launched consumeUntilGo() {
        space.writeAll(List.of(new Work(1, "wait_for_go()"), new Work(2, "")), TypedSpace.FOREVER);
        Launched consumer = consumeWithWorker("--attempts=1", "-j1", "--grace=2m");
        consumer.awaitErr("started");
        return consumer;
    }

    /** A process that has ended has no command, even if nobody reaps it. */
    private static void awaitEnd(List<ProcessHandle> processes) {
        try {
            await().atMost(LONG)
                    .until(() -> processes.stream()
                            .allMatch(each -> each.info().command().isEmpty()));
        } finally {
            processes.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void noClaimAhead_inABacklogOfQuickEntries_holdsOnlyTheRunningOne() {
        space.writeAll(
                LongStream.range(0, 4_000)
                        .mapToObj(number -> new Work(number, number == 2_000 ? "wait_for_go()" : ""))
                        .toList(),
                TypedSpace.FOREVER);
        Launched consumer = consumeWithWorker("--no-claim-ahead", "-j1");

        await().atMost(LONG).pollInterval(Duration.ofMillis(5)).until(() -> {
            assertThat(space.count(Query.of(Work.class)).held()).isLessThanOrEqualTo(1);
            return consumer.err().stream().anyMatch(line -> line.contains("started"));
        });
    }

    @Test
    void stream_badEntriesAmongGoodOnes_failsOnlyTheBadOnes() {
        Map<String, String> reasons = Map.of(
                "1 / 0", "ZeroDivisionError: division by zero",
                "raise gridspace.Reject('no address')", "no address",
                "print('out of memory'); os._exit(3)", "exit code 3: out of memory",
                "result['fields']['total'] = 1", "result 1 of the command's answer: ",
                "result['fields']['sum'] = object()", "TypeError: ",
                "wait_for_go()", "the command was killed because it timed out");
        List<Work> good = LongStream.range(0, 300)
                .mapToObj(n -> new Work(n, n % 100 == 0 ? "print('stray'); os.system('echo stray; cat')" : ""))
                .toList();
        reasons.keySet().forEach(action -> space.write(new Work(-1, action), TypedSpace.FOREVER));
        space.writeAll(good, TypedSpace.FOREVER);

        consumeWithWorker("--attempts=1", "-j2", "--timeout=8");

        await().atMost(LONG)
                .until(() -> space.dead(WORK).count() + space.contents(DONE).count() == reasons.size() + good.size());
        assertThat(space.contents(DONE))
                .containsExactlyInAnyOrderElementsOf(
                        good.stream().map(work -> new Done(work.number(), 1)).toList());
        space.dead(WORK)
                .forEach(dead -> assertThat(dead.reason())
                        .startsWith(reasons.get(dead.entry().action())));
    }

    @Test
    void stream_postponedAndFailedOnce_countsOnlyTheFailure() throws Exception {
        String postpone = "if not os.path.exists('seen'): os.mkdir('seen'); raise gridspace.Postpone('10ms')";
        space.writeAll(List.of(new Work(1, postpone), new Work(2, "assert entry['attempt'] > 1")), TypedSpace.FOREVER);

        consumeWithWorker("--backoff=10ms");

        await().atMost(LONG).until(() -> space.contents(DONE).count() == 2);
        assertThat(space.contents(DONE)).containsExactlyInAnyOrder(new Done(1, 1), new Done(2, 2));
    }

    @Test
    void stream_bannerAndDelaysWithoutAUnit_usesNoAttempt() throws Exception {
        Files.writeString(
                folder.resolve("worker.py"), "import datetime\nprint('loading the model', flush=True)\n" + WORKER);
        String postpone = "if not os.path.exists('seen%1$d'): os.mkdir('seen%1$d'); raise gridspace.Postpone(%2$s)";
        List<String> delays = List.of("1", "0.05", "-1", "datetime.timedelta(milliseconds=20)");
        for (int i = 0; i < delays.size(); i++) {
            space.write(new Work(i, String.format(Locale.ROOT, postpone, i, delays.get(i))), TypedSpace.FOREVER);
        }

        Launched consumer = consumeWithWorker("--attempts=1", "-j1");

        await().atMost(LONG)
                .until(() -> space.dead(WORK).count() + space.contents(DONE).count() == delays.size());
        assertThat(space.dead(WORK)).isEmpty();
        consumer.awaitErr("loading the model");
    }

    @Test
    void stream_terminated_finishesTheEntryAndEndsTheInput() throws Exception {
        Launched consumer = consumeUntilGo();
        List<ProcessHandle> commands = consumer.descendants();

        consumer.signal("TERM");
        consumer.awaitErr("The consumer of " + Work.class.getName() + " waits up to");
        Files.createFile(folder.resolve("go"));

        assertThat(consumer.awaitExit(LONG)).isZero();
        assertThat(consumer.err()).contains("the input has ended");
        assertThat(space.contents(DONE)).containsExactly(new Done(1, 1));
        awaitEnd(commands);
    }

    @Test
    void stream_interrupted_endsTheCommandAndReturnsTheEntry() throws Exception {
        Launched consumer = consumeUntilGo();
        List<ProcessHandle> commands = consumer.descendants();

        consumer.signal("INT");

        assertThat(consumer.awaitExit(LONG)).isEqualTo(130);
        awaitEnd(commands);
        await().atMost(LONG).until(() -> space.contents(WORK).count() == 2);
    }

    @Test
    void stream_killed_leavesNoCommand() {
        Launched consumer = consumeUntilGo();
        List<ProcessHandle> commands = consumer.descendants();

        consumer.kill();

        awaitEnd(commands);
    }

    @Test
    void stream_commandThatCannotStart_stopsWithoutUsingAnAttempt() throws Exception {
        space.write(new Work(1, ""), TypedSpace.FOREVER);

        Launched consumer = consume(Work.class, "--attempts=1", "--stream", "--", "sh", "-c", "no-such-shipper");

        assertThat(consumer.awaitExit(LONG)).isEqualTo(2);
        assertThat(consumer.err()).anyMatch(line -> line.matches(".*cannot start: exit code 127.*no-such-shipper.*"));
        assertThat(space.dead(WORK)).isEmpty();
    }

    @Test
    void producer_repeatedKeyBadEntryAndFork_confirmsEachAndContinues(@TempDir Path home) throws Exception {
        Files.writeString(folder.resolve("producer.py"), """
                import gridspace, os, sys
                program, tracker, done = sys.argv[1:]
                with gridspace.Producer("shop", "--tracker", tracker, program=program) as shop:
                    print(shop.write(done, {"number": 1, "sum": 1}, once="first"))
                    print(shop.write(done, {"number": 2, "sum": 2}, once="first"))
                    try:
                        shop.write(done, {"total": 3})
                    except OSError:
                        print("refused")
                    print(shop.write(done, {"number": 4, "sum": 4}), flush=True)
                    if os.fork() == 0:
                        shop.write(done, {"number": 5, "sum": 5})
                        sys.exit(0)
                    os.wait()
                    shop.write(done, {"number": 6, "sum": 6})
                """);

        Launched producer = Launched.byLauncher(
                Path.of(PYTHON),
                Path.of(System.getProperty("java.home")),
                folder,
                "producer.py",
                Unpacked.into(home).launcher().toString(),
                tracker.address().toString(),
                Done.class.getName());
        all.add(producer);

        assertThat(producer.awaitExit(LONG)).as("%s", producer.err()).isZero();
        assertThat(producer.out()).containsExactly("True", "False", "refused", "True");
        assertThat(String.join("\n", producer.err())).contains("total");
        assertThat(space.contents(DONE))
                .containsExactly(new Done(1, 1), new Done(4, 4), new Done(5, 5), new Done(6, 6));
    }

    @Test
    void stream_withAPolicy_isRefused() throws Exception {
        Launched consumer = consumeWithWorker("--policy=ship.policy");

        assertThat(consumer.awaitExit(LONG)).isEqualTo(2);
        assertThat(String.join("\n", consumer.err())).contains("--stream", "--policy");
    }
}
