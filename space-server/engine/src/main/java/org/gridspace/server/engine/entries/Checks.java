package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.IntSupplier;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.Template;
import org.jspecify.annotations.Nullable;

/** Says of what clients send whether it makes sense, and makes templates ready. */
public final class Checks {
    /** Most different shapes, and templates with conditions, of one request: each may mean a look at many entries. */
    static final int MOST_LABOURS = 64;

    private final TypeTree types;
    private final FieldHash hash;
    private final EngineLimits limits;
    private final IntSupplier level;

    private record Shape(int typeId, long mask) {}

    /** Of a space that has these types and these limits, and whose level can be asked for. */
    public Checks(TypeTree types, FieldHash hash, EngineLimits limits, IntSupplier level) {
        this.types = types;
        this.hash = hash;
        this.limits = limits;
        this.level = level;
    }

    /** The type of a template, or null if nobody has defined it. */
    private @Nullable TypeNode typeOf(Template template) {
        int id = template.typeId();
        return types.node(id >= EntryType.ANY_VERSION && level.getAsInt() >= 2 ? id - EntryType.ANY_VERSION : id);
    }

    /** Why such an entry can't be written, or null. */
    public Outcome.@Nullable Refused refusalOf(NewEntry entry) {
        TypeNode type = types.node(entry.typeId());
        if (type == null || type.parent() == null) {
            return unknownType();
        }
        if (entry.leaseMillis() <= 0) {
            return badLease();
        }
        return isWellFormed(entry.fields(), type) ? null : malformed();
    }

    /** Why these can't be written together, or null. */
    public Outcome.@Nullable Refused refusalOfAll(List<NewEntry> entries) {
        if (entries.size() > limits.batchEntries()) {
            return refused(Refusal.BAD_REQUEST, "too many entries");
        }
        for (NewEntry entry : entries) {
            Outcome.Refused refusal = refusalOf(entry);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    /** Why such a template can't be used, or null. */
    public Outcome.@Nullable Refused refusalOf(Template template) {
        TypeNode type = typeOf(template);
        if (type == null) {
            return unknownType();
        }
        if (!isWellFormed(template.fields(), type)) {
            return malformed();
        }
        if (template.conditions().size() > RequestLimits.CONDITIONS) {
            return refused(Refusal.BAD_REQUEST, "too many conditions");
        }
        for (Condition condition : template.conditions()) {
            if (condition.field() < 0
                    || condition.field() >= type.fieldCount()
                    || condition.value().length > PackedFields.MAX_BYTES) {
                return refused(Refusal.BAD_REQUEST, "a condition on a field that isn't there");
            }
        }
        return null;
    }

    /** Why these templates can't be used together, or null. */
    public Outcome.@Nullable Refused refusalOfTemplates(List<Template> templates) {
        if (templates.isEmpty() || templates.size() > RequestLimits.TEMPLATES) {
            return refused(Refusal.BAD_REQUEST, "no template, or too many");
        }
        for (Template template : templates) {
            Outcome.Refused refusal = refusalOf(template);
            if (refusal != null) {
                return refusal;
            }
        }
        return templates.size() > MOST_LABOURS && isLaborious(templates)
                ? refused(Refusal.BAD_REQUEST, "too many templates with conditions or of different shapes")
                : null;
    }

    private boolean isLaborious(List<Template> templates) {
        var shapes = new HashSet<Shape>();
        int conditional = 0;
        for (Template template : templates) {
            if (template.conditions().isEmpty()) {
                shapes.add(new Shape(template.typeId(), pattern(template).mask()));
            } else {
                conditional++;
            }
        }
        return shapes.size() + conditional > MOST_LABOURS;
    }

    /** A template that isn't refused. */
    Pattern pattern(Template template) {
        TypeNode type = typeOf(template);
        if (type == null) {
            throw new IllegalStateException("a template without a type");
        }
        return Pattern.of(type, template, hash);
    }

    /** Templates that aren't refused. */
    public List<Pattern> patterns(List<Template> templates) {
        var patterns = new ArrayList<Pattern>(templates.size());
        templates.forEach(template -> patterns.add(pattern(template)));
        return patterns;
    }

    private static boolean isWellFormed(byte[] fields, TypeNode type) {
        try {
            PackedFields.validate(fields, type.fieldCount());
            return fields.length <= PackedFields.MAX_BYTES;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    static Outcome.Refused malformed() {
        return refused(Refusal.BAD_REQUEST, "fields that don't fit the type");
    }

    public static Outcome.Refused badLease() {
        return refused(Refusal.BAD_REQUEST, "a lease is longer than nothing");
    }

    public static Outcome.Refused unknownLease() {
        return refused(Refusal.UNKNOWN_LEASE, "nothing has this lease");
    }

    public static Outcome.Refused unknownType() {
        return refused(Refusal.UNKNOWN_TYPE, "no such type");
    }

    public static Outcome.Refused unknownTransaction(long id) {
        return refused(Refusal.UNKNOWN_TRANSACTION, "no transaction " + id + " of this session");
    }

    public static Outcome.Refused refused(Refusal reason, String detail) {
        return new Outcome.Refused(reason, detail);
    }
}
