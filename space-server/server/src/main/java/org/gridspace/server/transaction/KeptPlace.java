package org.gridspace.server.transaction;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Remembers where other managers find a space's participants. Those that have the space's promise call there until they are heard, also after the
 * space's process was started again. Thread-safe.
 */
public interface KeptPlace {
    /** What was kept last; null if nothing was. */
    @Nullable
    String kept();

    /** Keeps a line of text, for good once this returns. */
    void keep(String place) throws IOException;

    /** For a space that forgets everything. */
    static KeptPlace nowhere() {
        return new KeptPlace() {
            @Override
            public @Nullable String kept() {
                return null;
            }

            @Override
            public void keep(String place) {}
        };
    }
}
