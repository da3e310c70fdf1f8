package org.gridspace.codec;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Logs each warning of a codec once. Thread-safe. */
final class CodecWarnings {
    static final CodecWarnings NONE = new CodecWarnings(message -> {});

    /** The texts contain names that other processes choose, so their number and length are limited. */
    private static final int MAX_WARNINGS = 1_000;

    private static final int MAX_NAMES_LENGTH = 300;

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

    /** Reports the stored fields of an entry, a record or an object that the local version of its class lacks. */
    void fieldsDropped(String className, Iterable<String> fields) {
        var names = new StringBuilder();
        for (String field : fields) {
            if (names.length() < MAX_NAMES_LENGTH) {
                names.append(names.isEmpty() ? "" : ", ").append(field, 0, Math.min(field.length(), MAX_NAMES_LENGTH));
            }
        }
        if (!names.isEmpty()) {
            for (int i = 0; i < names.length(); i++) {
                if (Character.isIdentifierIgnorable(names.charAt(i)) || Character.isISOControl(names.charAt(i))) {
                    names.setCharAt(i, '?');
                }
            }
            warn("Stored instances of class " + className + " have fields that the local version of the class lacks: ["
                    + names + "]. These fields are dropped on reading, and are lost if this program writes such an"
                    + " entry back");
        }
    }
}
