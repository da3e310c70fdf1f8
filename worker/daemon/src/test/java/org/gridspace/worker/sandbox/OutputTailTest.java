package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class OutputTailTest {
    @Test
    void crashReport_always_namesTheFrameAndOmitsSeparatorsAndDetails() {
        byte[] report = """
                #
                # A fatal error has been detected by the Java Runtime Environment:
                #
                #  SIGSEGV (0xb) at pc=0x7f01, pid=2, tid=9
                #
                # JRE version: OpenJDK Runtime Environment
                # Java VM: OpenJDK 64-Bit Server VM
                # Problematic frame:
                # C  [libc.so.6+0x1234]  strlen+0x1d
                #
                # Core dump will be written. Default location: /var/cores
                """.getBytes(StandardCharsets.UTF_8);
        var tail = new OutputTail(new ByteArrayInputStream(report), 1 << 20, 0, () -> {});

        tail.run();

        assertThat(tail.crash()).startsWith("SIGSEGV").endsWith("strlen+0x1d");
        assertThat(tail.lines()).last().asString().endsWith("strlen+0x1d");
    }
}
