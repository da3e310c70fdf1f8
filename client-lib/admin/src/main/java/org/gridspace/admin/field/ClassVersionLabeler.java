package org.gridspace.admin.field;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.entry.EntryType;

/** Creates labels that distinguish entry classes with the same name but different fields. Immutable. */
public final class ClassVersionLabeler {
    private final List<EntryType> all;

    public ClassVersionLabeler(Collection<EntryType> all) {
        this.all = List.copyOf(all);
    }

    /**
     * Returns the fields that distinguish a type from the other versions of its class, such as
     * {@code total Integer, year String}. Returns an empty string if there are no other versions.
     */
    public String of(EntryType type) {
        List<EntryType> others = all.stream()
                .filter(other -> other.className().equals(type.className()) && !other.equals(type))
                .toList();
        Set<String> common = new HashSet<>(fields(type));
        others.forEach(other -> common.retainAll(fields(other)));
        List<String> own = new ArrayList<>(fields(type));
        own.removeAll(common);
        if (others.isEmpty() || !own.isEmpty()) {
            return others.isEmpty() ? "" : String.join(", ", own);
        }
        String lacking = others.stream()
                .flatMap(other -> other.fields().stream())
                .map(EntryType.Field::name)
                .distinct()
                .filter(name ->
                        type.fields().stream().noneMatch(field -> field.name().equals(name)))
                .collect(Collectors.joining(", "));
        return lacking.isEmpty() ? "with different superclasses" : "without " + lacking;
    }

    private static List<String> fields(EntryType type) {
        return type.fields().stream()
                .map(field -> field.name() + " " + EntryType.simpleName(EntryType.sourceName(field.typeName())))
                .toList();
    }
}
