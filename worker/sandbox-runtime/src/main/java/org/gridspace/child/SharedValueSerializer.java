package org.gridspace.child;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.travel.LoaderObjectInputStream;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.ValueOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes shared values in their stored form: Java serialization if the value supports it, and otherwise an
 * object graph. Also reads the results of subtasks. Must be called with the job's permissions. Stateless.
 */
final class SharedValueSerializer {
    private SharedValueSerializer() {}

    static byte[] write(Object object) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ValueOutputStream(bytes)) {
            out.writeObject(object);
        } catch (NotSerializableException e) {
            return Privileged.callIo(() -> ObjectGraph.write(object, ResultWriteHooks.TASK));
        }
        return bytes.toByteArray();
    }

    static @Nullable Object read(byte[] bytes, JobClassLoader program) throws IOException, ClassNotFoundException {
        if (ObjectGraph.isGraph(bytes) || ResultHeader.isPresentIn(bytes)) {
            int head = ResultHeader.isPresentIn(bytes) ? ResultHeader.BYTES : 0;
            var graph = new ByteArrayInputStream(bytes, head, bytes.length - head);
            return Privileged.callIo(() -> ObjectGraph.read(graph, program, program.readHooks()));
        }
        try (ObjectInputStream in = new LoaderObjectInputStream(bytes, program)) {
            return in.readObject();
        }
    }
}
