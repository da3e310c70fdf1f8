package org.gridspace.client;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.FieldMapping;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.SortKey;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the entries of a match set, which a space returns oldest first, in the order of {@link Query#orderBy}.
 * Thread-safe.
 */
final class ContentsOrder {
    private final EntryType queried;
    private final int field;
    private final @Nullable SortKey key;
    private final Map<EntryType, Integer> fieldIndexes = new ConcurrentHashMap<>();

    private record Keyed(byte @Nullable [] value, PackedEntry entry) {}

    private ContentsOrder(PackedTemplate template, int field) {
        this.queried = template.entry().type();
        this.key = SortKey.of(queried.fields().get(field).typeName(), field, template.conditions());
        this.field = field;
    }

    /**
     * Returns the function that sorts the matches of the templates, if they have an order.
     *
     * @throws IllegalArgumentException if one of several templates has an order
     */
    static UnaryOperator<Stream<PackedEntry>> of(List<PackedTemplate> templates) {
        if (templates.size() > 1 && templates.stream().anyMatch(PackedTemplate::hasOrder)) {
            throw new IllegalArgumentException(
                    "contents supports orderBy only for a single query; remove it and sort the stream");
        }
        PackedTemplate only = templates.get(0);
        Condition order = Condition.firstOrder(only.conditions());
        return order == null ? UnaryOperator.identity() : new ContentsOrder(only, order.field())::sorted;
    }

    private Stream<PackedEntry> sorted(Stream<PackedEntry> entries) {
        Comparator<byte[]> byValue = Arrays::compareUnsigned;
        return entries.map(this::keyed)
                .sorted(Comparator.comparing(Keyed::value, Comparator.nullsLast(byValue)))
                .map(Keyed::entry);
    }

    private Keyed keyed(PackedEntry entry) {
        EntryType type = entry.type();
        int index = fieldIndexes.computeIfAbsent(type, this::fieldIndexIn);
        byte[] value = index < 0 ? null : PackedFields.unpack(entry.fields(), type.fieldCount())[index];
        return new Keyed(key == null ? value : value == null ? key.ofNull() : key.apply(value), entry);
    }

    /** Returns the index of the field in a subclass or another version of the queried class, or -1 if it is missing. */
    private int fieldIndexIn(EntryType type) {
        var version = new EntryType(type.levels().subList(0, queried.levels().size()));
        return FieldMapping.byValue(version, queried).sourceIndex(field);
    }
}
