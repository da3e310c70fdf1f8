package org.gridspace.codec;

import java.util.Collection;
import java.util.stream.Collectors;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.common.Texts;
import org.jspecify.annotations.Nullable;

/** Decides whether decoding may drop the stored values for which a local class has no fields. Use one instance per entry. */
final class DroppedValues {
    /** Allows all values to be dropped in silence. */
    static final DroppedValues IGNORED = new DroppedValues(Rule.WARN, Object.class, CodecWarnings.NONE);

    /** The names come from other processes, so their length is limited. */
    private static final int MAX_NAMES_LENGTH = 300;

    private final Rule rule;
    private final Class<?> entryClass;
    private final CodecWarnings warnings;
    private @Nullable String refusal;

    /** The response to a value whose removal the class does not declare. */
    enum Rule {
        /** For the JavaSpaces API, whose take cannot leave the entry in the space. */
        WARN,
        /** For a typed read, which may omit a value unless it also lacks one, as after a rename. */
        REFUSE_RENAME,
        /** For a typed take or claim. */
        REFUSE
    }

    DroppedValues(Rule rule, Class<?> entryClass, CodecWarnings warnings) {
        this.rule = rule;
        this.entryClass = entryClass;
        this.warnings = warnings;
    }

    /**
     * Records the values that one entry, record or object drops.
     *
     * @param lacksField whether the local class also has a field that the stored version lacks
     */
    void add(Class<?> type, Collection<String> fields, boolean lacksField) {
        if (refusal != null || fields.isEmpty() || rule == Rule.REFUSE_RENAME && !lacksField) {
            return;
        }
        String names = fields.stream()
                .filter(name -> !DeclaredChanges.of(type).removed().contains(name)
                        && !DeclaredChanges.of(entryClass).removed().contains(name))
                .map(name ->
                        Texts.cleaned(name.substring(0, Math.min(name.length(), MAX_NAMES_LENGTH)), MAX_NAMES_LENGTH))
                .collect(Collectors.joining(", "));
        if (names.isEmpty()) {
            return;
        }
        String text = "the stored fields [" + Texts.cleaned(names, MAX_NAMES_LENGTH)
                + "] need @FormerName or @RemovedFields in " + type.getName()
                + ", or a program with the class that wrote them";
        if (rule == Rule.WARN) {
            warnings.warn("Values are dropped on reading: " + text);
        } else {
            refusal = text;
        }
    }

    /** Returns why a value must not be dropped, or null. */
    @Nullable
    String refusal() {
        return refusal;
    }

    /** Throws if a value must not be dropped. */
    void requireAllowed() throws UnusableEntryException {
        if (refusal != null) {
            throw new UnusableEntryException(new ClassVersionMismatch(refusal));
        }
    }
}
