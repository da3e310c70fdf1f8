package org.gridspace.server.replication.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.gridspace.server.replication.peers.Facts;
import org.gridspace.server.replication.peers.Facts.Fact;
import org.gridspace.server.replication.peers.Holding;
import org.gridspace.server.replication.peers.HostPeer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostMemoryTest {
    private static final HostPeer HOST = new HostPeer(UUID.randomUUID().toString(), "h:1", "h:2");
    private final UUID space = UUID.randomUUID();

    @TempDir
    private Path directory;

    /** Each time as after a restart of whoever remembers. */
    private long hear(long starts, long run, Holding holding) throws IOException {
        Facts facts = Facts.NONE.and(Fact.STARTS, starts).and(Fact.RUN, run);
        return new HostMemory(directory).hear(HOST, facts, Map.of(space, holding));
    }

    private static Holding upTo(Holding.State state, long index) {
        return new Holding(state, 0, index);
    }

    @Test
    void hear_startedMoreOften_isFine() throws Exception {
        assertThat(hear(3, 1, upTo(Holding.State.CLOSED, -1))).isZero();
        assertThat(hear(3, 1, upTo(Holding.State.CLOSED, -1))).isZero();
        assertThat(hear(4, 2, upTo(Holding.State.CLOSED, -1))).isZero();
    }

    @Test
    void hear_startedLessOrAsOftenByAnotherProcess_wasPutBack() throws Exception {
        hear(3, 1, upTo(Holding.State.CLOSED, -1));
        assertThat(hear(2, 2, upTo(Holding.State.CLOSED, -1))).isEqualTo(3);
        assertThat(hear(3, 2, upTo(Holding.State.CLOSED, -1))).isEqualTo(3);
        assertThat(hear(4, 2, upTo(Holding.State.CLOSED, -1))).isZero();
    }

    @Test
    void hear_fewerEntriesThanBefore_wasPutBack() throws Exception {
        hear(3, 1, upTo(Holding.State.LED, 50));
        assertThat(hear(4, 2, upTo(Holding.State.CLOSED, 49))).isEqualTo(4);
        assertThat(hear(4, 2, upTo(Holding.State.CLOSED, 50))).isZero();
        assertThat(hear(5, 2, upTo(Holding.State.DOUBTFUL, 3))).as("it knows").isZero();
    }

    @Test
    void hear_ofAReleaseThatDoesNotCount_isFine() throws Exception {
        hear(3, 1, upTo(Holding.State.LED, 50));
        assertThat(new HostMemory(directory).hear(HOST, Facts.NONE, Map.of())).isZero();
    }
}
