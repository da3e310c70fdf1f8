package org.gridspace.server.replication.peers;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * What hosts tell each other, as bytes: a version and what the message itself writes. What comes from others is checked before it's believed.
 * Immutable.
 *
 * @param <T> the message
 */
record HostFormat<T>(Writer<T> writer, Reader<T> reader) implements MethodDescriptor.Marshaller<T> {
    private static final int VERSION = 1;

    /** Writes a message. */
    @FunctionalInterface
    interface Writer<T> {
        void write(T message, DataOutputStream out) throws IOException;
    }

    /** Reads a message; whatever it throws refuses it. */
    @FunctionalInterface
    interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    @Override
    public InputStream stream(T message) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            writer.write(message, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // there's no writing to memory that fails
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    /** Throws what gRPC answers to the one who sent nonsense. */
    @Override
    public T parse(InputStream stream) {
        try {
            var in = new DataInputStream(stream);
            require(in.readUnsignedByte() == VERSION, "another version");
            return reader.read(in);
        } catch (IOException e) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("not understood: " + e.getMessage())
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    static void require(boolean condition, String otherwise) throws IOException {
        if (!condition) {
            throw new IOException(otherwise);
        }
    }

    static void write(DataOutputStream out, UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    static UUID id(DataInputStream in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }

    /** At most 65,535. */
    static <E> void writeAll(DataOutputStream out, List<E> all, Writer<E> each) throws IOException {
        out.writeShort(all.size());
        for (E one : all) {
            each.write(one, out);
        }
    }

    static <E> List<E> readAll(DataInputStream in, int most, Reader<E> each) throws IOException {
        int count = in.readUnsignedShort();
        require(count <= most, "too long");
        List<E> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(each.read(in));
        }
        return all;
    }
}
