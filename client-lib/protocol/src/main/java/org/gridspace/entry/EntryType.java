package org.gridspace.entry;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes an entry class by its class and field names, so that a space can use it without loading it. Each class in
 * the inheritance chain is one level, from the topmost superclass below {@link Object} down to the class itself. Within
 * a level, fields are sorted by name. The fields of a superclass are therefore a prefix of those of each subclass, and
 * a template of the superclass is compared field by field with the start of an entry.
 *
 * <p>Two types are equal if all their levels are equal. Types with the same class names but different fields are
 * {@linkplain #isVersionOf versions} of one class. {@link #ANY} has no levels; it is the type of the null template and
 * the supertype of all types.
 *
 * <p>Immutable and serializable.
 *
 * @param levels the inheritance chain, topmost superclass first; at most {@value #MAX_LEVELS}
 */
public record EntryType(List<Level> levels) implements Serializable {
    /** Maximum length of the inheritance chain. */
    public static final int MAX_LEVELS = 64;
    /** Maximum number of fields of an entry, including inherited fields. */
    public static final int MAX_FIELDS = 1024;
    /** Maximum length of a class or field name, in characters. */
    public static final int MAX_NAME_LENGTH = 1024;

    /**
     * Flag that is added to a template's type ID to match entries of all {@linkplain #isVersionOf versions} of the
     * class.
     */
    public static final int ANY_VERSION = 1 << 30;

    /**
     * Flag that is added to a template's type ID so that it matches no {@linkplain #isJobEntry job entries}. Requires
     * feature level 4.
     */
    public static final int NO_JOB_ENTRIES = 1 << 29;

    /**
     * Flag that is added to a template's type ID, together with {@link #ANY_VERSION}, so that its fields also correspond to
     * {@linkplain WholeNumbers whole numbers} of another width. Only clients that convert such numbers set it. Requires
     * feature level 8.
     */
    public static final int ANY_WIDTH = 1 << 28;

    /**
     * Flag that is added to a template's type ID, together with {@link #ANY_WIDTH}, so that it selects what Java would select, or
     * is refused. Requires {@link #BY_VALUE_SINCE}.
     */
    public static final int BY_VALUE = 1 << 27;

    /** The first feature level, and protocol version, with {@link #BY_VALUE}. */
    public static final int BY_VALUE_SINCE = 9;

    /** The field that marks a class that plain JSON has started. Neither a Java class nor a line with types can declare it. */
    public static final Field OTHER_JSON = new Field("(other JSON)", "java.util.Map");

    /** The type of the null template. */
    public static final EntryType ANY = new EntryType(List.of());

    /** Returns the simple name of a class, for example {@code Order} for {@code com.acme.Shop$Order}. */
    public static String simpleName(String className) {
        return className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
    }

    /**
     * Returns a type name as written in source code, for example {@code byte[]} for {@code [B} and
     * {@code java.lang.String[]} for {@code [Ljava.lang.String;}.
     */
    public static String sourceName(String typeName) {
        int depth = typeName.lastIndexOf('[') + 1;
        if (depth == 0) {
            return typeName;
        }
        String element = typeName.substring(depth);
        String name = switch (element) {
            case "Z" -> "boolean";
            case "B" -> "byte";
            case "C" -> "char";
            case "S" -> "short";
            case "I" -> "int";
            case "J" -> "long";
            case "F" -> "float";
            case "D" -> "double";
            default -> element.replaceAll("^L|;$", "");
        };
        return name + "[]".repeat(depth);
    }

    /**
     * One class in the inheritance chain.
     *
     * @param className the binary name of the class
     * @param fields the fields that this class itself declares and that take part in matching, sorted by name
     */
    public record Level(String className, List<Field> fields) implements Serializable {
        /** Validates the class name and checks that the fields are sorted and distinct. */
        public Level {
            requireName(className);
            fields = List.copyOf(fields);
            for (int i = 1; i < fields.size(); i++) {
                if (fields.get(i - 1).name().compareTo(fields.get(i).name()) >= 0) {
                    throw new IllegalArgumentException("fields of " + className + " are not ordered by name");
                }
            }
        }
    }

    /**
     * A public field of an entry class.
     *
     * @param name the field name
     * @param typeName the binary name of the declared type
     */
    public record Field(String name, String typeName) implements Serializable {
        /** Validates both names. */
        public Field {
            requireName(name);
            requireName(typeName);
        }
    }

    /** Checks the limits on levels and fields, and that no class occurs twice. */
    public EntryType {
        levels = List.copyOf(levels);
        if (levels.size() > MAX_LEVELS) {
            throw new IllegalArgumentException("an entry class cannot have more than " + MAX_LEVELS + " superclasses");
        }
        var names = new HashSet<String>();
        int count = 0;
        for (Level level : levels) {
            count += level.fields().size();
            if (!names.add(level.className())) {
                throw new IllegalArgumentException(level.className() + " is its own superclass");
            }
        }
        if (count > MAX_FIELDS) {
            throw new IllegalArgumentException("an entry class cannot have more than " + MAX_FIELDS + " fields");
        }
    }

    /** Returns the binary name of the class itself; {@code java.lang.Object} for {@link #ANY}. */
    public String className() {
        return levels.isEmpty()
                ? "java.lang.Object"
                : levels.get(levels.size() - 1).className();
    }

    /**
     * Returns whether clients use this class for their own records in a space, such as the keys that have been written once.
     * Only a template that names such a class matches its entries. Replicas must agree on the result.
     */
    public boolean isBookkeeping() {
        return !levels.isEmpty() && levels.get(0).className().startsWith("org.gridspace.bookkeeping.");
    }

    /**
     * Returns whether this class or a superclass is one with which the grid runs jobs: a class in the package
     * {@code org.gridspace.job} or {@code org.gridspace.task}, other than {@code JobBound}. All other types are
     * application entries. Replicas must agree on the result, so the rule must never change.
     */
    public boolean isJobEntry() {
        for (Level level : levels) {
            String name = level.className();
            String prefix = name.substring(0, name.lastIndexOf('.') + 1);
            if (prefix.equals("org.gridspace.job.")
                    || prefix.equals("org.gridspace.task.") && !name.equals("org.gridspace.task.JobBound")) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether plain JSON has started this type. A numeric field of such a type holds both longs and doubles. */
    public boolean isOpen() {
        return levels.size() == 1 && levels.get(0).fields().contains(OTHER_JSON);
    }

    /** Returns all fields in matching order, inherited fields first. */
    public List<Field> fields() {
        var all = new ArrayList<Field>(fieldCount());
        levels.forEach(level -> all.addAll(level.fields()));
        return List.copyOf(all);
    }

    /** Returns the number of fields, including inherited fields. */
    public int fieldCount() {
        int count = 0;
        for (int i = 0; i < levels.size(); i++) { // called for every entry, so avoid an iterator
            count += levels.get(i).fields().size();
        }
        return count;
    }

    /**
     * Returns whether {@code other} is this type or a supertype, so that its templates can match entries of this type.
     */
    public boolean isSubtypeOf(EntryType other) {
        return other.levels.size() <= levels.size()
                && levels.subList(0, other.levels.size()).equals(other.levels);
    }

    /** Returns whether this type is a version of the named class or of one of its subclasses. */
    public boolean isOrExtends(String className) {
        for (int i = 0; i < levels.size(); i++) {
            if (levels.get(i).className().equals(className)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether this type and {@code other} have the same class and superclass names. Their fields may differ.
     */
    public boolean isVersionOf(EntryType other) {
        if (levels.size() != other.levels.size()) {
            return false;
        }
        for (int i = levels.size() - 1; i >= 0; i--) {
            if (!levels.get(i).className().equals(other.levels.get(i).className())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof EntryType that && levels.equals(that.levels);
    }

    /** Hashes only the class name, because clients look up a type for every entry. */
    @Override
    public int hashCode() {
        return className().hashCode();
    }

    private static void requireName(String name) {
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "a class or field name must have 1 to " + MAX_NAME_LENGTH + " characters");
        }
    }
}
