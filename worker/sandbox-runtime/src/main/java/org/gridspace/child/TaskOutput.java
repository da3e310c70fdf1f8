package org.gridspace.child;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.security.AccessController;
import java.security.PrivilegedAction;
import org.gridspace.task.SerializedOptional;
import org.jspecify.annotations.Nullable;

/** Writes objects of a job, with its rights. Confined to one thread. */
final class TaskOutput extends ObjectOutputStream {
    TaskOutput(OutputStream out) throws IOException {
        super(out);
        AccessController.doPrivileged(new Replacing()); // a job may not do that
    }

    @Override
    protected Object replaceObject(Object written) {
        return SerializedOptional.inPlaceOf(written);
    }

    private final class Replacing implements PrivilegedAction<@Nullable Void> {
        @Override
        public @Nullable Void run() {
            enableReplaceObject(true);
            return null;
        }
    }
}
