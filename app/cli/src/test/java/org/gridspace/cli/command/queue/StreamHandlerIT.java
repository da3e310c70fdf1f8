package org.gridspace.cli.command.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.gridspace.cli.command.queue.StreamHandler.StartTimes;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.console.each.PipedCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives entries to real commands, without a space. Each entry is a line of shell syntax, which the command runs. */
class StreamHandlerIT {
    private static final Duration LONG = Duration.ofMinutes(2);

    /** Answers with "fail", whose text tells the tests which process has answered. */
    private static final String WORKER = """
            answer() { printf '{"ticket":"%s","fail":"%s"}\\n' "$ticket" "${1:-$$}"; }
            while read -r line; do
                ticket=${line##*:\\"}; ticket=${ticket%\\"*}
                action=${line#*:\\"}
                eval "${action%%\\"*}"
            done
            : > ended
            """;

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    private StreamHandler handler;

    @AfterEach
    void stop() {
        handler.endInput();
    }

    private void start(String script, long timeoutMillis, StartTimes times) {
        var command = PipedCommand.of(
                List.of("bash", "-c", "cd \"$0\"; " + script, folder.toString()),
                timeoutMillis,
                Map.of(),
                new PipedCommand.ExitCodes(Set.of(65), Set.of(), 0));
        handler = new StreamHandler(command, times, warnings::add);
    }

    private void start() {
        start(WORKER, 0, StartTimes.DEFAULT);
    }

    private Verdict handle(String action) throws Exception {
        byte[] entry = ("{\"action\":\"" + action + "\"}\n").getBytes(StandardCharsets.UTF_8);
        return new RunningAttempt(1, false).call(() -> handler.handle(entry)).get(0);
    }

    private String failure(String action) throws Exception {
        return ((Verdict.Failed) handle(action)).reason();
    }

    private FutureTask<Object> handling(String action) {
        return new FutureTask<>(() -> handle(action));
    }

    private long answeringProcess(String action) throws Exception {
        Object outcome = handle(action);
        assertThat(outcome).isInstanceOf(Verdict.Failed.class);
        return Long.parseLong(((Verdict.Failed) outcome).reason());
    }

    private static void awaitEnd(long pid) {
        await().atMost(LONG)
                .until(() -> ProcessHandle.of(pid)
                        .flatMap(process -> process.info().command())
                        .isEmpty());
    }

    private long child() throws Exception {
        return Long.parseLong(Files.readString(folder.resolve("child")).strip());
    }

