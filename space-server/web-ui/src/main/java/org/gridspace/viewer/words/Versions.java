package org.gridspace.viewer.words;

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

/** Tells versions of a class from each other by the fields in which they differ. Static functions. */
final class Versions {
    private Versions() {}

    /**
     * How another version differs from one.
     *
     * @param missing fields that only the one has
     * @param more fields that only the other has
     * @param changed fields that both have, with other types
     */
    record Difference(List<String> missing, List<String> more, List<Changed> changed) {
        /** {@code it has no “state”, but “priority”}. */
        String words() {
            List<String> parts = new ArrayList<>();
            if (!missing.isEmpty()) {
                parts.add("no " + quoted(missing));
            }
            if (!more.isEmpty()) {
                parts.add((missing.isEmpty() ? "also " : "but ") + quoted(more));
            }
            changed.forEach(each -> parts.add("“" + each.field + "” as " + EntryType.simpleName(each.its)));
            return parts.isEmpty() ? "it has other superclasses" : "it has " + String.join(", ", parts);
        }

        /** What only the one has or lacks: {@code with “state”}; empty if that isn't a field. One of these fields, if they have another type. */
        String mark(Collection<String> preferred) {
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

    /** A field whose declared type isn't the same in both. */
    record Changed(String field, String mine, String its) {}

    static Difference between(EntryType one, EntryType other) {
        Map<String, String> mine = fields(one);
        Map<String, String> its = fields(other);
        List<Changed> changed = its.entrySet().stream()
                .filter(each -> !each.getValue().equals(mine.getOrDefault(each.getKey(), each.getValue())))
                .map(each ->
                        new Changed(each.getKey(), mine.getOrDefault(each.getKey(), each.getValue()), each.getValue()))
                .toList();
        return new Difference(without(mine.keySet(), its.keySet()), without(its.keySet(), mine.keySet()), changed);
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
