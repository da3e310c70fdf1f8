package org.gridspace.grid.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.awt.Color;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.file.Files;
import java.text.DecimalFormat;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collections;
import java.util.Comparator;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.TaskFailed;
import org.gridspace.graph.KryoSerializers;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.grid.state.JobWarnings;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.job.JobTrust;
import org.gridspace.job.LocalResult;
import org.gridspace.job.ResultEntry;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.vocabulary.ChunkHash;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.ValueWrapper;

class ResultReaderTest {
    private final TaskFuture<Object> future = new TaskFuture<>(() -> "local", Runnable::run);
    private static final BlobClient NOWHERE = new BlobClient(() -> {
        throw new IOException("nowhere");
    });

    private final ResultReader reader = new ResultReader(
            new JobAllowLists(Set.of(), List.of()), JobTrust.MAX_RESULT_BYTES, NOWHERE, new JobWarnings(false));

    record Own(int number, List<String> texts) implements Serializable {}

    static final class OwnException extends Exception {
        private static final long serialVersionUID = 1L;

        OwnException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private static ResultEntry returned(Object value) throws IOException {
        var result = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.RETURNED);
        result.value = TaskOutcomeSerializer.of(value);
        return result;
    }

    private static ResultEntry thrown(Throwable thrown) throws IOException {
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        var result = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.THREW);
        result.value = TaskOutcomeSerializer.of(thrown);
        result.className = thrown.getClass().getName();
        result.message = thrown.getMessage();
        result.stackTrace = trace.toString();
        return result;
    }

    private Throwable causeAfter(ResultEntry result) throws InterruptedException {
        reader.complete(future, result, false);
        try {
            throw new AssertionError("gave " + future.get());
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    @Test
    void complete_escapeCharactersAnywhereInAnUntrustedFailure_areNotPrinted() throws Exception {
        String escape = "\u001b[2J";
        var inFrame = new IllegalStateException("plain");
        inFrame.setStackTrace(new StackTraceElement[] {new StackTraceElement("A", escape, "A.java", 1)});
        var inSuppressed = new IllegalStateException("plain");
        inSuppressed.addSuppressed(new OwnException("\u009b2J", null));
        ResultEntry unknownKind = returned(1);
        unknownKind.kind = escape;
        List<ResultEntry> results = List.of(
                thrown(new IllegalStateException(escape)),
                thrown(new OwnException("plain", new IOException(escape))),
                thrown(new IllegalStateException("failed\rsucceeded \u202e")),
                thrown(inFrame),
                thrown(inSuppressed),
                unknownKind);

        for (ResultEntry result : results) {
            var each = new TaskFuture<Object>(() -> "local", Runnable::run);
            reader.complete(each, result, false);
            var printed = new StringWriter();
            catchThrowable(each::get).printStackTrace(new PrintWriter(printed));

            assertThat(printed.toString())
                    .contains("TaskFailed")
                    .doesNotContain("\u001b", "\u009b", "\u202e", "\rsucceeded");
        }
    }

    @Test
    void complete_untrustedExceptionWithLinesAndEmoji_isDeliveredAsItIs() throws Exception {
        String message = "one\r\n\ttwo \uD83D\uDC69\u200D\uD83D\uDCBB";

        assertThat(causeAfter(thrown(new IllegalStateException(message))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage(message);
    }

    public static final class OwnSerializer extends Serializer<Own> {
        @Override
        public void write(Kryo kryo, Output output, Own own) {}

        @Override
        public Own read(Kryo kryo, Input input, Class<? extends Own> type) {
            throw new AssertionError("Kryo has read the bytes");
        }
    }

    @Test
    void complete_untrustedResultForKryo_isRefusedEvenIfAllClassesAreAccepted() throws Exception {
        ObjectGraph.replaceOnThread(KryoSerializers.of(Map.of(Own.class, OwnSerializer.class)));
        ResultEntry result;
        try {
            result = returned(new Own(1, List.of()));
        } finally {
            ObjectGraph.replaceOnThread(null);
        }

        new ResultReader(
                        new JobAllowLists(Set.of(), List.of("org.gridspace.**")),
                        JobTrust.MAX_RESULT_BYTES,
                        NOWHERE,
                        new JobWarnings(false))
                .complete(future, result, false);

        assertThatThrownBy(future::get).hasMessageContaining("never reads the bytes of an untrusted worker");
    }

    /** A program must be able to catch the exceptions that the library throws in its tasks. */
    @Test
    void complete_taskThrewWhatTheLibraryThrows_givesThatException() throws Exception {
        assertThat(causeAfter(thrown(new HeapFailure(HeapFailure.Reason.DEADLOCK, "a circle", null))))
                .isInstanceOfSatisfying(
                        HeapFailure.class, e -> assertThat(e.reason()).isEqualTo(HeapFailure.Reason.DEADLOCK));
    }

    @Test
    void complete_taskThrewAProblemOfItsSpace_givesThatException() throws Exception {
        var full = new JobSpaceException(JobSpaceException.Reason.FULL, JobSpaceException.Happened.NO, "full", null);
        assertThat(causeAfter(thrown(full)))
                .isInstanceOfSatisfying(
                        JobSpaceException.class,
                        e -> assertThat(e.happened()).isEqualTo(JobSpaceException.Happened.NO));
    }

    @Test
    void complete_valuesOfTheJdkAndTheJob_givesThem() throws Exception {
        List<Object> values = new ArrayList<>(List.of(
                1,
                2L,
                3.5,
                'c',
                true,
                "text",
                BigInteger.TEN.pow(40),
                Instant.EPOCH,
                new UUID(3, 4),
                Map.of("a", 1),
                new TreeMap<>(Map.of(1, "x")),
                new HashMap<>(Map.of("k", List.of(1, 2))),
                new ConcurrentHashMap<>(Map.of(1, 2)),
                Collections.unmodifiableList(Arrays.asList(1, null)),
                BitSet.valueOf(new long[] {5}),
                Set.of(1),
                Thread.State.NEW,
                new Own(7, List.of("a", "b"))));

        reader.complete(future, returned(values), false);

        assertThat(future.get()).isEqualTo(values);
    }

    @Test
    void complete_arrays_givesThem() throws Exception {
        Object[] arrays = {
            new byte[] {1}, new long[][] {{1}, {2}}, new String[] {"a"}, new Own[] {new Own(1, List.of())}
        };

        reader.complete(future, returned(arrays), false);

        assertThat(Arrays.deepEquals((Object[]) future.get(), arrays)).isTrue();
    }

    @Test
    void complete_atomicNumber_givesIt() throws Exception {
        reader.complete(future, returned(new AtomicLong(5)), false);

        assertThat(((AtomicLong) future.get()).get()).isEqualTo(5);
    }

    /** The JDK values that entries may contain are also allowed inside the program's own classes. */
    @ParameterizedTest
    @MethodSource
    void complete_jdkValue_givesIt(Serializable value) throws Exception {
        reader.complete(future, returned(new Holding(value)), false);

        assertThat(future.get()).hasToString(new Holding(value).toString());
    }

    record Holding(Serializable value) implements Serializable {}

    static Stream<Serializable> complete_jdkValue_givesIt() {
        return Stream.of(
                new GregorianCalendar(2024, Calendar.MARCH, 1),
                TimeZone.getTimeZone("Europe/Berlin"),
                new SimpleTimeZone(3_600_000, "own"),
                new StringBuilder("text"),
                new DecimalFormat("0.00"),
                new SimpleDateFormat("yyyy-MM-dd", Locale.ROOT),
                new InetSocketAddress("127.0.0.1", 1),
                new Color(1, 2, 3),
                (Serializable) new TreeMap<>(Map.of(1, "a", 2, "b")).headMap(2));
    }

    /** The master might otherwise call the lambda with arguments that an untrusted worker has chosen. */
    @Test
    void complete_lambda_isRefused() throws Exception {
        Comparator<String> lambda = (Comparator<String> & Serializable) (one, other) -> 0;

        assertThat(causeAfter(returned(new Holding((Serializable) lambda))))
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining("declares a lambda");
    }

    @Test
    void complete_libraryClassThatDidNotTravel_isRefusedByName() throws Exception {
        Throwable cause = causeAfter(returned(List.of(ValueWrapper.create(1))));

        assertThat(cause).isInstanceOf(TaskFailed.class).hasMessageContaining(ValueWrapper.class.getName());
    }

    @Test
    void complete_jdkClassThatIsNoValue_isRefusedByName() throws Exception {
        Throwable cause = causeAfter(returned(new URL("http://localhost/")));

        assertThat(cause)
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining("acceptResults(\"java.net.URL\")")
                .hasCauseInstanceOf(ResultRefusedException.class);
    }

    @Test
    void complete_garbage_failsTheFuture() throws Exception {
        ResultEntry garbage = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.RETURNED);
        garbage.value = new byte[] {1, 2, 3};

        assertThat(causeAfter(garbage)).isInstanceOf(TaskFailed.class).hasMessageContaining("cannot be read");
    }

    @Test
    void complete_javaSerialization_isNotRead() throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(new Failing());
        }
        ResultEntry result = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.RETURNED);
        result.value = bytes.toByteArray();

        assertThat(causeAfter(result)).isInstanceOf(TaskFailed.class).hasMessageContaining("header");
    }

    /** Simulates a value that does not fit into the heap. */
    static final class TooLarge implements Serializable {
        private static final long serialVersionUID = 1L;

        private void readObject(ObjectInputStream in) {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    static final class Failing implements Serializable {
        private static final long serialVersionUID = 1L;

        private void readObject(ObjectInputStream in) {
            throw new AssertionError("never read");
        }
    }

    /** The thread that reads results must survive and continue with the next result. */
    @Test
    void complete_valueThatDoesNotFitIntoTheHeap_failsThisFutureAndSaysWhy() throws Exception {
        assertThat(causeAfter(returned(new TooLarge())))
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining("does not fit into this program's heap")
                .hasMessageContaining("-Xmx");
    }

    @Test
    void complete_valueWhoseReadingEndsInAnError_failsThisFuture() throws Exception {
        assertThat(causeAfter(returned(new Failing())))
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining("never read");
    }

    @Test
    void complete_largeResultOfImpossibleLength_failsTheFuture() throws Exception {
        ResultEntry stored = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.STORED);
        stored.value = new BlobReference(1L << 40, ChunkHash.of(new byte[1])).toByteArray();

        assertThat(causeAfter(stored))
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining("does not contain the location of the large result");
    }

    @Test
    void complete_ownException_isItWithItsRemoteTrace() throws Exception {
        var thrown = new OwnException("outer", new IllegalArgumentException("inner"));
        thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement("remote.Task", "call", "Task.java", 12)});

        Throwable cause = causeAfter(thrown(thrown));

        assertThat(cause).isInstanceOf(OwnException.class).hasMessage("outer");
        assertThat(cause.getCause())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("inner");
        assertThat(cause.getStackTrace()[0].toString()).isEqualTo("remote.Task.call(Task.java:12)");
    }

    @Test
    void complete_exceptionThatCannotComeBack_isTaskFailedThatPrintsTheRemoteTrace() throws Exception {
        var thrown = new AssertionFailedError("what happened", 1, 2);
        thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement("remote.Task", "call", "Task.java", 12)});

        Throwable cause = causeAfter(thrown(thrown));

        assertThat(cause)
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining(AssertionFailedError.class.getName())
                .hasMessageContaining("what happened");
        var printed = new StringWriter();
        new ExecutionException(cause).printStackTrace(new PrintWriter(printed));
        assertThat(printed.toString()).contains("at remote.Task.call(Task.java:12)");
    }

    @Test
    void complete_otherKinds_sayWhatHappened() throws Exception {
        ResultEntry missing = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.NOT_LOADABLE);
        missing.className = "some.Missing";
        assertThat(causeAfter(missing)).isInstanceOf(TaskFailed.class).hasMessageContaining("some.Missing");
    }

    @Test
    void complete_died_saysWhatOfAndRefusedIsThePolicy() {
        ResultEntry died = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.DIED);
        died.message = "memory limit";
        reader.complete(future, died, false);
        assertThatThrownBy(future::get).cause().isInstanceOf(TaskFailed.class).hasMessage("memory limit");

        ResultEntry refused = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.REFUSED);
        refused.message = "forged";
        TaskFuture<Object> other = new TaskFuture<>(() -> "local", Runnable::run);
        reader.complete(other, refused, false);
        assertThatThrownBy(other::get).cause().isInstanceOf(PolicyDenied.class).hasMessage("forged");
    }

    @Test
    void complete_unknownKind_failsTheFuture() throws Exception {
        ResultEntry unknown = new ResultEntry();
        unknown.kind = "of the future";

        assertThat(causeAfter(unknown)).isInstanceOf(TaskFailed.class).hasMessageContaining("of the future");
    }

    @Test
    void complete_cancelled_cancelsTheFuture() {
        reader.complete(future, ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.CANCELLED), false);

        assertThat(future.isCancelled()).isTrue();
    }

    /** The "SerialDOS" attack: nested sets share their elements, so hashing takes time exponential in the depth. */
    @Test
    void complete_setsWhoseHashCodesExplode_areRefused() throws Exception {
        Set<Object> root = new HashSet<>();
        Set<Object> left = root;
        Set<Object> right = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            Set<Object> nextLeft = new HashSet<>(Set.of("this one differs"));
            Set<Object> nextRight = new HashSet<>();
            left.addAll(List.of(new Same(nextLeft), new Same(nextRight)));
            right.addAll(List.of(new Same(nextLeft), new Same(nextRight)));
            left = nextLeft;
            right = nextRight;
        }

        assertThat(causeAfter(returned(root))).isInstanceOf(TaskFailed.class);
    }

    /** Is replaced by its set on serialization, so that building the payload does not trigger the expensive hashing. */
    private record Same(Set<Object> set) implements Serializable {
        private Object writeReplace() {
            return set;
        }

        @Override
        public boolean equals(Object other) {
            return other == this;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** The list is hashed while it is still being read, before the cost of its elements has been accounted for. */
    @Test
    void complete_listHashedBeforeItIsComplete_isRefused() throws Exception {
        List<Object> costly =
                new ArrayList<>(Collections.nCopies(2_000, new ArrayList<>(Collections.nCopies(500, "x"))));
        List<Object> self = new LinkedList<>(Collections.nCopies(20_000, costly));
        List<Object> again = new ArrayList<>(Collections.nCopies(20_000, self));
        self.add(new HashSet<>(List.of(new Repeated(again))));

        assertThat(causeAfter(returned(self))).isInstanceOf(TaskFailed.class);
    }

    /** Each hash computation is within the limit, but there are many, so only their sum can stop them. */
    @Test
    void complete_costlyKeyHashedAgainAndAgain_isRefusedInTime() throws Exception {
        List<Object> row = new ArrayList<>(Collections.nCopies(2_000, "x"));
        List<Object> key = new ArrayList<>(Collections.nCopies(2_000, row));
        Set<Object> set = new LinkedHashSet<>();
        for (int i = 0; i < 100_000; i++) {
            set.add(new Repeated(key));
        }

        assertThat(causeAfter(returned(set)))
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining("takes longer to deserialize");
    }

    /** A distinct object that deserializes to the same key as the other instances. */
    private static final class Repeated implements Serializable {
        private static final long serialVersionUID = 1L;
        private final Object key;

        Repeated(Object key) {
            this.key = key;
        }

        private Object writeReplace() {
            return key;
        }
    }

    @Test
    void complete_arrayThatPromisesMoreThanItHas_isRefused() throws Exception {
        ResultEntry result = returned(new long[] {-1});
        String honest = HexFormat.of().formatHex(Objects.requireNonNull(result.value));
        String element = "ff".repeat(Long.BYTES);
        assertThat(honest).containsOnlyOnce("01" + element);
        result.value = HexFormat.of().parseHex(honest.replace("01" + element, "f7ffffff07" + element)); // a varint

        assertThat(causeAfter(result)).isInstanceOf(TaskFailed.class).hasMessageContaining("an array of 2147483639");
    }

    static final class DeletesItsFile implements Serializable {
        private static final long serialVersionUID = 1L;
        private static final LocalResult NAME =
                new LocalResult("b".repeat(32), UUID.randomUUID().toString(), 0);

        private void readObject(ObjectInputStream in) {
            NAME.delete();
        }
    }

    @Test
    void complete_fileDeletedWhileItIsRead_failsBecauseItsBufferMayBeReused() throws Exception {
        LocalResult name = DeletesItsFile.NAME;
        byte[] value = TaskOutcomeSerializer.of(new DeletesItsFile());
        Files.createDirectories(name.path().getParent());
        Files.write(name.path(), value);
        var result = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.STORED);
        result.value = new LocalResult(name.folder(), name.file(), value.length).toByteArray();

        reader.complete(future, result, true);

        Files.delete(name.path().getParent());
        assertThatThrownBy(future::get).hasMessageContaining("deleted while it was being read");
    }

    @Test
    void sizeOf_resultInAFile_isTheLengthOfTheFile() {
        var result = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.STORED);
        result.value = new LocalResult("a".repeat(32), new UUID(3, 4).toString(), 8_000_000).toByteArray();

        assertThat(ResultReader.sizeOf(result)).isEqualTo(8_000_000);
    }
}
