package org.gridspace.benchmarks;

import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Measures the time to serialize and deserialize an entry that has a key, a number and a 200-byte payload. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class EntryCodecBenchmark {
    private final EntryCodec codec = new EntryCodec();
    private final Parcel parcel = new Parcel("parcel 4711", 42, new byte[200]);
    private final PackedEntry packed = codec.pack(parcel);

    /** The entry that is serialized and deserialized. */
    public static final class Parcel implements Entry {
        private static final long serialVersionUID = 1;

        /** The lookup key. */
        public @Nullable String key;

        /** An arbitrary number. */
        public @Nullable Integer number;

        /** The payload. */
        public byte @Nullable [] payload;

        /** Creates a template that matches every entry of this class. */
        public Parcel() {}

        Parcel(String key, int number, byte[] payload) {
            this.key = key;
            this.number = number;
            this.payload = payload;
        }
    }

    /** Serializes the entry. */
    @Benchmark
    public PackedEntry pack() {
        return codec.pack(parcel);
    }

    /** Deserializes the entry. */
    @Benchmark
    public Entry unpack() throws UnusableEntryException {
        return codec.unpack(packed);
    }
}
