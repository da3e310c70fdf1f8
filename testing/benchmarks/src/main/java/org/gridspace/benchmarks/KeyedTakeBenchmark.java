package org.gridspace.benchmarks;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.engine.command.CommandOutcome;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures takes by key in the engine, without the network, in a small and a large space. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class KeyedTakeBenchmark {
    /** The number of entries in the space. */
    @Param({"1000", "1000000"})
    public int load;

    private final EngineDriver engine = new EngineDriver();
    private final Random random = new Random(1);

    /** Fills the space. */
    @Setup
    public void fill() {
        engine.fill(load);
    }

    /** Takes the single entry that has a random key, and writes it back. */
    @Benchmark
    public void takeAndWriteBack() {
        engine.write(engine.take(random.nextInt(load)));
    }

    /** Attempts a take with a key that no entry has. */
    @Benchmark
    public CommandOutcome miss() {
        return engine.take(0, -1L - random.nextInt(load), 0);
    }
}
