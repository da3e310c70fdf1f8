package org.gridspace.worker.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.junit.jupiter.api.Test;

public class OutputForwarderTest {
    private final QueuedTaskEntry task = QueuedTaskEntry.template(UUID.randomUUID(), 3);
    private final ResultEntry result = new ResultEntry();

    /** A fake master that wants the output, does not want it, or has not decided yet. */
    public static class Paper implements OutputForwarder.Destination {
        final CompletableFuture<Boolean> word = new CompletableFuture<>();
        final List<String> sent = new ArrayList<>();
        final StringBuilder logged = new StringBuilder();
        private int asked;

        Paper() {}

        public Paper(boolean wanted) {
            word.complete(wanted);
        }

        @Override
        public CompletableFuture<Boolean> isWantedByMaster() {
            asked++;
            return word;
        }

        @Override
        public void send(OutputEntry entry) {
            assertThat(entry.last).isNull();
            sent.add(entry.text);
        }

        @Override
        public void log(String lines) {
            logged.append(lines);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    @Test
    void end_nothingPrinted_asksNobodyAndSendsNothing() {
        var paper = new Paper(true);
        var outputForwarder = new OutputForwarder(task, "w", paper);
        outputForwarder.beat();
        assertThat(outputForwarder.end(result)).isNull();
        assertThat(result.lastOutput).isNull();
        assertThat(paper.asked).isZero();
    }

    @Test
    void beat_lineThatIsNotWhole_waitsForItsRest() {
        var paper = new Paper(true);
        var outputForwarder = new OutputForwarder(task, "w", paper);
        byte[] text = bytes("one\ntwo\nthr€e");
        outputForwarder.add(java.util.Arrays.copyOf(text, text.length - 3), 0); // splits the euro sign
        outputForwarder.beat();
        outputForwarder.beat();
        assertThat(paper.sent).containsExactly("one\ntwo\n");
        outputForwarder.add(java.util.Arrays.copyOfRange(text, text.length - 3, text.length), 12);

        OutputEntry rest = outputForwarder.end(result);

        assertThat(rest.text).isEqualTo("thr€e");
        assertThat(rest.number).isEqualTo(3);
        assertThat(rest.worker).isEqualTo("w");
        assertThat(rest.leftOut).isEqualTo(12);
        assertThat(rest.last).isTrue();
        assertThat(result.lastOutput).isEmpty();
        assertThat(paper.logged).hasToString("one\ntwo\nthr€e");
    }

    @Test
    void beat_masterNotHeardYet_keepsWhatWaits() {
        var paper = new Paper();
        var outputForwarder = new OutputForwarder(task, "w", paper);
        outputForwarder.add(bytes("one\n"), 0);
        outputForwarder.beat();
        assertThat(paper.sent).isEmpty();
        paper.word.complete(true);
        outputForwarder.beat();
        assertThat(paper.sent).containsExactly("one\n");
    }

    @Test
    void end_masterDoesNotWantIt_isLoggedOnly() {
        var paper = new Paper(false);
        var outputForwarder = new OutputForwarder(task, "w", paper);
        outputForwarder.add(bytes("one\n"), 0);
        outputForwarder.beat();
        outputForwarder.add(bytes("two"), 0);
        assertThat(outputForwarder.end(result)).isNull();
        assertThat(result.lastOutput).isNull();
        assertThat(paper.sent).isEmpty();
        assertThat(paper.logged).hasToString("one\ntwo");
    }

    @Test
    void beat_spaceThatTakesNoOutput_isNoFailureOfTheTask() {
        var paper = new Paper(true) {
            @Override
            public void send(OutputEntry entry) {
                throw new IllegalArgumentException("too large");
            }
        };
        var outputForwarder = new OutputForwarder(task, "w", paper);
        outputForwarder.add(bytes("one\n"), 0);
        outputForwarder.beat();
        outputForwarder.add(bytes("two"), 0);
        assertThat(outputForwarder.end(result).text).isEqualTo("two");
        assertThat(paper.logged).hasToString("one\ntwo");
    }

    @Test
    void add_moreThanMayWait_isSentAtOnce() {
        var paper = new Paper(true);
        var outputForwarder = new OutputForwarder(task, "w", paper);
        String line = "x".repeat(OutputForwarder.MAX_BUFFERED_BYTES - 1) + "\n";
        outputForwarder.add(bytes(line), 0);
        assertThat(paper.sent).isEmpty();
        outputForwarder.add(bytes("y"), 0);
        assertThat(paper.sent).containsExactly(line);
    }

    @Test
    void end_subtask_belongsToItsRootWhichGoesOn() {
        var paper = new Paper(true);
        QueuedTaskEntry part = QueuedTaskEntry.subtask(UUID.randomUUID(), 77);
        part.root = 5;
        var outputForwarder = new OutputForwarder(part, "w", paper);
        outputForwarder.add(bytes("part\n"), 0);
        OutputEntry rest = outputForwarder.end(result);
        assertThat(rest.number).isEqualTo(5);
        assertThat(rest.last).isNull();
    }
}
