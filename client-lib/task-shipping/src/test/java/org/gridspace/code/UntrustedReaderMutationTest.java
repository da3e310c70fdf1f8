package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.example.library.Lazy;
import com.example.library.Model;
import com.example.library.OpenHashSet;
import com.example.library.Symbol;
import com.example.library.Unit;
import com.sun.management.ThreadMXBean;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Reads damaged and spliced results with the reader for untrusted workers. {@code -Dmutations=10000000} sets their number, and {@code -Dseed=N} the seed.
 */
class UntrustedReaderMutationTest {
    private static final int MUTATIONS = Integer.getInteger("mutations", 30_000);
    private static final long SEED = Long.getLong("seed", 20_261_227);
    private static final long MAX_ALLOCATED_BYTES = 8 << 20;
    private static final Duration MAX_CPU_TIME = Duration.ofSeconds(2);
    private static final int BATCH = 10_000;
    private static final Duration MAX_BATCH_TIME = Duration.ofMinutes(5);
    private static final byte[] HUGE = {-1, -1, -1, -1, 7};

    private final UntrustedChannel channel =
            new UntrustedChannel(Model.class, OpenHashSet.class, Lazy.class, Symbol.class);
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** An object of the master, to which a stream can get a reference. */
    static final class Settings implements Serializable {
        private static final long serialVersionUID = 1L;
        static final Settings ONLY = new Settings();

        Object owner = "the master";
        final Object[] values = {"kept"};

        private Object readResolve() {
            return ONLY;
        }
    }

    static final class Node {
        Object next;
        int number;
    }

    record Pair(Object first, int second) {}

    private static List<Object> cycles() {
        var node = new Node();
        Map<Object, Object> map = new HashMap<>();
        node.next = new Object[] {node, map, Settings.ONLY};
        map.put(node, new ArrayList<>(List.of(map, node)));
        var key = new Lazy();
        key.next = new Lazy();
        return List.of(node, new HashSet<>(List.of(key, new Pair(List.of(1), 2))));
    }

