package org.gridspace.graph;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes boxed primitives. Their identity does not matter, so each occurrence is written separately.
 * Stateless.
 */
final class BoxedPrimitives {
    /** The largest size of a graph that consists of one boxed primitive. */
    private static final int MAX_GRAPH_BYTES = 16;

    /** The reference to the most recent object. */
    private static final int LAST_OBJECT = 1;

    private BoxedPrimitives() {}

    static boolean has(Object object) {
        return type(object) != 0;
    }

    /** Returns the type code of a boxed primitive, or 0 for any other object. */
    static char type(Object object) {
        if (object instanceof Integer) {
            return 'I';
        } else if (object instanceof Long) {
            return 'J';
        } else if (object instanceof Double) {
            return 'D';
        } else if (object instanceof Boolean) {
            return 'Z';
        } else if (object instanceof Character) {
            return 'C';
        } else if (object instanceof Float) {
            return 'F';
        } else if (object instanceof Short) {
            return 'S';
        }
        return object instanceof Byte ? 'B' : 0;
    }

    static void write(Output out, Object boxed) {
        char type = type(boxed);
        out.writeVarInt(StreamTag.BOX, true);
        out.writeByte(type);
        SerializedField.write(out, type, SerializedField.bits(boxed));
    }

    static Object read(Input in) {
        char type = (char) in.readByte();
        return SerializedField.boxed(type, SerializedField.read(in, type));
    }

    /** Writes the same bytes as a {@link GraphWriter} whose root is {@code boxed}, without its tables and buffers. */
    static void writeGraph(Object boxed, OutputStream to) throws IOException {
        var out = new Output(MAX_GRAPH_BYTES);
        out.writeByte(StreamTag.VERSION);
        write(out, boxed);
        out.writeByte(StreamTag.END);
        out.writeByte(LAST_OBJECT);
        to.write(out.getBuffer(), 0, out.position());
        to.flush();
    }

    /** Reads the output of {@link #writeGraph}. Returns null for any other bytes. */
    static @Nullable Object readGraph(byte[] bytes, int offset) {
        if (bytes.length - offset <= 2 || bytes[offset] != StreamTag.VERSION || bytes[offset + 1] != StreamTag.BOX) {
            return null;
        }
        var in = new Input(bytes, offset + 2, bytes.length - offset - 2);
        try {
            Object boxed = read(in);
            boolean isWhole =
                    in.readByte() == StreamTag.END && in.readByte() == LAST_OBJECT && in.position() == bytes.length;
            return isWhole ? boxed : null;
        } catch (KryoException truncated) {
            return null;
        }
    }
}
