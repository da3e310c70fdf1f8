package org.gridspace.travel;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives a job's {@linkplain org.gridspace.graph.DifferenceWarnings warnings about differences from threads}, in the
 * master or in a sandbox process. It either shows each warning once, or keeps them for a failure. Thread-safe.
 */
public final class WarningReceiver implements Consumer<String> {
    /** A marker file in the jar of a job that fails on warnings. */
    public static final String FAILS_FILE = "META-INF/gridspace/fail-on-warnings";

    /** Limits memory and output, because a result from an untrusted worker can cause warnings. */
    private static final int MAX_SHOWN = 1_000;

    private static final int MAX_PER_FAILURE = 10;

    private final @Nullable Consumer<String> output;
    private final Set<String> shown = ConcurrentHashMap.newKeySet();
    private final List<String> kept = new ArrayList<>(0); // guarded by this

    private WarningReceiver(@Nullable Consumer<String> output) {
        this.output = output;
    }

    /** Returns a receiver that passes each distinct warning to the output. */
    public static WarningReceiver showing(Consumer<String> output) {
        return new WarningReceiver(output);
    }

    /** Returns a receiver that keeps warnings for {@link #takeFailure}. */
    public static WarningReceiver failing() {
        return new WarningReceiver(null);
    }

    /** Returns whether warnings become failures, so that a repeated warning matters. */
    public boolean fails() {
        return output == null;
    }

    @Override
    public void accept(String warning) {
        if (output == null) {
            keep(warning);
        } else if (shown.size() < MAX_SHOWN && shown.add(warning)) {
            output.accept(warning);
        }
    }

    private synchronized void keep(String warning) {
        if (kept.size() < MAX_PER_FAILURE && !kept.contains(warning)) {
            kept.add(warning);
        }
    }

    /** Returns a failure message with the warnings that were kept since the last call, or null if there are none. */
    public synchronized @Nullable String takeFailure() {
        if (kept.isEmpty()) {
            return null;
        }
        String message = "the job option failOnWarnings() is set: ".concat(String.join("\n", kept));
        kept.clear();
        return message;
    }
}
