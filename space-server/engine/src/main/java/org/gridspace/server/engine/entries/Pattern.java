package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.Arrays;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.Template;
import org.jspecify.annotations.Nullable;

/**
 * A template made ready for looking up: its type, which of its first 64 fields it fills, and their hash. Immutable.
 *
 * @param type what it matches, subtypes included
 * @param anyVersion whether it matches entries of other versions of that class, too: as if they were of this one
 * @param fields its packed fields
 * @param mask bit i is set when field i is filled
 * @param hash of the filled fields that the mask shows
 * @param conditions what it demands beside equality
 * @param confinedMask which fields the scope of its session fills in any case; 0 if the session isn't scoped
 * @param confinedHash of these
 */
public record Pattern(
        TypeNode type,
        boolean anyVersion,
        byte[] fields,
        long mask,
        long hash,
        Conditions conditions,
        long confinedMask,
        long confinedHash) {
    /** What a template costs while it is kept, beside its own bytes. */
    static final int OVERHEAD_BYTES = 200;

    private static final int MASKED_FIELDS = Long.SIZE;

    /** Prepares a well-formed template. */
    public static Pattern of(TypeNode type, Template template, FieldHash hash) {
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
        Conditions conditions = Conditions.of(template.conditions());
        return new Pattern(type, anyVersion, fields, mask, hash.of(fields, mask), conditions, 0, 0);
    }

    /** The same for a scoped session, which fills these fields in all its templates of that type. */
    public Pattern confined(long confining, FieldHash keyed) {
        return new Pattern(type, anyVersion, fields, mask, hash, conditions, confining, keyed.of(fields, confining));
    }

    /** Whether there are other versions of its class that it may match. */
    boolean hasVersions() {
        return anyVersion && !type.otherVersions().isEmpty();
    }

    /** The same for its own version only. */
    Pattern exactly() {
        return new Pattern(type, false, fields, mask, hash, conditions, confinedMask, confinedHash);
    }

    /** The same for another version only; null if that lacks a field that is filled here, or has a condition: those are null in its entries. */
    @Nullable
    Pattern translated(ClassVersions.Other version, FieldHash keyed) {
        int at = 0;
        for (int i = 0; i < type.fieldCount(); i++) {
            if (PackedFields.valueStart(fields, at) >= 0 && version.from().placeOf(i) < 0) {
                return null;
            }
            at = PackedFields.next(fields, at);
        }
        var demanded = new ArrayList<Condition>(conditions.asDemanded().size());
        for (Condition condition : conditions.asDemanded()) {
            int field = version.from().placeOf(condition.field());
            if (field < 0) {
                return null;
            }
            demanded.add(new Condition(field, condition.comparison(), condition.value()));
        }
        byte[] its = version.to().translate(fields);
        return of(version.type(), new Template(version.type().id(), its, demanded), keyed);
    }

    /** The template that it was made of. */
    public Template template() {
        return new Template(
                anyVersion ? EntryType.ANY_VERSION + type.id() : type.id(), fields, conditions.asDemanded());
    }

    /** Whether it is a scoped session's: then it takes part in few indexes, which others may need more. */
    boolean isConfined() {
        return confinedMask != 0;
    }

    /** The fields by which it is found when it waits. */
    public long watchMask() {
        return isConfined() ? confinedMask : mask;
    }

    /** Their hash. */
    long watchHash() {
        return isConfined() ? confinedHash : hash;
    }

    /** The range that decides which entry comes first, or null if age does. */
    @Nullable
    Range range() {
        return conditions.range();
    }

    /** What it costs while it is kept. */
    long bytes() {
        return OVERHEAD_BYTES + fields.length + conditions.bytes();
    }

    /** Whether entries of a type can match at all: it's this one, a subtype, or another version of its class. */
    public boolean isFor(TypeNode its) {
        return its.isWithin(type) || hasVersions() && its.asVersionOf(type) != null;
    }

    /** Where entries of another type have a field of the template's type; -1 if they lack it, or never match. */
    public int placeOf(int field, TypeNode its) {
        if (its.isWithin(type)) {
            return field;
        }
        ClassVersions.Other version = hasVersions() ? its.asVersionOf(type) : null;
        return version == null ? -1 : version.to().placeOf(field);
    }

    /** Whether an entry matches. */
    public boolean matches(TypeNode its, byte[] entry) {
        if (its.isWithin(type)) {
            return matches(entry);
        }
        ClassVersions.Other version = hasVersions() ? its.asVersionOf(type) : null;
        return version != null && matches(version.to().translate(entry));
    }

    /** Whether the fields of an entry, whose type is known to fit, match. */
    public boolean matches(byte[] entry) {
        int mine = 0;
        int its = 0;
        while (mine < fields.length) {
            int myNext = PackedFields.next(fields, mine);
            int itsNext = PackedFields.next(entry, its);
            if (PackedFields.valueStart(fields, mine) >= 0
                    && !Arrays.equals(fields, mine, myNext, entry, its, itsNext)) {
                return false;
            }
            mine = myNext;
            its = itsNext;
        }
        return conditions == Conditions.NONE || conditions.areMetBy(entry);
    }
}
