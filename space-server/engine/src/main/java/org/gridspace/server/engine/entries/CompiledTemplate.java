package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Objects;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.FieldMapping;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.ValueTest;
import org.jspecify.annotations.Nullable;

/**
 * A template prepared for index lookups. It holds the template's type, a mask of which of the first 64 fields are set
 * (the template's <em>shape</em>), and the hash of those fields. Immutable.
 *
 * @param type the type to match, including its subtypes
 * @param anyVersion whether entries of other versions of the class also match, as if they were of this version
 * @param anyWidth whether whole numbers of another width in those versions are compared by value
 * @param wanted for a template with {@link EntryType#BY_VALUE}, the test of each field that is set; otherwise null
 * @param skipsJobEntries whether job entries never match
 * @param fields the packed fields
 * @param mask bit i is set if field i is not null
 * @param hash the hash of the fields selected by the mask
 * @param conditions the conditions other than equality
 * @param hasConstants whether a field or a condition has an enum constant as its value
 * @param scopeMask the fields that the session's scope always sets, or 0 if the session is not scoped
 * @param scopeHash the hash of the fields that the scope sets
 */
public record CompiledTemplate(
        TypeNode type,
        boolean anyVersion,
        boolean anyWidth,
        @Nullable ValueTest @Nullable [] wanted,
        boolean skipsJobEntries,
        byte[] fields,
        long mask,
        long hash,
        FieldConditions conditions,
        boolean hasConstants,
        long scopeMask,
        long scopeHash) {
    /** Accounted size of a stored template, in addition to its own bytes. */
    static final int OVERHEAD_BYTES = 200;

    private static final int MASKED_FIELDS = Long.SIZE;

    /** Compiles a well-formed template. */
    public static CompiledTemplate of(TypeNode type, EncodedTemplate template, FieldHash hash) {
        byte[] fields = template.fields();
        long mask = 0;
        int at = 0;
        for (int i = 0; i < Math.min(type.fieldCount(), MASKED_FIELDS); i++) {
            if (PackedFields.valueStart(fields, at) >= 0) {
                mask |= 1L << i;
            }
            at = PackedFields.next(fields, at);
        }
        boolean anyVersion = template.typeId() >= EntryType.ANY_VERSION;
        boolean anyWidth = (template.typeId() & EntryType.ANY_WIDTH) != 0;
        boolean skipsJobEntries = (template.typeId() & EntryType.NO_JOB_ENTRIES) != 0;
        boolean byValue = (template.typeId() & EntryType.BY_VALUE) != 0;
        FieldConditions conditions = FieldConditions.of(template.conditions(), byValue ? type : null);
        return new CompiledTemplate(
                type,
                anyVersion,
                anyWidth,
                byValue ? testsOf(type, fields) : null,
                skipsJobEntries,
                fields,
                mask,
                hash.of(fields, mask),
                conditions,
                hasConstants(template),
                0,
                0);
    }

    private static @Nullable ValueTest[] testsOf(TypeNode type, byte[] fields) {
        @Nullable ValueTest[] tests = new @Nullable ValueTest[type.fieldCount()];
        int at = 0;
        for (int i = 0; i < tests.length; i++) {
            int start = PackedFields.valueStart(fields, at);
            at = PackedFields.next(fields, at);
            tests[i] = start < 0 ? null : new ValueTest(type.fieldType(i), Arrays.copyOfRange(fields, start, at));
        }
        return tests;
    }

    /** Returns whether this template has the flag {@link EntryType#BY_VALUE}. */
    public boolean isByValue() {
        return wanted != null;
    }

    /** Returns a copy for a scoped session, which sets the given fields in all its templates of this type. */
    public CompiledTemplate scoped(long scopeFields, FieldHash keyed) {
        return new CompiledTemplate(
                type,
                anyVersion,
                anyWidth,
                wanted,
                skipsJobEntries,
                fields,
                mask,
                hash,
                conditions,
                hasConstants,
                scopeFields,
                keyed.of(fields, scopeFields));
    }

    /** Returns a template for all entries of the same types. */
    CompiledTemplate withoutConditions() {
        byte[] none = PackedFields.pack(new byte[type.fieldCount()][]);
        return new CompiledTemplate(
                type,
                anyVersion,
                anyWidth,
                wanted == null ? null : testsOf(type, none),
                skipsJobEntries,
                none,
                0,
                0,
                FieldConditions.NONE,
                false,
                0,
                0);
    }

    /** Returns whether this template can match other versions of its class that exist. */
    boolean hasVersions() {
        return anyVersion && !type.otherVersions().isEmpty();
    }

    /** Returns a copy that matches only this version of the class. */
    CompiledTemplate forOwnVersion() {
        return new CompiledTemplate(
                type,
                false,
                false,
                wanted,
                skipsJobEntries,
                fields,
                mask,
                hash,
                conditions,
                hasConstants,
                scopeMask,
                scopeHash);
    }

    /**
     * Returns a copy that matches only the given other version. Returns null if that version lacks a field that this
     * template sets or has a condition on, because such a field counts as null and cannot match. Also returns null if
     * this template sets a number that the version's field cannot hold. An order by a missing field gets the index -1.
     */
    @Nullable
    CompiledTemplate translated(ClassVersions.OtherVersion version, FieldHash keyed) {
        FieldMapping to = version.to().usedBy(this);
        byte[] translated = isByValue() ? to.translate(fields) : to.translateAndResize(fields);
        if (countValues(translated) < countValues(fields)) {
            return null;
        }
        var demanded = new ArrayList<Condition>(conditions.inTemplateOrder().size());
        for (Condition condition : conditions.inTemplateOrder()) {
            int field = version.from().usedBy(this).sourceIndex(condition.field());
            if (field < 0 && !condition.isOrder()) {
                return null;
            }
            int width = field < 0 || isByValue() ? 0 : to.resizedWidth(field);
            demanded.add(new Condition(field, condition.comparison(), condition.value()).forWidth(width));
        }
        return of(version.type(), new EncodedTemplate(idOf(version.type()), translated, demanded), keyed);
    }

    private static int countValues(byte[] fields) {
        int count = 0;
        for (int at = 0; at < fields.length; at = PackedFields.next(fields, at)) {
            count += fields[at] == 0 ? 0 : 1;
        }
        return count;
    }

    /** Returns the original template. */
    public EncodedTemplate template() {
        int flags = (anyVersion ? EntryType.ANY_VERSION : 0) + (anyWidth ? EntryType.ANY_WIDTH : 0);
        return new EncodedTemplate(flags + idOf(type), fields, conditions.inTemplateOrder());
    }

    private int idOf(TypeNode version) {
        return (skipsJobEntries ? EntryType.NO_JOB_ENTRIES : 0) + (isByValue() ? EntryType.BY_VALUE : 0) + version.id();
    }

    /** Returns whether entries of the given type never match, even if the type is a subtype of this template's. */
    boolean skips(TypeNode entryType) {
        return skipsJobEntries && entryType.isJobEntry() || entryType.isBookkeeping() && type.parent() == null;
    }

    /**
     * Returns whether this template belongs to a scoped session. Such a template may create only a few indexes, to
     * leave the rest for other clients.
     */
    boolean isScoped() {
        return scopeMask != 0;
    }

    /** Returns the mask of the fields by which this template is indexed while it waits for entries. */
    public long watchMask() {
        return isScoped() ? scopeMask : mask;
    }

    /** Returns the hash of the fields selected by {@link #watchMask}. */
    long watchHash() {
        return isScoped() ? scopeHash : hash;
    }

    /** Returns the range that determines the order of matches, or null if matches are ordered by age. */
    @Nullable
    FieldRange range() {
        return conditions.range();
    }

    /** Returns whether matches are ordered by a field, because of a range or an order, rather than by age. */
    public boolean isOrdered() {
        return range() != null;
    }

    /** Returns the fields of a matching entry, in the layout of this template's version of the class. */
    byte[] inOwnVersion(TypeNode entryType, byte[] entry) {
        return entryType.isWithin(type)
                ? entry
                : Objects.requireNonNull(entryType.asVersionOf(type))
                        .to()
                        .usedBy(this)
                        .translate(entry);
    }

    /** Returns the accounted size of this template while it is stored, in bytes. */
    long bytes() {
        return OVERHEAD_BYTES + fields.length + conditions.bytes();
    }

    /**
     * Returns whether entries of the given type can match, which requires the same type, a subtype, or another version
     * of the class.
     */
    public boolean isFor(TypeNode entryType) {
        return !skips(entryType) && (entryType.isWithin(type) || hasVersions() && entryType.asVersionOf(type) != null);
    }

    /**
     * Returns the index that a field of the template's type has in another type, or -1 if that type lacks the field or
     * can never match.
     */
    public int fieldIndexIn(int field, TypeNode entryType) {
        if (entryType.isWithin(type)) {
            return field;
        }
        ClassVersions.OtherVersion version = hasVersions() ? entryType.asVersionOf(type) : null;
        return version == null ? -1 : version.to().usedBy(this).sourceIndex(field);
    }

    /** Returns whether an entry of the given type matches. */
    public boolean matches(TypeNode entryType, byte[] entry) {
        if (skips(entryType)) {
            return false;
        } else if (entryType.isWithin(type)) {
            return matches(entry);
        }
        ClassVersions.OtherVersion version = hasVersions() ? entryType.asVersionOf(type) : null;
        if (version == null) {
            return false;
        }
        FieldMapping toOwn = version.to().usedBy(this);
        if (isByValue() || !toOwn.resizes()) {
            return matches(toOwn.translate(entry));
        }
        // The entry's number may not fit this version, so the template is translated, as for a search. No index needs
        // its hash.
        CompiledTemplate translated = translated(version.reversed(), new FieldHash(0));
        return translated != null && translated.matches(entry);
    }

    /** Returns whether an entry's fields match. The entry must be of the template's type or a subtype. */
    public boolean matches(byte[] entry) {
        int mine = 0;
        int entryAt = 0;
        int end = mask == 0 && fields.length <= MASKED_FIELDS ? 0 : fields.length; // 0 if no field is set
        for (int field = 0; mine < end; field++) {
            int myNext = PackedFields.next(fields, mine);
            int entryNext = PackedFields.next(entry, entryAt);
            if (fields[mine] != 0
                    && !Arrays.equals(fields, mine, myNext, entry, entryAt, entryNext)
                    && !(wanted == null
                            ? matchesByName(mine, myNext, entry, entryAt, entryNext)
                            : isEqual(wanted[field], entry, entryAt, entryNext))) {
                return false;
            }
            mine = myNext;
            entryAt = entryNext;
        }
        return conditions == FieldConditions.NONE || conditions.areMetBy(type, entry);
    }

    private static boolean isEqual(@Nullable ValueTest test, byte[] entry, int at, int next) {
        return test != null && entry[at] != 0 && test.isEqual(entry, PackedFields.valueStart(entry, at), next);
    }

    private boolean matchesByName(int mine, int myNext, byte[] entry, int entryAt, int entryNext) {
        return hasConstants
                && entry[entryAt] != 0
                && type.matchesByName(
                        entry,
                        PackedFields.valueStart(entry, entryAt),
                        entryNext,
                        fields,
                        PackedFields.valueStart(fields, mine),
                        myNext);
    }

    private static boolean hasConstants(EncodedTemplate template) {
        byte[] fields = template.fields();
        for (int at = 0; at < fields.length; at = PackedFields.next(fields, at)) {
            if (fields[at] != 0
                    && EnumValues.ordinalOffset(
                                    fields, PackedFields.valueStart(fields, at), PackedFields.next(fields, at))
                            >= 0) {
                return true;
            }
        }
        for (Condition condition : template.conditions()) {
            if (EnumValues.isConstant(condition.value())) {
                return true;
            }
        }
        return false;
    }
}
