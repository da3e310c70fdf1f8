package org.gridspace.sandbox.runtime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.travel.ResultHeader;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes shared values in the {@link SharedValueFormat}. Also reads the results of subtasks. Stateless.
 */
final class SharedValueSerializer {
    private SharedValueSerializer() {}

    static byte[] write(Object object) throws IOException {
        byte[] serialized = SharedValueFormat.tryJavaSerialization(object);
        return serialized != null ? serialized : ObjectGraph.write(object, ResultWriteHooks.TASK);
    }

    static @Nullable Object read(byte[] bytes, JobClassLoader program) throws IOException, ClassNotFoundException {
        if (ObjectGraph.isGraph(bytes) || ResultHeader.isPresentIn(bytes)) {
            int head = ResultHeader.isPresentIn(bytes) ? ResultHeader.BYTES : 0;
            var graph = new ByteArrayInputStream(bytes, head, bytes.length - head);
            return SharedValueFormat.readGraph(() -> ObjectGraph.read(graph, program, program.readHooks()));
        }
        return SharedValueFormat.read(bytes, program, ReadHooks.TRUSTING);
    }
}
