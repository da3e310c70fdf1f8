package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;

class JitOptionsTest {
    @Test
    void worker_hasTheSameOptionsAsTheLauncher() throws IOException {
        assertThat(Files.readString(SourceCheckout.file("gridspace")).split("\\s+", -1))
                .containsAll(JitOptions.WORKER);
    }
}
