package org.gridspace.code;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which classes an analysis of a task follows, and parses each of them once. These are the program's classes
 * and, on request, {@linkplain ClassShippingRules#isUnlisted unlisted} ones. Confined to one thread.
 */
final class FollowedClasses {
    /** Supertypes through which outside code can call no methods other than those of {@code Object}. */
    private static final Set<String> TRIVIAL_SUPERTYPES = Set.of(
            "java/lang/Object", "java/lang/Record", "java/lang/Enum", "java/io/Serializable", "java/lang/Cloneable");

    /** Limits the time spent in a large library. */
    private static final int MAX_CLASSES_PER_LIBRARY = 100;

    private final ClassShippingRules rules;
    private final Set<String> presumedClasses = new HashSet<>();
    private final Map<String, Integer> unlistedClasses = new HashMap<>();
    private boolean followsUnlistedClasses;
    private final Map<ClassKey, Optional<ParsedClass>> trees = new HashMap<>();

    private record ClassKey(String name, ClassLoader loader) {}

    FollowedClasses(ClassShippingRules rules) {
        this.rules = rules;
    }

    /** Returns an object for another analysis, which starts with the classes that have been looked up so far. */
    FollowedClasses withSameClasses() {
        var copy = new FollowedClasses(rules);
        copy.trees.putAll(trees);
        return copy;
    }

    void includeUnlisted() {
        followsUnlistedClasses = true;
    }

    boolean includesUnlisted() {
        return followsUnlistedClasses;
    }

    boolean hasMetUnlisted() {
        return !unlistedClasses.isEmpty();
    }

    /** Returns whether a class is only presumed to be the program's. */
    boolean isPresumed(String name) {
        return presumedClasses.contains(name);
    }

    List<ParsedClass> all() {
        return trees.values().stream().flatMap(Optional::stream).toList();
    }

    boolean isProgram(String name) {
        return trees.entrySet().stream()
                .anyMatch(each ->
                        each.getKey().name().equals(name) && each.getValue().isPresent());
    }

    /** Returns the parsed class, or null if it is missing or belongs to a library or the JDK. */
    @Nullable
    ParsedClass tree(String name, ClassLoader loader) {
        if (name.startsWith("[") || ClassShippingRules.isProvidedBySandbox(name)) {
            return null;
        }
        return trees.computeIfAbsent(new ClassKey(name, loader), place -> {
                    ClassFile file = GeneratedClasses.findSourceClass(name, loader);
                    return file == null || !isFollowed(name, file) ? Optional.empty() : ParsedClass.readable(file);
                })
                .orElse(null);
    }

    private boolean isFollowed(String name, ClassFile file) {
        ClassOrigin origin = rules.originOf(name, file.location());
        if (origin == ClassOrigin.PRESUMED_PROGRAM) {
            presumedClasses.add(name);
        } else if (!origin.isProgram() && rules.isUnlisted(name, file.location())) {
            int count = unlistedClasses.merge(ClassShippingRules.projectOf(name), 1, Integer::sum);
            return followsUnlistedClasses && count <= MAX_CLASSES_PER_LIBRARY;
        }
        return origin.isProgram();
    }

    /**
     * Returns whether all supertypes of a class belong to the program or are trivial, so that no library can call its
     * methods.
     */
    boolean hasNoLibrarySupertype(ParsedClass tree) {
        return Stream.concat(Stream.ofNullable(tree.node().superName), tree.node().interfaces.stream())
                .allMatch(name -> {
                    ParsedClass above = TRIVIAL_SUPERTYPES.contains(name) ? null : tree(name, tree.loader());
                    return TRIVIAL_SUPERTYPES.contains(name) || (above != null && hasNoLibrarySupertype(above));
                });
    }
}
