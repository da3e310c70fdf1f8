package org.gridspace.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, while the fields of an entry are written, whether this process could read them. Confined to one thread;
 * use one instance per entry.
 */
final class ReadabilityCheck {
    private final ClassResolver classes;
    private final Set<Class<?>> declared;
    private final List<Class<?>> refused = new ArrayList<>();
    private @Nullable String problem;
    private @Nullable Object compared;

    /** @param declared the types that the entry class declares */
    ReadabilityCheck(ClassResolver classes, Set<Class<?>> declared) {
        this.classes = classes;
        this.declared = declared;
    }

    ClassResolver classes() {
        return classes;
    }

    Set<Class<?>> declared() {
        return declared;
    }

    /** Records that the field contains an instance of the class, which decoding uses as given. */
    void add(Class<?> type, ObjectUsage use) {
        if (!refused.contains(type) && !classes.permits(type, use)) {
            refused.add(type);
        }
    }

    /** Records that the field contains a value at a position with the given declared type. */
    void addValue(Object value, TargetType type) {
        if (problem == null) {
            problem = type.misfit(value);
        }
        if (problem == null && compared != null) {
            problem = ComparableValues.obstacle(compared, value, type);
        }
    }

    /** Declares that the value that follows is that of a condition. */
    void compare(Object value) {
        compared = value;
    }

    /** Records that the field contains a value that is neither a record nor of a class with its own encoding. */
    void addOpaque(Object value) {
        if (compared != null
                && (PlainCollections.isListSetOrMap(value)
                        || value.getClass().isRecord()
                        || value.getClass().isArray())) {
            problem = "a " + value.getClass().getName() + " is not stored as its elements";
        }
    }

    /** Returns why the value cannot be read or compared, or null. */
    @Nullable
    String problem() {
        return problem;
    }

    /** Records classes that must be trusted before the field can be read. */
    void addRefused(Collection<Class<?>> types) {
        types.stream().filter(type -> !refused.contains(type)).forEach(refused::add);
    }

    /** Records another reason why the field does not come back as it is written. */
    void addProblem(String reason) {
        problem = reason;
    }

    /**
     * Checks the field that has just been written.
     *
     * @throws UnwritableValueException if it would not come back
     */
    void requireReadable() {
        if (!refused.isEmpty()) {
            throw new UnwritableValueException("the value could not be read back, because class "
                    + refused.get(0).getName()
                    + " is not trusted. Store the value's data instead, or start the programs"
                    + " that write or read it with " + classes.settingFor(refused));
        } else if (problem != null) {
            throw new UnwritableValueException("the value would not come back as it is: " + problem);
        }
    }
}
