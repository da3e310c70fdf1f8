package org.gridspace.verify.client;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Tells events, each of which has left this process when the call returns: what was asked is known even if the process is killed. Thread-safe. */
final class Diary {
    private static final int FORGET = 200;

    private final ObjectOutputStream out;
    private int told;

    Diary(OutputStream out) throws IOException {
        this.out = new ObjectOutputStream(out);
    }

    synchronized void tell(Event event) {
        try {
            out.writeObject(event);
            out.flush();
            if (++told % FORGET == 0) {
                out.reset(); // it would remember every object
            }
        } catch (IOException e) {
            throw new UncheckedIOException("nobody listens any more", e);
        }
    }
}
