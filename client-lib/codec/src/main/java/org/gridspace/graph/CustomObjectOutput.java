package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Output;
import java.io.IOException;
import java.io.NotActiveException;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the output of the {@code writeObject} or {@code writeExternal} method of one object. Primitive data is
 * buffered, and referenced objects are collected separately to be written later. Confined to one thread.
 */
final class CustomObjectOutput extends ObjectOutputStream {
    private final Output data = new Output(64, -1);
    private final List<@Nullable Object> references = new ArrayList<>();
    private final Object written;
    private SerializedField[] slots = {};
    private @Nullable Values values;

    CustomObjectOutput(Object written) throws IOException {
        this.written = written;
    }

    /** Starts the data of the next class in the hierarchy, which has the given fields. */
    void begin(SerializedField[] fields) {
        slots = fields;
        values = null;
    }

    Output data() {
        return data;
    }

    List<@Nullable Object> references() {
        return references;
    }

    @Override
    protected void writeObjectOverride(@Nullable Object object) {
        references.add(object);
    }

    @Override
    public void writeUnshared(@Nullable Object object) {
        references.add(object instanceof Object[] array ? array.clone() : object);
    }

    @Override
    public void defaultWriteObject() {
        for (SerializedField slot : slots) {
            if (slot.isPrimitive()) {
                slot.write(written, data);
            } else {
                references.add(slot.valueToWrite(written));
            }
        }
    }

    @Override
    public PutField putFields() {
        values = new Values();
        return values;
    }

    @Override
    public void writeFields() throws IOException {
        if (values == null) {
            throw new NotActiveException("putFields must be called before writeFields");
        }
        for (SerializedField slot : slots) {
            Object value = values.all.get(slot.name());
            if (slot.isPrimitive()) {
                SerializedField.write(data, slot.type(), value == null ? 0 : SerializedField.bits(value));
            } else {
                references.add(value);
            }
        }
    }

    private static final class Values extends PutField {
        private final Map<String, @Nullable Object> all = new HashMap<>();

        @Override
        public void put(String name, boolean value) {
            all.put(name, value);
        }

        @Override
        public void put(String name, byte value) {
            all.put(name, value);
        }

        @Override
        public void put(String name, char value) {
            all.put(name, value);
        }

        @Override
        public void put(String name, short value) {
            all.put(name, value);
        }

        @Override
        public void put(String name, int value) {
            all.put(name, value);
        }

        @Override
        public void put(String name, long value) {
            all.put(name, value);
        }

        @Override
        public void put(String name, float value) {
            all.put(name, value);
        }

        @Override
        public void put(String name, double value) {
            all.put(name, value);
        }

        @Override
        public void put(String name, @Nullable Object value) {
            all.put(name, value);
        }

        @Override
        @SuppressWarnings("removal") // the JDK's class declares it
        public void write(ObjectOutput out) {
            throw new UnsupportedOperationException("use ObjectOutputStream.writeFields() instead");
        }
    }

    @Override
    public void write(int value) {
        data.writeByte(value);
    }

    @Override
    public void write(byte[] bytes) {
        data.writeBytes(bytes);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        data.writeBytes(bytes, offset, length);
    }

    @Override
    public void writeBoolean(boolean value) {
        data.writeByte(value ? 1 : 0);
    }

    @Override
    public void writeByte(int value) {
        data.writeByte(value);
    }

    @Override
    public void writeShort(int value) {
        data.writeByte(value >> 8);
        data.writeByte(value);
    }

    @Override
    public void writeChar(int value) {
        writeShort(value);
    }

    @Override
    public void writeInt(int value) {
        writeShort(value >> 16);
        writeShort(value);
    }

    @Override
    public void writeLong(long value) {
        writeInt((int) (value >> 32));
        writeInt((int) value);
    }

    @Override
    public void writeFloat(float value) {
        writeInt(Float.floatToIntBits(value));
    }

    @Override
    public void writeDouble(double value) {
        writeLong(Double.doubleToLongBits(value));
    }

    @Override
    public void writeBytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            data.writeByte(text.charAt(i));
        }
    }

    @Override
    public void writeChars(String text) {
        for (int i = 0; i < text.length(); i++) {
            writeShort(text.charAt(i));
        }
    }

    @Override
    public void writeUTF(String text) {
        StringEncoding.write(data, text);
    }

    @Override
    public void reset() {
        // there is no handle table to reset
    }

    @Override
    public void flush() {
        // the caller reads the buffer directly
    }

    @Override
    public void close() {
        // nothing to close
    }
}
