package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.rmi.RemoteException;
import java.time.Duration;
import java.util.List;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.RequestRefused;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests hosts that run out of heap memory. */
class FullHeapIT {
    private static final int BYTES = 200_000;

    @TempDir
    Path folder;

    private KeptGrid grid;

    /** A large entry. */
    public static final class Load implements Entry {
        private static final long serialVersionUID = 1L;
        public Integer number;
        public byte[] bytes;

        /** Creates an empty entry, as the Entry specification requires. */
        public Load() {}

        Load(int number) {
            this.number = number;
            this.bytes = new byte[BYTES];
        }
    }

    @BeforeEach
    void startTracker() {
        grid = new KeptGrid(folder);
    }

    @AfterEach
    void stop() {
        grid.close();
    }

    private Launched host(String heap) {
        return grid.add(Launched.gridspaceIn(
                folder,
                List.of(heap),
                "space",
                "full",
                "--tracker",
                grid.tracker(),
                "--data",
                grid.data("full").toString(),
                "--durability",
                "async"));
    }

    /** Writes entries until one is refused, and returns how many were written. */
    private static int fill(JavaSpace05 space, int from) throws Exception {
        for (int number = from; ; number++) {
            try {
                space.write(new Load(number), null, Lease.FOREVER);
            } catch (RemoteException e) {
                assertThat(e).hasCauseInstanceOf(RequestRefused.class).hasMessageContaining("the space is full");
                return number - from;
            }
        }
    }

    @Test
    void host_filledToTheBrim_servesTakes_startsAgain_andSaysSoIfItsHeapIsTooSmallForWhatItKeeps() throws Exception {
        Launched first = host("-Xmx64m");
        first.awaitReady();
        JavaSpace05 space = grid.find("full");
        int written = fill(space, 0);
        assertThat(written).isBetween(20, 200);
        for (int i = 0; i < 10; i++) {
            assertThat(((Load) space.take(new Load(), null, 0)).number).isEqualTo(i);
        }
        int all = written + fill(space, written);
        assertThat(all).isGreaterThan(written);
        first.kill();

        Launched small = host("-Xmx20m");
        assertThat(small.awaitExit(Duration.ofSeconds(90)))
                .as("%s", small.err())
                .isEqualTo(7);
        assertThat(small.err()).anyMatch(line -> line.startsWith("gridspace space") && line.contains("-Xmx"));

        host("-Xmx64m").awaitReady();
        int left = 0;
        while (space.take(new Load(), null, 0) != null) {
            left++;
        }
        assertThat(left).isEqualTo(all - 10);
    }
}
