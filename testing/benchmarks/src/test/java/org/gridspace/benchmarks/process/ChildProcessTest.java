package org.gridspace.benchmarks.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ChildProcessTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    /** The main class of a supervised process. */
    public static final class Quiet {
        private Quiet() {}

        /** Returns immediately, or throws an exception if there is an argument. */
        public static void main(String[] args) {
            if (args.length > 0) {
                throw new IllegalStateException(args[0]);
            }
        }
    }

    @Test
    void supervised_mainThatReturns_isReadyAnswersAndEndsWithItsInput() throws Exception {
        ChildProcess child =
                ChildProcess.start("quiet", JavaCommand.own().run(Supervised.class, Quiet.class.getName()));
        ProcessHandle process = ProcessHandle.of(child.pid()).orElseThrow();
        assertThat(child.awaitReady(SOON)).isEmpty();
        child.send("heap");
        assertThat(child.answer(SOON)).matches("heap [1-9][0-9]+");
        child.close();
        process.onExit().get(SOON.toSeconds(), TimeUnit.SECONDS);
        assertThatThrownBy(() -> child.answer(SOON))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("quiet has exited");
    }

    @Test
    void supervised_mainThatFails_saysWhy() throws Exception {
        try (ChildProcess child = ChildProcess.start(
                "failing", JavaCommand.own().run(Supervised.class, Quiet.class.getName(), "no luck"))) {
            assertThatThrownBy(() -> child.awaitReady(SOON))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("IllegalStateException: no luck");
        }
    }

    @Test
    void answer_processThatEnds_failsWithItsLastWords() throws Exception {
        try (ChildProcess child = ChildProcess.start("shell", List.of("sh", "-c", "echo one; echo two; exit 3"))) {
            assertThatThrownBy(() -> child.answer(SOON))
                    .isInstanceOf(IOException.class)
                    .hasMessage("shell has exited; last output: one | two");
        }
    }

    @Test
    void answer_interruptedByALogLine_arrivesWhole() throws Exception {
        try (ChildProcess child =
                ChildProcess.start("shell", List.of("sh", "-c", "printf @12; echo log >&2; echo 34"))) {
            assertThat(child.answer(SOON)).isEqualTo("1234");
        }
    }
}
