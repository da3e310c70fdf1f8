package org.gridspace.code.stored;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.NotSerializableException;
import java.io.ObjectInputFilter;
import java.io.OutputStream;
import java.lang.invoke.SerializedLambda;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.ValueOutputStream;
import org.gridspace.travel.allow.ResultAllowList;
import org.gridspace.travel.allow.SerialStreamFilter;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a shared value: Java serialization if the value supports it, because programs of every release can
 * read that, and otherwise an object graph. Stateless.
 */
public final class SharedValueFormat {
    private SharedValueFormat() {}

    /**
     * Serializes a value.
     *
     * @throws org.gridspace.graph.CannotTravel if the value contains an object that cannot be used in another process
     */
    public static byte[] write(Object value) throws IOException {
        byte[] serialized = tryJavaSerialization(value);
        if (serialized != null) {
            return serialized;
        }
        ObjectGraph.requireSupported();
        return ObjectGraph.write(value, WriteHooks.PLAIN);
    }

    /** Returns a value in Java serialization, or null if it must be stored as an object graph. */
    public static byte @Nullable [] tryJavaSerialization(Object value) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new WithoutLambdas(bytes)) {
            out.writeObject(value);
        } catch (NotSerializableException e) {
            return null;
        }
        return bytes.toByteArray();
    }

    /** Deserializes a value that a trusted process wrote. */
    public static @Nullable Object read(byte[] bytes, ClassLoader loader, ReadHooks hooks)
            throws IOException, ClassNotFoundException {
        ByteArrayInputStream graph = graph(bytes);
        return graph != null
                ? ObjectGraph.read(graph, graph.available(), loader, hooks)
                : StoredValueInput.read(bytes, loader, info -> ObjectInputFilter.Status.ALLOWED, hooks);
    }

    /** Deserializes a value that anybody may have written. */
    public static @Nullable Object readUntrusted(byte[] bytes, ResultAllowList allowed)
            throws IOException, ClassNotFoundException {
        ByteArrayInputStream graph = graph(bytes);
        if (graph != null) {
            return ObjectGraph.readUntrusted(graph, graph.available(), allowed);
        }
        var filter = new SerialStreamFilter(allowed, bytes.length);
        try {
            return StoredValueInput.read(bytes, allowed.loader(), filter, ReadHooks.TRUSTING);
        } catch (InvalidClassException e) {
            filter.throwRefusal();
            throw e;
        }
    }

    /** Returns the object graph of a value or of a subtask's result, or null if the bytes use Java serialization. */
    private static @Nullable ByteArrayInputStream graph(byte[] bytes) {
        int start = ResultHeader.isPresentIn(bytes) ? ResultHeader.BYTES : 0;
        return start > 0 || ObjectGraph.isGraph(bytes)
                ? new ByteArrayInputStream(bytes, start, bytes.length - start)
                : null;
    }

    /** Rejects lambdas, because Java serialization cannot read those that only weaving has made serializable. */
    private static final class WithoutLambdas extends ValueOutputStream {
        WithoutLambdas(OutputStream out) throws IOException {
            super(out);
        }

        @Override
        protected Object replaceObject(Object written) throws IOException {
            if (written instanceof SerializedLambda) {
                throw new NotSerializableException(SerializedLambda.class.getName());
            }
            return super.replaceObject(written);
        }
    }
}
