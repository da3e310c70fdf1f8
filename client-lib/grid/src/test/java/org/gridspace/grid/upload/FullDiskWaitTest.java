package org.gridspace.grid.upload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FullDiskWaitTest {
    private final List<String> printed = new ArrayList<>();
    private final FullDiskWait running = new FullDiskWait(() -> true, printed::add, Long.MAX_VALUE);

    @Test
    void await_diskThatIsFreedLater_saysWhyOnceAndUploadsAgain() throws Exception {
        var checks = new AtomicInteger();
        assertThat(running.await(() -> checks.incrementAndGet() <= 2, "0 MiB are free", 2, System.nanoTime()))
                .isTrue();
        assertThat(checks).hasValue(3);
        assertThat(printed).singleElement().asString().startsWith("Waiting for disk space: 0 MiB are free.");
    }

    @Test
    void await_valueTooLargeForADiskThatIsNotFull_uploadsOnlyOnceMore() throws Exception {
        assertThat(running.await(() -> false, "", 1, System.nanoTime())).isTrue();
        assertThat(running.await(() -> false, "", 2, System.nanoTime())).isFalse();
        assertThat(printed).isEmpty();
    }

    @Test
    void await_jobThatIsNotRunning_givesUpAtOnce() throws Exception {
        var fresh = new FullDiskWait(() -> false, printed::add, Long.MAX_VALUE);
        assertThat(fresh.await(() -> true, "", 1, System.nanoTime())).isFalse();
        assertThat(printed).isEmpty();
    }

    @Test
    void await_diskThatStaysFull_givesUpAtTheLimit() throws Exception {
        assertThat(new FullDiskWait(() -> true, printed::add, 1_000_000).await(() -> true, "", 1, System.nanoTime()))
                .isFalse();
    }
}
