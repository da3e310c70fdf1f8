package org.gridspace.benchmarks;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures matching in the engine, without the network, when many takes are blocked or a transaction holds many
 * entries.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ContendedMatchBenchmark {
    /** A space with blocked takes that wait for other keys. */
    @State(Scope.Benchmark)
    public static class Waiting {
        /** The number of blocked takes. */
        @Param({"0", "100000"})
        public int load;

        private final EngineDriver engine = new EngineDriver();

        /** Starts the blocked takes. */
        @Setup
        public void block() {
            for (int i = 0; i < load; i++) {
                engine.take(0, i, Long.MAX_VALUE);
            }
        }
    }

    /** A space full of entries, blocked takes and event registrations, all for other keys. */
    @State(Scope.Benchmark)
    public static class Crowd {
        private static final int REGISTRATIONS = 10_000;
        private static final int ENTRIES_PER_BLOCKED_TAKE = 10;

        /**
         * The number of blocked takes. The space also has ten times as many entries and, unless the load is 0, event
         * registrations.
         */
        @Param({"0", "100000"})
        public int load;

        private final EngineDriver engine = new EngineDriver();
        private long key;

        /** Fills the space. */
        @Setup
        public void fill() {
            for (int i = 0; i < load; i++) {
                engine.take(0, -1 - i, Long.MAX_VALUE);
            }
            for (int i = 0; i < Math.min(load, REGISTRATIONS); i++) {
                engine.register(-1 - load - i);
            }
            engine.fill(load * ENTRIES_PER_BLOCKED_TAKE);
            key = (long) load * ENTRIES_PER_BLOCKED_TAKE;
        }
    }

    /** A space in which a transaction holds the oldest entries of one key. */
    @State(Scope.Benchmark)
    public static class Held {
        /** The number of held entries. */
        @Param({"0", "10000"})
        public int load;

        private final EngineDriver engine = new EngineDriver();

        /** Writes the entries and takes {@code load} of them under the transaction. */
        @Setup
        public void hold() {
            for (int i = 0; i < load + 10; i++) {
                engine.write(EngineDriver.entry(7, EngineDriver.PAYLOAD_BYTES));
            }
            long transaction = engine.begin();
            for (int i = 0; i < load; i++) {
                engine.take(transaction, 7, 0);
            }
        }
    }

    /** Starts a blocking take and then writes the entry that completes it. */
    @Benchmark
    public long writeToAWaitingTake(Waiting space) {
        space.engine.take(0, -1, Long.MAX_VALUE);
        space.engine.write(EngineDriver.entry(-1, EngineDriver.PAYLOAD_BYTES));
        return space.engine.completed();
    }

    /** Writes an entry that matches no blocked take or registration, and then takes it. */
    @Benchmark
    public byte[] writeThatConcernsNobody(Crowd space) {
        long key = space.key++;
        space.engine.write(EngineDriver.entry(key, EngineDriver.PAYLOAD_BYTES));
        return space.engine.take(key);
    }

    /** Takes the oldest entry that is not held, and writes it back. */
    @Benchmark
    public void takeBehindHeld(Held space) {
        space.engine.write(space.engine.take(7));
    }
}
