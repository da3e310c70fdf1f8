package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JvmOptionsTest {
    @Test
    void guard_fromJava26On_allowsFinalFieldMutation() {
        String option = "--enable-final-field-mutation=ALL-UNNAMED";

        assertThat(JvmOptions.withoutWarnings(25)).doesNotContain(option);
        assertThat(JvmOptions.withoutWarnings(26)).contains(option);
    }
}
