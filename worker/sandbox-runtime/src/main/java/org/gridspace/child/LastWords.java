package org.gridspace.child;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * What the runtime says when it ends for a reason of its own. It goes past {@code System.err}: a task may hold that one's
 * monitor for ever, and the throwable's too, so neither is needed. No state.
 */
final class LastWords {
    private LastWords() {}

    /** Says it in one line; to be followed by the end of the process. */
    static void say(Throwable reason) {
        FileOutputStream error = new FileOutputStream(FileDescriptor.err);
        try {
            error.write(line(reason).concat("\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // nobody listens any more
        }
    }

    private static String line(Throwable reason) {
        boolean own = reason.getClass().getClassLoader() == LastWords.class.getClassLoader();
        return own ? reason.toString() : Obituary.line(reason);
    }
}
