package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class HostFailedExceptionTest {
    @Test
    void message_noSpaceLeft_namesTheInodesToo() {
        var failure = new HostFailedException(new IOException("cannot write to log: No space left on device"), false);

        assertThat(failure).hasMessageContainingAll("cannot write to log", "inodes", "df -i");
        assertThat(failure.reason()).contains("inodes");
    }

    @Test
    void reason_anotherError_isTheCause() {
        assertThat(new HostFailedException(new IOException("Input/output error"), false).reason())
                .isEqualTo("Input/output error");
    }
}
