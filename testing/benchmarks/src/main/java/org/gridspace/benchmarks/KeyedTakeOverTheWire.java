package org.gridspace.benchmarks;

import java.io.IOException;
import java.rmi.RemoteException;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.lease.Lease;
import net.jini.core.transaction.TransactionException;
import net.jini.space.JavaSpace05;
import org.gridspace.client.RemoteSpace;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures takes by key as an application observes them: {@code JavaSpace05} calls to a server over a loopback socket.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class KeyedTakeOverTheWire {
    /** The number of entries in the space. */
    @Param({"1000", "1000000"})
    public int load;

    private final Random random = new Random(1);
    private @Nullable SpaceServer server;
    private @Nullable RemoteSpace space;

    /** The entry that is written and taken. */
    public static final class Keyed implements Entry {
        private static final long serialVersionUID = 1;

        /** The lookup key. */
        public @Nullable String key;

        /** The payload. */
        public byte @Nullable [] payload;

        /** Creates a template that matches every entry of this class. */
        public Keyed() {}

        Keyed(String key, byte @Nullable [] payload) {
            this.key = key;
            this.payload = payload;
        }
    }

    /** Starts the server and fills its space. */
    @Setup
    public void start() throws IOException {
        var config = new SpaceServerConfig("benchmark", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard());
        server = SpaceServer.start(config);
        space = new RemoteSpace(server.address());
        for (int i = 0; i < load - 1; i++) {
            space.client().write(entry(i), Lease.FOREVER);
        }
        space.client()
                .write(entry(load - 1), Lease.FOREVER)
                .join(); // all writes use one connection, so the last one completes last
    }

    /** Stops the server. */
    @TearDown
    public void stop() throws RemoteException {
        if (space != null && server != null) {
            space.client().close();
            server.close();
        }
    }

    /** Takes the single entry that has a random key, and writes it back. This makes two calls. */
    @Benchmark
    public Entry takeAndWriteBack()
            throws RemoteException, TransactionException, UnusableEntryException, InterruptedException {
        JavaSpace05 target = space();
        Entry taken = target.take(new Keyed("key-" + random.nextInt(load), null), null, JavaSpace05.NO_WAIT);
        target.write(taken, null, Lease.FOREVER);
        return taken;
    }

    /** Attempts a take with a key that no entry has. */
    @Benchmark
    public @Nullable Entry miss()
            throws RemoteException, TransactionException, UnusableEntryException, InterruptedException {
        return space().take(new Keyed("none-" + random.nextInt(load), null), null, JavaSpace05.NO_WAIT);
    }

    private JavaSpace05 space() {
        if (space == null) {
            throw new IllegalStateException("the benchmark's space server has not been started");
        }
        return space;
    }

    private static Keyed entry(int key) {
        return new Keyed("key-" + key, new byte[EngineDriver.PAYLOAD_BYTES]);
    }
}
