package org.gridspace.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkerCommandLineTest {
    @Test
    void collector_thatTheEnvironmentNames_isTheOnlyOne() {
        assertThat(WorkerCommandLine.collector(Map.of("JAVA_TOOL_OPTIONS", "-Xss1m -XX:+UseG1GC")))
                .isEmpty();
        assertThat(WorkerCommandLine.collector(Map.of("JDK_JAVA_OPTIONS", "-XX:+UseZGC")))
                .isEmpty();
    }

    @Test
    void collector_whereOtherOptionsAreNamed_isTheSerialOne() {
        assertThat(WorkerCommandLine.collector(
                        Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseLargePages -XX:+DisableExplicitGC")))
                .containsExactly("-XX:+UseSerialGC");
    }
}
