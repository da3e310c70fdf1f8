package org.gridspace.client.consumer;

import java.util.List;
import java.util.Optional;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.FieldMapping;

/**
 * Tells from their type alone whether a consumer's query can find stored entries, and explains why not. It follows the
 * rules by which the space relates the versions of a class. Immutable.
 *
 * @param type the query's version of its class
 * @param compared the indexes of the fields on which the query has conditions
 * @param groupField the index of the field by which the query groups; negative for none
 * @param level the feature level of the space
 */
public record QueryReach(EntryType type, List<Integer> compared, int groupField, int level) {
    private static final EntryType.Field JOB = new EntryType.Field("job", "java.util.UUID");

    /** Returns whether entries of a type can match the query. */
    public boolean finds(EntryType stored) {
        return stored.isOrExtends(type.className()) && obstacle(stored).isEmpty();
    }

    /** Returns whether every entry of a type matches the query. */
    public boolean findsAll(EntryType stored) {
        return compared.isEmpty() && finds(stored);
    }

    /** Returns why the query cannot find entries that seem to be meant for it. The result is empty for all others. */
    public Optional<String> obstacle(EntryType stored) {
        if (!stored.isOrExtends(type.className())) {
            String name = EntryType.simpleName(type.className());
            return stored.levels().stream()
                    .filter(each -> EntryType.simpleName(each.className()).equals(name))
                    .findAny()
                    .map(each -> "their class has another full name");
        }
        EntryType version = withoutSubclasses(stored);
        if (!version.isVersionOf(type)) {
            return Optional.of("their version of the class has other superclasses");
        } else if (!version.equals(type)
                        && (type.fields().contains(JOB) || version.fields().contains(JOB))
                || !levelsWithJob(version).equals(levelsWithJob(type))) {
            return Optional.of("a field named job makes their version an unrelated class");
        }
        return compared.stream()
                .filter(field -> level < EntryType.BY_VALUE_SINCE
                        || FieldMapping.byValue(version, type).sourceIndex(field) < 0)
                .flatMap(field -> difference(version, field).stream())
                .findFirst();
    }

    /** Returns why entries that the query finds belong to no group. */
    public Optional<String> lackOfGroup(EntryType stored) {
        return groupField >= 0 && finds(stored) ? difference(withoutSubclasses(stored), groupField) : Optional.empty();
    }

    private EntryType withoutSubclasses(EntryType stored) {
        int depth = stored.levels().stream()
                .map(EntryType.Level::className)
                .toList()
                .indexOf(type.className());
        return new EntryType(stored.levels().subList(0, depth + 1));
    }

    private static List<Boolean> levelsWithJob(EntryType type) {
        return type.levels().stream()
                .map(each ->
                        each.fields().stream().anyMatch(field -> field.name().equals(JOB.name())))
                .toList();
    }

    private Optional<String> difference(EntryType version, int field) {
        if (FieldMapping.of(version, type, level).sourceIndex(field) >= 0) {
            return Optional.empty();
        }
        EntryType.Field own = type.fields().get(field);
        return Optional.of(version.fields().stream()
                .filter(each -> each.name().equals(own.name()) && !each.equals(own))
                .findFirst()
                .map(each -> "their field " + own.name() + " has the type " + EntryType.sourceName(each.typeName())
                        + " instead of " + EntryType.sourceName(own.typeName()))
                .orElse("their version of the class lacks the field " + own.name()));
    }
}
