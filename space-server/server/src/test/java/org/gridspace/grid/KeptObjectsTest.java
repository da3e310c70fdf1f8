package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClients;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.wire.HeapRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a program keeps and removes named objects. */
class KeptObjectsTest {
    private SpaceServer server;
    private NamedHeapRegistry heaps;
    private NamedSynchronizers names;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("kept", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        startProgram();
    }

    private void startProgram() {
        heaps = new NamedHeapRegistry(Identity.ANONYMOUS, null);
        names = new NamedSynchronizers(new RemoteSpace(server.address()), heaps);
    }

    private void endProgram() throws Exception {
        heaps.forget();
        SpaceClients.shared(server.address()).close();
    }

    @AfterEach
    void stop() throws Exception {
        endProgram();
        server.close();
    }

    private List<String> leave() throws InterruptedException {
        List<String> lostChanges = new CopyOnWriteArrayList<>();
        names.leave(lostChanges::add);
        return lostChanges;
    }

    @Test
    void map_thatAnEarlierProgramHasKept_hasItsContents() throws Exception {
        heaps.keep(names.map("visits"));
        names.map("visits").put("home", 1);
        endProgram();
        startProgram();

        assertThat(names.map("visits")).containsEntry("home", 1);
        assertThat(leave()).isEmpty();
    }

    @Test
    void remove_ofAKeptMap_failsItsHandleAndFreesItsName() throws Exception {
        Map<String, Integer> visits = names.map("visits");
        heaps.keep(visits);
        for (int i = 0; i < 20; i++) { // so that its monitor is cached
            visits.put("home", i);
        }

        heaps.remove(visits);
        heaps.remove(visits);

        assertThat(leave()).isEmpty();
        assertThatThrownBy(() -> heaps.keep(visits)).hasMessageContaining("removed");
        assertThatThrownBy(() -> visits.get("home")).hasMessageContaining("removed");
        assertThat(names.map("visits")).isEmpty();
        assertThatThrownBy(() -> visits.put("home", 1)).hasMessageContaining("removed");
    }

    @Test
    void remove_byAnotherProgram_failsReadsHereToo() {
        GridAtomicLong runs = names.atomicLong("runs");
        for (int i = 0; i < 20; i++) {
            runs.incrementAndGet();
        }
        HeapCalls other = HeapCalls.named(new RemoteSpace(server.address()), KeptObjectsTest.class);

        other.renew(other.find("atomicLong:runs", 1_000), HeapRequest.RenewHeap.REMOVE);

        await().untilAsserted(() -> assertThatThrownBy(runs::get).isInstanceOf(HeapFailure.class));
        assertThat(names.atomicLong("runs").get()).isZero();
    }

    @Test
    void keep_ofAnotherObject_saysWhatCanBeKept() {
        names.map("visits");

        assertThatThrownBy(() -> heaps.keep(Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("atomicLong");
    }
}