    @Test
    void handle_smallAndLargeEntries_usesOneProcess() throws Exception {
        start();

        long first = answeringProcess("answer");

        assertThat(answeringProcess("answer # " + "x".repeat(100_000))).isEqualTo(first);
        assertThat(answeringProcess("answer")).isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo no such street >&2; exit 3 | exit code 3: no such street
            kill -KILL $$                   | exit code 137
            printf '{'; exit 0              | exited without an answer
            exec >&-                        | closed its standard output
            echo $ticket; answer            | not an answer
            answer $'x\\42,\\42reject\\42:\\42y' | answer is invalid
            ticket=1; answer                | ticket
            yes                             | not an answer
            cat /dev/zero                   | more than 32 MiB
            """)
    void handle_commandMisbehaves_failsThatEntryAndRestarts(String action, String reason) throws Exception {
        start();
        long first = answeringProcess("answer");

        assertThat(failure(action)).contains(reason);

        awaitEnd(first);
        assertThat(answeringProcess("answer")).isNotEqualTo(first);
    }

    @Test
    void handle_crash_runsTheEntryOnceAndEndsWhatIsLeft() throws Exception {
        start();
        answeringProcess("answer");

        assertThat(failure("echo >> runs; tail -f /dev/null & echo $! > child; exit 1"))
                .isEqualTo("exit code 1");

        assertThat(Files.readAllLines(folder.resolve("runs"))).hasSize(1);
        awaitEnd(child());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "answer; exit 0",
                "answer; answer; tail -f /dev/null",
                "answer; until read -t 0; do :; done; exit 65"
            })
    void handle_commandMisbehavesAfterItsAnswer_doesNotFailTheNextEntry(String action) throws Exception {
        start();

        long first = answeringProcess(action);

        assertThat(answeringProcess("answer")).isNotEqualTo(first);
        assertThat(warnings).singleElement().asString().contains("without using an attempt");
    }

    @Test
    void handle_commandThatCrashesAtOnce_startsItOnceForEachEntry() throws Exception {
        start("echo >> starts; echo no model >&2; exit 1", 0, StartTimes.DEFAULT);

        assertThat(List.of(failure("answer"), failure("answer"))).containsOnly("exit code 1: no model");

        assertThat(Files.readAllLines(folder.resolve("starts"))).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo loading the model; echo; echo '[1/2] done'",
                "echo '{\"level\":\"info\"}'",
                "printf '\\377\\376\\0\\n\\351\\n'",
                "printf 'loading without a line end'"
            })
    void handle_messagesBeforeTheFirstAnswer_runsEachEntryOnceInOneProcess(String banner) throws Exception {
        start(banner + "; " + WORKER, 0, StartTimes.DEFAULT);

        long first = answeringProcess("echo >> runs; answer");

        assertThat(answeringProcess("echo >> runs; answer")).isEqualTo(first);
        assertThat(Files.readAllLines(folder.resolve("runs"))).hasSize(2);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo working; answer", "answer; echo done", "printf working; answer; seq 100"})
    void handle_messagesAroundEveryAnswer_runsEachEntryOnceInOneProcess(String action) throws Exception {
        start();
        long first = answeringProcess("answer");

        for (int i = 0; i < 5; i++) {
            assertThat(answeringProcess("echo >> runs; " + action)).isEqualTo(first);
        }

        assertThat(Files.readAllLines(folder.resolve("runs"))).hasSize(5);
        assertThat(warnings).isEmpty();
    }

    @Test
    void handle_answerWithAnEarlierTicket_failsTheAttemptWithoutRepeatingIt() throws Exception {
        start();
        answeringProcess("earlier=$ticket; answer");

        assertThat(failure("echo >> runs; ticket=$earlier; answer")).contains("ticket");

        assertThat(Files.readAllLines(folder.resolve("runs"))).hasSize(1);
        assertThat(warnings).isEmpty();
    }

    @Test
    void handle_messageAndThenAnExit_hasTheMessageInTheReason() throws Exception {
        start("echo no model; exit 1", 0, StartTimes.DEFAULT);

        assertThat(failure("answer")).isEqualTo("exit code 1: no model");
    }

    @Test
    void handle_messagesWithoutAnAnswer_timesOut() throws Exception {
        start("read -r line; while sleep 0.02; do echo working; done", 300, StartTimes.DEFAULT);

        assertThat(failure("answer")).contains("timed out", "working");
    }

    @Test
    void handle_firstAnswerWithoutATicket_failsAtOnce() throws Exception {
        start("read -r line; echo '{\"results\":[]}'; read -r line", 0, StartTimes.DEFAULT);

        assertThat(failure("answer")).contains("does not repeat the \"ticket\"");
    }

    @Test
    void handle_exitCodeThatRejects_rejectsTheEntry() throws Exception {
        start();

        assertThat(handle("exit 65")).isEqualTo(new Verdict.Rejected("exit code 65", null));
    }

    @Test
    void handle_exitCodeOfAMissingProgram_meansThatItCannotStartOnlyBeforeAnyAnswer() throws Exception {
        start();
        assertThat(handle("exit 127")).isEqualTo(new Verdict.Failed("exit code 127", null, Verdict.Cause.CANNOT_START));

        answeringProcess("answer");

        assertThat(handle("exit 127")).isEqualTo(new Verdict.Failed("exit code 127"));
    }

    @Test
    void handle_commandThatBuffersItsInput_timesOutWithAdvice() throws Exception {
        start("cat > /dev/null", 300, StartTimes.DEFAULT);

        assertThat(failure("answer")).contains("timed out", "flush=True");
    }

    @Test
    void handle_commandThatNeverReadsALargeEntry_timesOut() throws Exception {
        start("tail -f /dev/null", 100, new StartTimes(Duration.ofMillis(100), LONG));

        assertThat(failure("x".repeat(1 << 20))).contains("timed out");
    }

    @Test
    void handle_startThatOutlastsTheTimeout_warnsOnceAndSucceeds() throws Exception {
        start("until test -e go; do sleep 0.1; done; " + WORKER, 2_000, new StartTimes(LONG, Duration.ofSeconds(3)));
        FutureTask<Object> outcome = handling("answer");
        new Thread(outcome).start();

        await().atMost(LONG).until(() -> !warnings.isEmpty() || outcome.isDone());
        Files.createFile(folder.resolve("go"));

        assertThat(((Verdict.Failed) outcome.get()).reason()).containsOnlyDigits();
        assertThat(warnings).singleElement().asString().contains("3 s", "flush=True");
    }

    @Test
    void handle_interruptedBecauseTheClaimIsLost_endsAllProcesses() throws Exception {
        start();
        FutureTask<Object> outcome = handling("tail -f /dev/null & echo $! > child; : > started; wait");
        var thread = new Thread(outcome);
        thread.start();
        await().atMost(LONG).until(() -> Files.exists(folder.resolve("started")));

        thread.interrupt();

        assertThatThrownBy(outcome::get).hasCauseInstanceOf(InterruptedException.class);
        awaitEnd(child());
    }

    @Test
    void endInput_idleCommand_letsItFinish() throws Exception {
        start();
        long process = answeringProcess("answer");

        handler.endInput();

        awaitEnd(process);
        assertThat(folder.resolve("ended")).exists();
    }
}
