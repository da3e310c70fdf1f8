package org.gridspace.graph;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serializes and deserializes an object together with all objects reachable from it. Thread-safe. */
public final class ObjectGraph {
    private static final ThreadLocal<@Nullable Replacer> REPLACER = new ThreadLocal<>();
    private static volatile @Nullable Replacer replacerOfProcess;

    private ObjectGraph() {}

    /** Replaces the objects for which a job has its own serializers, in all graphs, whatever their hooks. */
    public interface Replacer {
        /** Returns the object to write, which is usually the given one. */
        Object replace(Object object) throws IOException;
    }

    /** Sets the replacer of the calling thread, or null for none, and returns the previous one. */
    public static @Nullable Replacer replaceOnThread(@Nullable Replacer replacer) {
        Replacer before = REPLACER.get();
        REPLACER.set(replacer);
        return before;
    }

    /** Sets the replacer of a process that serves one job. */
    public static void replaceInProcess(Replacer replacer) {
        replacerOfProcess = replacer;
    }

    static @Nullable Replacer replacer() {
        Replacer ofProcess = replacerOfProcess;
        return ofProcess != null ? ofProcess : REPLACER.get();
    }

    /**
     * Writes a graph to a stream.
     *
     * @throws CannotTravel if the graph contains an object that cannot be used in another process
     * @throws IOException if the stream or a custom serialization method fails
     */
    public static void write(@Nullable Object root, OutputStream to, WriteHooks writeHooks) throws IOException {
        if (root != null && BoxedPrimitives.has(root)) {
            BoxedPrimitives.writeGraph(root, to);
            return;
        }
        Predicate<Class<?>> allowed = writeHooks.allowedHooks();
        write(
                root,
                to,
                writeHooks,
                allowed == null ? null : new HookSkipper(allowed, writeHooks.skippedHooks(), false));
    }

    static void write(@Nullable Object root, OutputStream to, WriteHooks writeHooks, @Nullable HookSkipper skipper)
            throws IOException {
        Output out = new GraphOutput(to);
        try {
            new GraphWriter(out, writeHooks, skipper).write(root);
        } catch (KryoException e) {
            throw cause(e);
        }
    }

    /** Writes a graph for a trusting reader, and returns the numbers under which {@link #readAll} returns its objects. */
    public static ObjectNumbers writeNumbered(@Nullable Object root, OutputStream to, WriteHooks writeHooks)
            throws IOException {
        var writer = new GraphWriter(new GraphOutput(to), writeHooks, null);
        try {
            writer.write(root);
        } catch (KryoException e) {
            throw cause(e);
        }
        return writer.numbers();
    }

    /**
     * Like {@link #read(InputStream, long, ClassLoader, ReadHooks)}, but returns all objects by their {@linkplain
     * ObjectNumbers numbers}, followed by the root.
     */
    public static List<@Nullable Object> readAll(InputStream from, long length, ClassLoader loader, ReadHooks readHooks)
            throws IOException, ClassNotFoundException {
        try {
            return new GraphReader(new GraphInput(from), length, loader, readHooks).readAll();
        } catch (RuntimeException e) {
            throw failure(e);
        }
    }

    /** Writes a graph to a byte array. */
    public static byte[] write(@Nullable Object root, WriteHooks writeHooks) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1024);
        write(root, bytes, writeHooks);
        return bytes.toByteArray();
    }

    /**
     * Reads a graph from a stream that a trusted process wrote. Input is buffered, so bytes after the end of the graph may be consumed.
     *
     * @param loader the loader that resolves the classes in the graph
     *
     * @throws ClassNotFoundException if the loader cannot find a class
     * @throws IOException if the data is corrupt or a custom deserialization method rejects it
     */
    public static @Nullable Object read(InputStream from, ClassLoader loader, ReadHooks readHooks)
            throws IOException, ClassNotFoundException {
        return read(from, Long.MAX_VALUE, loader, readHooks);
    }

    /** Like {@link #read(InputStream, ClassLoader, ReadHooks)}, but rejects arrays that exceed the stream's length. */
    public static @Nullable Object read(InputStream from, long length, ClassLoader loader, ReadHooks readHooks)
            throws IOException, ClassNotFoundException {
        try {
            return new GraphReader(new GraphInput(from), length, loader, readHooks).read();
        } catch (RuntimeException e) {
            throw failure(e);
        }
    }

    /**
     * Reads a graph that anybody may have written.
     *
     * @param length the number of bytes in the stream, which determines how much memory and time reading may take
     * @throws RefusedClassException if the graph contains something that would be read from a trusted writer
     * @throws ClassNotFoundException if the loader cannot find a class
     * @throws IOException if the data is corrupt or a deserialization method rejects it
     */
    public static @Nullable Object readUntrusted(InputStream from, long length, AllowedClasses allowed)
            throws IOException, ClassNotFoundException {
        try {
            return new UntrustedGraphReader(new GraphInput(from), length, allowed).read();
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError | InternalError e) {
            throw failure(e);
        }
    }

    private static IOException failure(Throwable thrown) {
        if (thrown instanceof KryoException e) {
            return cause(e);
        } else if (thrown instanceof UncheckedIOException e && e.getCause() != null) {
            return e.getCause();
        }
        var invalid = new InvalidObjectException("cannot deserialize the object graph: " + thrown);
        invalid.initCause(thrown);
        return invalid;
    }

    /** Reads a graph from a byte array. */
    public static @Nullable Object read(byte[] bytes, ClassLoader loader, ReadHooks readHooks)
            throws IOException, ClassNotFoundException {
        try {
            return new GraphReader(new Input(bytes), bytes.length, loader, readHooks).read();
        } catch (RuntimeException e) {
            throw failure(e);
        }
    }

    /**
     * Reads a graph that consists of one boxed primitive, which is safe whoever has written it.
     *
     * @param offset the start of the graph, which extends to the end of the array
     * @return null if the bytes are anything else
     */
    public static @Nullable Object readPrimitive(byte[] bytes, int offset) {
        return BoxedPrimitives.readGraph(bytes, offset);
    }

    /**
     * Checks that this process can read and write graphs.
     *
     * @throws IllegalStateException if the module {@code jdk.unsupported} is missing
     */
    public static void requireSupported() {
        if (!isSupported()) {
            throw new IllegalStateException("Gridspace needs the JDK module jdk.unsupported to copy objects, but this"
                    + " Java process has not loaded it. Start Java with --add-modules jdk.unsupported, or add the"
                    + " module to the runtime image");
        }
    }

    /** Returns whether {@link #requireSupported} would succeed. */
    public static boolean isSupported() {
        return ModuleLayer.boot().findModule("jdk.unsupported").isPresent();
    }

    /** Returns whether the bytes are an object graph rather than a Java serialization stream. */
    public static boolean isGraph(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == StreamTag.VERSION;
    }

    private static IOException cause(KryoException e) {
        return e.getCause() instanceof IOException io ? io : new IOException(e.getMessage(), e);
    }
}
