package org.gridspace.grid.naming;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(OS.WINDOWS)
class ValueNamerIT {
    /** Suspends all threads of this process, as a long garbage collection does. */
    private record Suspends(int seconds) {
        @Override
        public String toString() {
            String script = "kill -STOP $PPID; sleep " + seconds + "; kill -CONT $PPID";
            try {
                Process shell = new ProcessBuilder("sh", "-c", script).start();
                return "exit code " + shell.onExit().join().exitValue();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void nameOf_processPausesForLongerThanTheTimeout_keepsTheName() {
        assertThat(new ValueNamer(Duration.ofSeconds(3)).nameOf(new Suspends(4)))
                .isEqualTo("exit code 0");
    }
}
