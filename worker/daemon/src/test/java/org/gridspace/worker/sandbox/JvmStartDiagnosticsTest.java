package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JvmStartDiagnosticsTest {
    @Test
    void explain_jvmFailsWithoutOperatorsOptions_givesOnlyItsReason() {
        List<String> output = List.of("Error occurred during initialization of VM", "Too small maximum heap");

        assertThat(JvmStartDiagnostics.explain(output, List.of()).orElseThrow())
                .endsWith("does not start: Too small maximum heap");
    }

    @Test
    void explain_bubblewrapFails_doesNotBlameTheOptions() {
        List<String> output = List.of("bwrap: setting up uid map: Permission denied");

        assertThat(JvmStartDiagnostics.explain(output, List.of("-Xss4m"))).isEmpty();
    }
}
