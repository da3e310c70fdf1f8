package org.gridspace.sandbox.runtime;

import java.io.IOException;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.ObjectGraph;

/** Writes shared values in the {@link SharedValueFormat}. Stateless. */
final class SharedValueSerializer {
    private SharedValueSerializer() {}

    static byte[] write(Object object) throws IOException {
        byte[] serialized = SharedValueFormat.tryJavaSerialization(object);
        return serialized != null ? serialized : ObjectGraph.write(object, ResultWriteHooks.TASK);
    }
}
