package org.gridspace.sandbox.runtime;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.TaskEnvelope;

/** Writes the tasks with which a worker probes its sandbox, and the results that it expects. Stateless. */
public final class ProbeFormat {
    private ProbeFormat() {}

    /** Returns a task in the form in which a master sends it. */
    public static byte[] task(Object task) throws IOException {
        return TaskEnvelope.around(task).toByteArray();
    }

    /** Returns the bytes that a sandbox process sends for a task that has returned the given text. */
    public static byte[] result(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(ResultHeader.blank());
        ObjectGraph.write(text, bytes, WriteHooks.PLAIN);
        return bytes.toByteArray();
    }
}
