package org.gridspace.graph;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Turns an object and all that it refers to into bytes, and bytes into the same again. Thread-safe, no state. */
public final class ObjectGraph {
    private static final int BUFFER = 4096;

    private ObjectGraph() {}

    /**
     * Writes a graph.
     *
     * @throws CannotTravel if something in it has no meaning elsewhere
     * @throws IOException if the stream fails, or an object's own method for this does
     */
    public static void write(@Nullable Object root, OutputStream to, Departure departure) throws IOException {
        Output out = new Output(to, BUFFER);
        try {
            new GraphWriter(out, departure).write(root);
        } catch (KryoException e) {
            throw cause(e);
        }
    }

    /** The same, in memory. */
    public static byte[] write(@Nullable Object root, Departure departure) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1024);
        write(root, bytes, departure);
        return bytes.toByteArray();
    }

    /**
     * Reads a graph. Takes more from the stream than the graph has, if there is more.
     *
     * @param loader where its classes come from
     * @throws java.io.InvalidClassException if the arrival doesn't allow a class
     * @throws ClassNotFoundException when the loader hasn't got one
     * @throws IOException when the bytes are damaged, or an object's own method refuses them
     */
    public static @Nullable Object read(InputStream from, ClassLoader loader, Arrival arrival)
            throws IOException, ClassNotFoundException {
        try {
            return new GraphReader(new Input(from, BUFFER), loader, arrival).read();
        } catch (KryoException e) {
            throw cause(e);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (RuntimeException e) {
            InvalidObjectException invalid = new InvalidObjectException("no such objects can be made: " + e);
            invalid.initCause(e);
            throw invalid;
        }
    }

    /** The same, from memory. */
    public static @Nullable Object read(byte[] bytes, ClassLoader loader, Arrival arrival)
            throws IOException, ClassNotFoundException {
        return read(new ByteArrayInputStream(bytes), loader, arrival);
    }

    /** Whether graphs can be written here: a program that is a module may lack the one that they need, {@code jdk.unsupported}. */
    public static boolean isPossible() {
        return ModuleLayer.boot().findModule("jdk.unsupported").isPresent();
    }

    /** Whether the bytes are a graph, if they may also be of Java serialization. */
    public static boolean isIn(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == Tag.VERSION;
    }

    /**
     * Whether objects of a class are only values, whatever the bytes say: some of the JDK's that travel by their fields, and those of this package that stand for such
     * values on their way. An arrival that doesn't trust a stranger has to let these in; others of this package run code that is named in the bytes.
     */
    public static boolean standsForValue(Class<?> type) {
        return Harmless.has(type);
    }

    private static IOException cause(KryoException e) {
        return e.getCause() instanceof IOException io ? io : new IOException(e.getMessage(), e);
    }
}
