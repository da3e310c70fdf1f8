package org.gridspace.travel;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.security.AccessController;
import java.security.PrivilegedAction;
import org.gridspace.task.SerializedOptional;
import org.jspecify.annotations.Nullable;

/**
 * An object output stream that can also serialize {@code Optional} values, and works with the restricted permissions of
 * a job's code in the sandbox. Confined to one thread.
 */
@SuppressWarnings("removal") // needed while supported Java versions have a security manager
public class ValueOutputStream extends ObjectOutputStream {
    /** Creates a stream that writes Java serialization data. */
    public ValueOutputStream(OutputStream out) throws IOException {
        super(out);
        AccessController.doPrivileged(
                new EnableReplaceAction()); // The job lacks the permission to enable object replacement.
    }

    @Override
    protected Object replaceObject(Object written) throws IOException {
        return SerializedOptional.inPlaceOf(written);
    }

    private final class EnableReplaceAction implements PrivilegedAction<@Nullable Void> {
        @Override
        public @Nullable Void run() {
            enableReplaceObject(true);
            return null;
        }
    }
}
