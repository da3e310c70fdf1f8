package org.gridspace.local.inprocess;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.FlatObjectSerializer;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.JobSpace;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.value.GeneratorCopies;
import org.gridspace.travel.value.LargeValueCopyCache;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.PerProcessValueCache;
import org.gridspace.travel.value.ProcessValue;
import org.gridspace.travel.value.ResidentCopies;
import org.gridspace.travel.value.StoredPart;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes an in-process task and the values that the task receives, in the same way as a sandbox process. Static
 * fields are not restored, because the task uses the program's static fields directly. Stateless.
 */
final class TaskObjectCodec {
    private TaskObjectCodec() {}

    /**
     * Deserializes a task.
     *
     * @param number the task's number within its job
     * @param stored the calling thread's copies of large values
     * @param values the program's broadcast and per-process values
     * @param generators receives the task's random number generators
     * @param mutations is told which variables to watch; null if none are watched
     */
    static @Nullable Object read(
            byte[] task,
            ClassLoader program,
            int number,
            LargeValueCopyCache stored,
            PerProcessValueCache values,
            GeneratorCopies generators,
            @Nullable MutationDetector mutations)
            throws IOException, ClassNotFoundException {
        TaskEnvelope parts = TaskEnvelope.of(task);
        if (!parts.isBodyInBlob() && FlatObjectSerializer.isFormatOf(parts.body())) {
            return new FlatObjectSerializer.Reader(program).read(parts.body(), ReadHooks.TRUSTING);
        }
        stored.beginTask();
        var copies = new ReadHooks() {
            @Override
            public @Nullable Object resolve(Object read) throws IOException {
                if (read instanceof StoredPart part) {
                    return stored.resolve(part, generators);
                }
                if (read instanceof ProcessValue handle) {
                    return values.resolve(handle);
                }
                return generators.resolve(read);
            }

            @Override
            public boolean sharesStaticFields() {
                return true;
            }

            @Override
            public void onStaticValue(Object own) {
                if (mutations != null) {
                    mutations.ignore(own);
                }
            }
        };
        try (InputStream in = parts.isBodyInBlob()
                ? Files.newInputStream(JobSpace.current().input(new String(parts.body(), StandardCharsets.UTF_8)))
                : new ByteArrayInputStream(parts.body())) {
            if (ObjectGraph.read(in, program, copies) instanceof Object[] body && body.length > 1) {
                generators.reseed(body, number);
                if (mutations != null && body.length > 3) {
                    mutations.watchTask(body[1], (String[]) body[2]);
                }
                return body[1];
            }
            return null;
        }
    }

    /** Deserializes a broadcast value or a factory from the file in which its job has stored it. Works on any thread. */
    static @Nullable Object readFile(
            String file, ClassLoader program, PerProcessValueCache values, GeneratorCopies generators)
            throws IOException, ClassNotFoundException {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return generators.readShared(in, program, values);
        }
    }

    /** Returns the codec for the saved states of residents. */
    static ResidentCopies.StateCodec ofStates(ClassLoader program, PerProcessValueCache values) {
        return new ResidentCopies.StateCodec() {
            @Override
            public void write(@Nullable Object state, OutputStream to, Consumer<Object> onObject) throws IOException {
                ObjectGraph.write(
                        state, to, state == null ? WriteHooks.PLAIN : TaskOutcomeSerializer.hooksOf(state, onObject));
            }

            @Override
            public @Nullable Object read(InputStream from, long length, boolean isTrusted)
                    throws IOException, ClassNotFoundException {
                return ObjectGraph.read(from, length, program, values);
            }
        };
    }

    /** Deserializes a shared value, a subtask or the result of a subtask. */
    static @Nullable Object readValue(byte[] bytes, ClassLoader program, PerProcessValueCache values)
            throws IOException, ClassNotFoundException {
        byte[] value =
                ResultHeader.isPresentIn(bytes) ? Arrays.copyOfRange(bytes, ResultHeader.BYTES, bytes.length) : bytes;
        return SharedValueFormat.read(value, program, values);
    }
}
