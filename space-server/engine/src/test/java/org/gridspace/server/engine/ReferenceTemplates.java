package org.gridspace.server.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.jspecify.annotations.Nullable;

/** Implements template matching and size accounting for {@link ReferenceSpace}. */
final class ReferenceTemplates {
    /** An enum constant: its tag and class, its ordinal, and its name. */
    private static final Pattern CONSTANT = Pattern.compile("(?s)\\A(\\x12\\x00[^\\x00]*\\x00)..(.+)");

    private final List<EntryType> types;
    private final EngineLimits limits;
    private final IntSupplier level;

    ReferenceTemplates(List<EntryType> types, EngineLimits limits, IntSupplier level) {
        this.level = level;
        this.types = types;
        this.limits = limits;
    }

    boolean matchesAny(List<EncodedTemplate> templates, Item item) {
        return templates.stream().anyMatch(template -> matches(template, item));
    }

    boolean matches(EncodedTemplate template, Item item) {
        byte[] @Nullable [] values = valuesFor(template, item);
        if (values == null) {
            return false;
        }
        byte[] @Nullable [] wanted =
                PackedFields.unpack(template.fields(), typeOf(template).fieldCount());
        for (int i = 0; i < wanted.length; i++) {
            if (wanted[i] != null && !areEqual(wanted[i], values[i])) {
                return false;
            }
        }
        return template.conditions().stream().allMatch(condition -> isMet(condition, values[condition.field()]));
    }

    /** Returns the value by which a matching entry belongs to a group, or null if it belongs to none. */
    @Nullable
    String groupOf(EncodedTemplate template, int field, Item item) {
        boolean isByValue = level.getAsInt() >= 8;
        int typeId = template.typeId() | (isByValue ? EntryType.ANY_WIDTH : 0);
        byte[] value = valuesFor(new EncodedTemplate(typeId, template.fields()), item)[field];
        return value == null ? null : withoutOrdinal(isByValue ? WholeNumbers.widen(value) : value);
    }

    List<String> classNamesOf(Item item) {
        return types.get(item.type).levels().stream()
                .map(EntryType.Level::className)
                .toList();
    }

    boolean canGroupBy(EncodedTemplate template, int field) {
        return field < typeOf(template).fieldCount()
                && template.conditions().stream().noneMatch(Condition::isOrder);
    }

    EntryType typeOf(EncodedTemplate template) {
        return types.get(template.typeId() % EntryType.ANY_WIDTH);
    }

    /**
     * Returns an entry's values in the layout of the template's class, or null if the entry belongs to no version of
     * that class.
     */
    private byte[] @Nullable [] valuesFor(EncodedTemplate template, Item item) {
        EntryType wanted = typeOf(template);
        EntryType its = types.get(item.type);
        if (its.isSubtypeOf(wanted)) {
            return item.values;
        }
        int depth = wanted.levels().size();
        if (template.typeId() < EntryType.ANY_VERSION || its.levels().size() < depth) {
            return null;
        }
        var known = new HashMap<String, byte @Nullable []>();
        int place = 0;
        for (EntryType.Level level : its.levels()) {
            for (EntryType.Field field : level.fields()) {
                known.put(keyOf(template, level, field), item.values[place++]);
            }
        }
        var values = new ArrayList<byte @Nullable []>();
        for (int i = 0; i < depth; i++) {
            EntryType.Level level = wanted.levels().get(i);
            EntryType.Level same = its.levels().get(i);
            if (!level.className().equals(same.className()) || hasJob(level) != hasJob(same)) {
                return null;
            }
            level.fields().forEach(field -> values.add(known.get(keyOf(template, level, field))));
        }
        return values.toArray(new byte[0][]);
    }

    private static String keyOf(EncodedTemplate template, EntryType.Level owner, EntryType.Field field) {
        boolean isNumber = hasAnyWidth(template) && WholeNumbers.widthOf(field.typeName()) != 0;
        return owner.className() + (isNumber ? field.name() : field);
    }

    private static boolean hasAnyWidth(EncodedTemplate template) {
        return (template.typeId() & EntryType.ANY_WIDTH) != 0;
    }

    private static boolean areNumbers(byte[] one, byte @Nullable [] other) {
        return other != null && WholeNumbers.widthOf(one) != 0 && WholeNumbers.widthOf(other) != 0;
    }

    /** The generated numbers always have the width of their field, so only those of different versions differ in width. */
    private static int compare(byte[] one, byte[] other) {
        return areNumbers(one, other)
                ? Long.compare(WholeNumbers.decode(one), WholeNumbers.decode(other))
                : Arrays.compareUnsigned(one, other);
    }

    private static boolean hasJob(EntryType.Level level) {
        return level.fields().stream().anyMatch(field -> field.name().equals("job"));
    }

    private boolean areEqual(byte[] one, byte @Nullable [] other) {
        return other != null && compare(one, other) == 0
                || other != null
                        && one.length == other.length
                        && level.getAsInt() >= FeatureLevel.CONSUMERS
                        && withoutOrdinal(one).equals(withoutOrdinal(other));
    }

