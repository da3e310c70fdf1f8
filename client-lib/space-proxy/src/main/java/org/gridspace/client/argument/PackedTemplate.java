package org.gridspace.client.argument;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.gridspace.annotation.Internal;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumRanks;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.WireLimits;

/**
 * A template in packed (encoded) form, with optional comparison conditions. Immutable.
 *
 * @param entry the class to match and the values that its fields must have; a null field matches any value
 * @param conditions additional conditions, all of which must hold
 * @param isByValue whether the template selects what Java would select, rather than equal bytes
 */
@Internal
public record PackedTemplate(PackedEntry entry, List<Condition> conditions, boolean isByValue) {
    /** Maximum total size of the templates in one request, which must fit in one frame. */
    private static final long MAX_REQUEST_BYTES = WireLimits.FRAME_BYTES - (1 << 20);

    /** The template that matches every entry. */
    public static final PackedTemplate ANY = new PackedTemplate(PackedEntry.ANY, List.of());

    /**
     * Creates a template with a copy of the conditions.
     *
     * @throws IllegalArgumentException if there are more conditions than a request allows, or the template and its
     *     conditions exceed the maximum size of an entry
     */
    public PackedTemplate {
        conditions = List.copyOf(conditions);
        if (conditions.size() > RequestLimits.CONDITIONS) {
            throw new IllegalArgumentException("the template has " + conditions.size() + " conditions; the maximum is "
                    + RequestLimits.CONDITIONS);
        }
        if (entry.fields().length + conditionBytes(conditions) > WireLimits.ENTRY_BYTES) {
            throw new IllegalArgumentException(
                    "the template is larger than the maximum of " + WireLimits.ENTRY_BYTES + " bytes");
        }
    }

    /** Creates a template that compares bytes. */
    public PackedTemplate(PackedEntry entry, List<Condition> conditions) {
        this(entry, conditions, false);
    }

    /** Creates a standard JavaSpaces template, which has no conditions. */
    public PackedTemplate(PackedEntry entry) {
        this(entry, List.of());
    }

    /** Returns whether this template has an order. */
    public boolean hasOrder() {
        return Condition.firstOrder(conditions) != null;
    }

    /** Returns whether some entries of the template's class may not match. */
    public boolean isSelective() {
        return !unordered().conditions.isEmpty()
                || Stream.of(PackedFields.unpack(entry.fields(), entry.type().fieldCount()))
                        .anyMatch(Objects::nonNull);
    }

    /** Returns a template with the same matches but no order. */
    public PackedTemplate unordered() {
        return hasOrder()
                ? new PackedTemplate(
                        entry,
                        conditions.stream().filter(each -> !each.isOrder()).toList(),
                        isByValue)
                : this;
    }

    /** Removes the orders from the templates of a match set or a registration, where the space would ignore them. */
    public static List<PackedTemplate> unordered(List<PackedTemplate> templates) {
        return templates.stream().map(PackedTemplate::unordered).toList();
    }

    private static long conditionBytes(List<Condition> conditions) {
        long bytes = 0;
        for (Condition condition : conditions) {
            bytes += condition.value().length + 16L;
        }
        return bytes;
    }

    public long bytes() {
        return 32L + entry.fields().length + conditionBytes(conditions);
    }

    /**
     * Converts this template to its wire form, which refers to the type by id. The result matches all versions of the
     * class.
     */
    public EncodedTemplate numbered(int typeId, Session session) {
        if (isByValue && session.version() < EntryType.BY_VALUE_SINCE) {
            return new PackedTemplate(
                            entry,
                            conditions.stream()
                                    .flatMap(PackedTemplate::byPosition)
                                    .toList())
                    .numbered(typeId, session);
        }
        int flags = EntryType.ANY_VERSION + EntryType.ANY_WIDTH + (isByValue ? EntryType.BY_VALUE : 0);
        return new EncodedTemplate(typeId == 0 ? 0 : flags + typeId, entry.fields(), conditions);
    }

    /** Returns the conditions for a space that knows only the stored positions of enum constants. */
    private static Stream<Condition> byPosition(Condition condition) {
        EnumRanks ranks = condition.comparison() == Comparison.AT_LEAST ? EnumRanks.decode(condition.value()) : null;
        List<byte[]> constants = ranks == null ? List.of() : ranks.constants();
        return constants.isEmpty()
                ? Stream.of(condition)
                : Stream.of(
                        new Condition(condition.field(), Comparison.AT_LEAST, constants.get(0)),
                        new Condition(condition.field(), Comparison.AT_MOST, constants.get(constants.size() - 1)));
    }

    public static List<EncodedTemplate> numbered(
            Collection<PackedTemplate> templates, Map<EntryType, Integer> typeIds, Session session) {
        var numbered = new ArrayList<EncodedTemplate>(templates.size());
        for (PackedTemplate template : templates) {
            numbered.add(template.numbered(typeIds.getOrDefault(template.entry().type(), 0), session));
        }
        return numbered;
    }

    public static List<EntryType> types(Collection<PackedTemplate> templates) {
        var types = new ArrayList<EntryType>(templates.size());
        for (PackedTemplate template : templates) {
            types.add(template.entry().type());
        }
        return types;
    }

    public static List<PackedTemplate> checked(Collection<PackedTemplate> templates) {
        if (templates.isEmpty()) {
            throw new IllegalArgumentException("at least one template is required");
        }
        if (templates.size() > RequestLimits.TEMPLATES) {
            throw new IllegalArgumentException(
                    "got " + templates.size() + " templates; one call accepts at most " + RequestLimits.TEMPLATES);
        }
        long bytes = 0;
        for (PackedTemplate template : templates) {
            bytes += template.bytes();
        }
        if (bytes > MAX_REQUEST_BYTES) {
            throw new IllegalArgumentException(
                    "the templates total " + bytes + " bytes; one call accepts at most " + MAX_REQUEST_BYTES);
        }
        return List.copyOf(templates);
    }
}
