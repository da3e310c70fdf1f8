package org.gridspace.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.gridspace.server.replication.ratis.LogApplierWakeUpSignal;
import org.gridspace.server.replication.ratis.PrivateFieldAccessor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the signal that wakes the thread that applies log entries, and checks that Ratis uses it. */
class KeptSignalTest {
    @Test
    void await_signalledBefore_returnsAtOnceAndOnlyOnce() throws Exception {
        var signal = new LogApplierWakeUpSignal("test");
        signal.signal();
        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void signal_whileWaiting_wakes() throws Exception {
        var signal = new LogApplierWakeUpSignal("test");
        var woken = new CompletableFuture<Boolean>();
        var thread = new Thread(() -> {
            try {
                signal.await();
                woken.complete(true);
            } catch (InterruptedException e) {
                woken.completeExceptionally(e);
            }
        });
        thread.start();
        await().until(() -> thread.getState() == Thread.State.WAITING);

        signal.signal();

        assertThat(woken.join()).isTrue();
    }

    @Test
    void host_thatKeepsASpace_hasNoThreadThatPolls(@TempDir Path directory) throws Exception {
        UUID space = UUID.randomUUID();
        try (Place place = Place.founded(directory, space, config -> config)) {
            Object replica = place.host().ratis().server().getDivision(RaftGroupId.valueOf(space));
            Object updater = ((Supplier<?>)
                            PrivateFieldAccessor.of(PrivateFieldAccessor.of(replica, "state"), "stateMachineUpdater"))
                    .get();

            // It is replaced when the first entry is applied.
            await().until(() -> PrivateFieldAccessor.of(updater, "awaitForSignal") instanceof LogApplierWakeUpSignal);
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().startsWith("JvmPauseMonitor"));
            place.submitAll(1, 10, 0);
        }
    }
}