    private static String withoutOrdinal(byte[] value) {
        return CONSTANT.matcher(new String(value, StandardCharsets.ISO_8859_1)).replaceFirst("$1--$2");
    }

    private boolean isMet(Condition condition, byte @Nullable [] value) {
        byte[] other = condition.value();
        if (condition.isOrder() || value == null) {
            return condition.isOrder();
        }
        if (condition.comparison() == Comparison.NOT_EQUAL) {
            return !areEqual(value, other);
        }
        if (value.length == 0 || other.length == 0 || value[0] != other[0] && !areNumbers(value, other)) {
            return false;
        }
        int order = compare(value, other);
        return switch (condition.comparison()) {
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case GREATER -> order > 0;
            case AT_LEAST -> order >= 0;
            case ORDER -> true;
        };
    }

    /**
     * Returns the order of the entries that match a template: by the field of the first order or else of the first range
     * condition, if any, with null last, and then by age.
     */
    Comparator<Item> order(EncodedTemplate template) {
        Comparator<Item> byAge = Comparator.comparingLong(item -> item.id);
        Comparator<byte[]> byBytes = Comparator.nullsLast(ReferenceTemplates::compare);
        return template.conditions().stream()
                .filter(condition -> condition.comparison() != Comparison.NOT_EQUAL)
                .sorted(Comparator.comparing(condition -> !condition.isOrder()))
                .findFirst()
                .map(first -> Comparator.comparing((Item item) -> valuesFor(template, item)[first.field()], byBytes)
                        .thenComparing(byAge))
                .orElse(byAge);
    }

    /** Returns the refusal for invalid templates, or null if they are valid. */
    @Nullable
    CommandOutcome refusalOf(List<EncodedTemplate> templates) {
        if (templates.isEmpty()) {
            return ReferenceSpace.refused(Refusal.BAD_REQUEST);
        }
        for (EncodedTemplate template : templates) {
            if (template.typeId() < 0
                    || template.typeId() % EntryType.ANY_WIDTH >= types.size()
                    || hasAnyWidth(template) && level.getAsInt() < WholeNumbers.COMPARED_BY_VALUE_SINCE) {
                return ReferenceSpace.refused(Refusal.UNKNOWN_TYPE);
            }
            int fields = typeOf(template).fieldCount();
            boolean known = template.conditions().stream()
                    .allMatch(condition -> condition.field() >= 0 && condition.field() < fields);
            if (!known || !isWellFormed(template.typeId() % EntryType.ANY_WIDTH, template.fields())) {
                return ReferenceSpace.refused(Refusal.BAD_REQUEST);
            }
        }
        return null;
    }

    /** Returns the refusal for entries that cannot be written, or null if they can. */
    @Nullable
    CommandOutcome refusalOfAll(List<NewEntry> entries) {
        if (entries.size() > limits.batchEntries()) {
            return ReferenceSpace.refused(Refusal.BAD_REQUEST);
        }
        for (NewEntry entry : entries) {
            if (entry.typeId() < 1 || entry.typeId() >= types.size()) {
                return ReferenceSpace.refused(Refusal.UNKNOWN_TYPE);
            }
            if (entry.leaseMillis() <= 0 || !isWellFormed(entry.typeId(), entry.fields())) {
                return ReferenceSpace.refused(Refusal.BAD_REQUEST);
            }
        }
        return null;
    }

    private boolean isWellFormed(int type, byte[] fields) {
        try {
            PackedFields.unpack(fields, types.get(type).fieldCount());
            return true;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /**
     * Returns whether another entry fits into a reply that already has {@code entries} and may have at most
     * {@code most}.
     */
    boolean hasRoom(List<Item> entries, long most, Item item) {
        long bytes = bytesOf(item);
        for (Item entry : entries) {
            bytes += bytesOf(entry);
        }
        return entries.size() < Math.min(most, limits.batchEntries())
                && (entries.isEmpty() || bytes <= limits.batchBytes());
    }

    static FoundEntry found(Item item) {
        return new FoundEntry(item.id, item.type, item.packed);
    }

    /** Returns the size in bytes that is charged for a stored outcome. */
    static long bytesOf(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Found found) {
            return found.fields().length;
        } else if (outcome instanceof CommandOutcome.Committed committed) {
            return 8L * committed.entryIds().length;
        } else if (outcome instanceof CommandOutcome.WrittenBatch written) {
            return 16L * written.entryIds().length;
        } else if (outcome instanceof CommandOutcome.FoundBatch found) {
            return bytesOfEntries(found.entries());
        }
        return outcome instanceof CommandOutcome.ContentsPage page ? bytesOfEntries(page.entries()) : 0;
    }

    private static long bytesOfEntries(List<FoundEntry> entries) {
        return entries.stream().mapToLong(entry -> 32 + entry.fields().length).sum();
    }

    private static long bytesOf(Item item) {
        return 32 + item.packed.length;
    }

    static long bytesOf(List<EncodedTemplate> templates) {
        long bytes = 0;
        for (EncodedTemplate template : templates) {
            bytes += 200 + template.fields().length;
            for (Condition condition : template.conditions()) {
                bytes += 64 + condition.value().length;
            }
        }
        return bytes;
    }
}