    private static List<Object> honestValues() {
        var model = new Model(1, 2);
        model.shapes.add(Unit.METER);
        var thrown = new IllegalStateException("outer");
        thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement("a.B", "c", "B.java", 1)});
        List<Object> values = new ArrayList<>(cycles());
        values.addAll(List.of(
                model,
                thrown,
                new OpenHashSet().with("a"),
                Settings.ONLY,
                Optional.empty(),
                DateTimeFormatter.ISO_DATE,
                new Object[] {new long[] {1, 2}, new byte[3], "text", 'c', 1.5, String.class},
                Set.of(1, "a", List.of(2)),
                Map.of("a", 1, "b", 2),
                Collections.nCopies(3, "a"),
                new Hashtable<>(Map.of(1, 2)),
                new IdentityHashMap<>(Map.of(1, 2)),
                new TreeMap<>(Map.of(1, 2)).headMap(3),
                new ConcurrentHashMap<>(Map.of(1, 2)),
                new ConcurrentSkipListMap<>(Map.of(1, 2, 3, 4)),
                new PriorityQueue<>(List.of(2, 1)),
                new ArrayDeque<>(List.of(1)),
                new Vector<>(List.of(1)),
                new LinkedList<>(List.of(1, 2)).subList(0, 1),
                new EnumMap<>(Map.of(TimeUnit.DAYS, 1)),
                EnumSet.of(TimeUnit.DAYS),
                new BigDecimal(BigInteger.TEN.pow(30), 2),
                BitSet.valueOf(new long[] {5}),
                new StringBuilder("text"),
                Pattern.compile("a+b"),
                Locale.GERMANY,
                Path.of("a"),
                Instant.EPOCH.atZone(ZoneId.of("Europe/Berlin")),
                ZoneId.of("Asia/Dubai").getRules(),
                ByteBuffer.allocateDirect(4),
                new BufferedImage(2, 2, BufferedImage.TYPE_INT_RGB)));
        return values;
    }

    private static byte[] existingObjects() throws IOException {
        return ObjectGraph.write(
                new Object[] {
                    Settings.ONLY,
                    Unit.METER,
                    Optional.empty().isPresent(),
                    DateTimeFormatter.ISO_DATE.toString(),
                    TimeUnit.values(),
                    Collections.emptyList(),
                    Locale.GERMANY,
                    1
                },
                WriteHooks.PLAIN);
    }

    @Test
    @Timeout(value = 7, unit = TimeUnit.DAYS) // each batch has its own limit, so the run can have any length
    void mutatedResults_areReadOrRejectedWithinBounds_andChangeNothing() throws Exception {
        List<byte[]> corpus = new ArrayList<>();
        for (Object value : honestValues()) {
            byte[] bytes = channel.write(value);
            assertThat(channel.read(bytes)).isInstanceOf(value.getClass());
            corpus.add(bytes);
        }
        byte[] before = existingObjects();
        var random = new SplittableRandom(SEED);
        channel.stopLoadingClasses();
        int accepted = 0;
        for (int first = 0; first < MUTATIONS; first += BATCH) {
            int start = first;
            // A new thread also has a short stack, which makes the exception of each rejection cheaper.
            accepted += assertTimeoutPreemptively(
                    MAX_BATCH_TIME,
                    () -> countAccepted(start, corpus, random),
                    "the mutations from " + start + " of seed " + SEED);
        }

        assertThat(existingObjects()).isEqualTo(before);
        assertThat(accepted).as("mutations that get past the checks").isBetween(MUTATIONS / 100, MUTATIONS / 2);
    }

    private int countAccepted(int first, List<byte[]> corpus, SplittableRandom random) {
        int accepted = 0;
        for (int i = first; i < Math.min(MUTATIONS, first + BATCH); i++) {
            byte[] bytes = corpus.get(random.nextInt(corpus.size()));
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                bytes = mutate(bytes, corpus, random);
            }
            accepted += isAccepted(bytes, i) ? 1 : 0;
        }
        return accepted;
    }

    private boolean isAccepted(byte[] bytes, int number) {
        long allocated = threads.getCurrentThreadAllocatedBytes();
        long start = threads.getCurrentThreadCpuTime();
        boolean isAccepted = true;
        try {
            channel.read(bytes);
        } catch (IOException | ClassNotFoundException e) {
            isAccepted = false;
        }
        allocated = threads.getCurrentThreadAllocatedBytes() - allocated;
        long nanos = threads.getCurrentThreadCpuTime() - start;
        if (allocated > MAX_ALLOCATED_BYTES || nanos > MAX_CPU_TIME.toNanos()) {
            throw new AssertionError("mutation " + number + " of seed " + SEED + " took " + allocated + " bytes and "
                    + nanos + " ns: " + HexFormat.of().formatHex(bytes));
        }
        return isAccepted;
    }

    /** Prefers the end of a stream, where the objects are, to its start, where most bytes belong to class names. */
    private static byte[] mutate(byte[] bytes, List<byte[]> corpus, SplittableRandom random) {
        int at = bytes.length - 1 - random.nextInt(random.nextBoolean() ? bytes.length : Math.min(bytes.length, 60));
        byte[] other = corpus.get(random.nextInt(corpus.size()));
        int from = random.nextInt(other.length);
        return switch (random.nextInt(8)) {
            case 0 -> splice(bytes, at, 1, new byte[] {(byte) random.nextInt()});
            case 1, 2 -> splice(bytes, at, 1, new byte[] {(byte) random.nextInt(12)});
            case 3 -> splice(bytes, at, 1, new byte[] {(byte) (bytes[at] ^ 1 << random.nextInt(8))});
            case 4 -> splice(bytes, at, 1, HUGE);
            case 5 -> splice(bytes, at, random.nextInt(1, 9), new byte[] {Byte.MAX_VALUE, -1, -1, -16});
            case 6 -> splice(bytes, Math.max(0, bytes.length - 2), 0, patch(random));
            default ->
                splice(
                        bytes,
                        at,
                        random.nextInt(8),
                        Arrays.copyOfRange(other, from, Math.min(other.length, from + random.nextInt(1, 80))));
        };
    }

    /** Returns an item that sets a field or an element of an earlier object. */
    private static byte[] patch(SplittableRandom random) {
        return new byte[] {
            4, (byte) random.nextInt(4), (byte) random.nextInt(1, 8), (byte) random.nextInt(3), (byte) random.nextInt(6)
        };
    }

    private static byte[] splice(byte[] bytes, int at, int removed, byte[] inserted) {
        int end = Math.min(bytes.length, at + removed);
        return ByteBuffer.allocate(at + inserted.length + bytes.length - end)
                .put(bytes, 0, at)
                .put(inserted)
                .put(bytes, end, bytes.length - end)
                .array();
    }
}
