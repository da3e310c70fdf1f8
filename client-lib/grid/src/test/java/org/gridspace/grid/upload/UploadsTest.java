package org.gridspace.grid.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.RejectedExecutionException;
import org.gridspace.failure.GridUnavailable;
import org.junit.jupiter.api.Test;

class UploadsTest {
    private final GridUnavailable failure = new GridUnavailable("cannot upload", null);

    @Test
    void run_interruptedDuringTheUpload_isARejection() {
        assertThatThrownBy(() -> Uploads.run(() -> {
                    Thread.currentThread().interrupt();
                    throw failure;
                }))
                .isInstanceOf(RejectedExecutionException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void run_gridIsLostAfterAnEarlierInterrupt_reportsTheLoss() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> Uploads.run(() -> {
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(Thread.interrupted()).isTrue();
    }
}
