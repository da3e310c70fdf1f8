package org.gridspace.child.legacy;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import org.gridspace.travel.LoaderObjectInputStream;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.ValueOutputStream;
import org.jspecify.annotations.Nullable;

/** Reads a task that uses Java serialization, and writes its outcome in the same format. Stateless. */
public final class LegacyTaskSerializer {
    private LegacyTaskSerializer() {}

    /** Returns whether a task uses this format. */
    public static boolean isFormatOf(byte[] task) {
        return !TaskEnvelope.isEnvelope(task);
    }

    /** Deserializes a task. The stand-in classes that its stream names are in the job's jar. */
    public static @Nullable Object read(byte[] task, ClassLoader loader) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new LoaderObjectInputStream(task, loader)) {
            return in.readObject();
        }
    }

    /** Serializes the value that the task returned or the exception that it threw. */
    public static void writeOutcome(@Nullable Object outcome, OutputStream to) throws IOException {
        ObjectOutputStream out = new ValueOutputStream(to);
        out.writeObject(outcome);
        out.flush();
    }
}
