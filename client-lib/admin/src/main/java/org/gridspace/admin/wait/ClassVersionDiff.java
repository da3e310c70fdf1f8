package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.entry.EntryType;

/** Compares the fields of two versions of an entry class. */
final class ClassVersionDiff {
    private ClassVersionDiff() {}

    /**
     * The differences between a base version and another version.
     *
     * @param missing the fields that only the base version has
     * @param more the fields that only the other version has
     * @param changed the fields that both have, but with different types
     */
    record Difference(List<String> missing, List<String> more, List<Changed> changed) {
        /** Describes the other version, such as {@code it has no “state”, but has “priority”}. */
        String words() {
            List<String> parts = new ArrayList<>();
            if (!missing.isEmpty()) {
                parts.add("no " + quoted(missing));
            }
            if (!more.isEmpty()) {
                parts.add(
                        (missing.isEmpty() ? "the additional " + (more.size() == 1 ? "field " : "fields ") : "but has ")
                                + quoted(more));
            }
            changed.forEach(each -> parts.add("“" + each.field + "” as " + EntryType.simpleName(each.theirs)));
            return parts.isEmpty() ? "it has different superclasses" : "it has " + String.join(", ", parts);
        }

        /**
         * Returns a phrase that identifies the base version, such as {@code with “state”}, or an empty string if no
         * field differs. A field in {@code preferred} is chosen if its type differs.
         */
        String qualifier(Collection<String> preferred) {
            Optional<Changed> wanted = changed.stream()
                    .filter(each -> preferred.contains(each.field))
                    .findFirst()
                    .or(() -> missing.isEmpty() && more.isEmpty()
                            ? changed.stream().findFirst()
                            : Optional.empty());
            return wanted.map(each -> " with “" + each.field + "” as " + EntryType.simpleName(each.mine))
                    .orElseGet(() -> !missing.isEmpty()
                            ? " with “" + missing.get(0) + "”"
                            : more.isEmpty() ? "" : " without “" + more.get(0) + "”");
        }

        private static String quoted(List<String> names) {
            return names.stream().map(name -> "“" + name + "”").collect(Collectors.joining(", "));
        }
    }

    /** A field whose declared type differs between the two versions. */
    record Changed(String field, String mine, String theirs) {}

    static Difference between(EntryType one, EntryType other) {
        Map<String, String> mine = fields(one);
        Map<String, String> theirs = fields(other);
        List<Changed> changed = theirs.entrySet().stream()
                .filter(each -> !each.getValue().equals(mine.getOrDefault(each.getKey(), each.getValue())))
                .map(each ->
                        new Changed(each.getKey(), mine.getOrDefault(each.getKey(), each.getValue()), each.getValue()))
                .toList();
        return new Difference(
                without(mine.keySet(), theirs.keySet()), without(theirs.keySet(), mine.keySet()), changed);
    }

    private static Map<String, String> fields(EntryType type) {
        var fields = new LinkedHashMap<String, String>();
        type.fields().forEach(field -> fields.put(field.name(), field.typeName()));
        return fields;
    }

    private static List<String> without(Set<String> all, Set<String> some) {
        var left = new LinkedHashSet<>(all);
        left.removeAll(some);
        return List.copyOf(left);
    }
}
