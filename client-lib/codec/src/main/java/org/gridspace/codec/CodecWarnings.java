package org.gridspace.codec;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Logs each warning of a codec once. Thread-safe. */
final class CodecWarnings {
    static final CodecWarnings NONE = new CodecWarnings(message -> {});

    /** The texts contain names that other processes choose, so their number is limited. */
    private static final int MAX_WARNINGS = 1_000;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final Consumer<String> log;

    CodecWarnings(Consumer<String> log) {
        this.log = log;
    }

    /** Returns warnings that go to the program's log. */
    static CodecWarnings logged() {
        return new CodecWarnings(
                message -> System.getLogger(EntryCodec.class.getName()).log(System.Logger.Level.WARNING, message));
    }

    void warn(String message) {
        if (logged.size() < MAX_WARNINGS && logged.add(message)) {
            log.accept(message);
        }
    }
}
