package org.gridspace.server.engine.entries;

import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.FieldMapping;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.ValueTest;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a template with {@link EntryType#BY_VALUE} while entries of another version of its class are stored that a program
 * might select, but that the space cannot compare.
 */
public final class StoredVersions {
    private static final int MAX_NAME_CHARS = 200;
    private static final byte[] FALSE = {0x02};
    private static final byte[] NO_CHARACTER = {0x06, 0, 0};

    private StoredVersions() {}

    /** The entries that a request searches. */
    public enum Search {
        /** Those of earlier versions that are not dead. Otherwise, the consumers of two versions would block each other. */
        CLAIM,
        /** Those that are not dead. */
        LIVING,
        /** All entries. */
        ALL
    }

    static CommandOutcome.@Nullable Refused refusalOf(
            EntryStore store, TypeNode type, EncodedTemplate template, Search search) {
        if ((template.typeId() & EntryType.BY_VALUE) == 0
                || type.otherVersions().isEmpty()) {
            return null;
        }
        byte[] @Nullable [] values = PackedFields.unpack(template.fields(), type.fieldCount());
        for (ClassVersions.OtherVersion version : type.otherVersions()) {
            boolean counts = (search != Search.CLAIM || version.type().id() < type.id())
                    && store.sets().stream()
                            .anyMatch(set -> (set != store.dead() || search == Search.ALL)
                                    && set.countWithin(version.type()) > 0);
            for (int field = 0; counts && field < values.length; field++) {
                String why = version.from().byValue().sourceIndex(field) >= 0
                        ? null
                        : obstacle(version, field, values[field], template);
                if (why != null) {
                    return new CommandOutcome
                            .Refused( // only a consumer may wait for those entries to go, which can take days
                            search == Search.CLAIM ? Refusal.LIMIT : Refusal.BAD_REQUEST,
                            "cannot compare the field " + shortened(type.fieldName(field))
                                    + " while the space holds entries of another version of "
                                    + shortened(type.type().className()) + ", " + why
                                    + ". Consume or remove these entries first, including delayed ones, with a query that does not use this field");
                }
            }
        }
        return null;
    }

    /** Returns why a field that the other version lacks or cannot compare makes the result wrong, or null if it does not. */
    private static @Nullable String obstacle(
            ClassVersions.OtherVersion version, int field, byte @Nullable [] value, EncodedTemplate template) {
        List<Condition> conditions = template.conditions().stream()
                .filter(each -> each.field() == field)
                .toList();
        if (value == null && conditions.isEmpty()) {
            return null;
        }
        EntryType own = version.owner().type();
        EntryType stored = version.type().type();
        if (FieldMapping.byName(stored, own).sourceIndex(field) >= 0) {
            return "in which it has another type";
        }
        FieldMapping kept = FieldMapping.byName(own, stored);
        List<EntryType.Field> fields = stored.fields();
        boolean arePlainJson =
                own.isOpen() && stored.isOpen(); // concurrent writers define versions with different keys
        if (!arePlainJson
                && IntStream.range(0, fields.size())
                        .anyMatch(i -> kept.sourceIndex(i) < 0 && !fields.get(i).equals(EntryType.OTHER_JSON))) {
            return "in which it may have another name";
        }
        String typeName = version.owner().fieldType(field);
        byte[] zero = zeroOf(typeName);
        boolean selectsZero = zero != null
                && (value != null || !conditions.stream().allMatch(Condition::isOrder))
                && (value == null || new ValueTest(typeName, value).isEqual(zero, 0, zero.length))
                && conditions.stream()
                        .allMatch(each ->
                                new ValueTest(typeName, each.value()).isMet(each.comparison(), zero, 0, zero.length));
        return selectsZero ? "which lacks it, so that a program gets 0 or false" : null;
    }

    /** Returns the encoded value that a missing field of a type has, or null if that is null. */
    private static byte @Nullable [] zeroOf(String typeName) {
        return switch (typeName) {
            case "boolean" -> FALSE;
            case "char" -> NO_CHARACTER;
            case "byte", "short", "int", "long", "float", "double" -> WholeNumbers.encodeNearest(0, Long.BYTES);
            default -> null;
        };
    }

    private static String shortened(String name) {
        return name.substring(0, Math.min(name.length(), MAX_NAME_CHARS));
    }
}
