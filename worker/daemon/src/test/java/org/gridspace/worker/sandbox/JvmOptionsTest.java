package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings.SecurityMode;
import org.junit.jupiter.api.Test;

class JvmOptionsTest {
    @Test
    void guard_fromJava26On_allowsFinalFieldMutation() {
        String option = "--enable-final-field-mutation=ALL-UNNAMED";

        assertThat(JvmOptions.guard(SecurityMode.NONE, 25)).doesNotContain(option);
        assertThat(JvmOptions.guard(SecurityMode.NONE, 26)).contains(option);
    }
}
