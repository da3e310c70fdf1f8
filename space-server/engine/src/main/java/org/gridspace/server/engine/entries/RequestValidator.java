package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.IntSupplier;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;
import org.jspecify.annotations.Nullable;

/**
 * Validates the entries and templates that clients send, and compiles templates for matching.
 */
public final class RequestValidator {
    /**
     * Maximum number of distinct shapes plus templates with conditions in one request. Each of them may require a scan
     * of many entries.
     */
    static final int MAX_SCANS = 64;

    private final TypeTree types;
    private final EntryStore store;
    private final EngineLimits limits;
    private final IntSupplier level;

    private record Shape(int typeId, long mask) {}

    /** Creates a validator. {@code level} supplies the space's current feature level. */
    public RequestValidator(TypeTree types, EntryStore store, EngineLimits limits, IntSupplier level) {
        this.types = types;
        this.store = store;
        this.limits = limits;
        this.level = level;
    }

    /** Returns the type of a template, or null if it is not defined. */
    private @Nullable TypeNode typeOf(EncodedTemplate template) {
        if ((template.typeId() & EntryType.ANY_WIDTH) != 0 && level.getAsInt() < WholeNumbers.COMPARED_BY_VALUE_SINCE
                || (template.typeId() & EntryType.BY_VALUE) != 0 && level.getAsInt() < EntryType.BY_VALUE_SINCE) {
            return null;
        } else if (level.getAsInt() >= FeatureLevel.JOB_PROTECTION) {
            return types.node(template.typeIdWithoutFlags());
        }
        int id = template.typeId();
        return types.node(id >= EntryType.ANY_VERSION && level.getAsInt() >= 2 ? id - EntryType.ANY_VERSION : id);
    }

    /** Returns the reason why the entry cannot be written, or null if it is valid. */
    public CommandOutcome.@Nullable Refused refusalOf(NewEntry entry) {
        TypeNode type = types.node(entry.typeId());
        if (type == null || type.parent() == null) {
            return unknownType();
        }
        if (entry.leaseMillis() <= 0) {
            return badLease();
        }
        return isWellFormed(entry.fields(), type) ? null : malformed();
    }

    /** Returns the reason why the entries cannot be written as one batch, or null if they are valid. */
    public CommandOutcome.@Nullable Refused refusalOfAll(List<NewEntry> entries) {
        if (entries.size() > limits.batchEntries()) {
            return CommandOutcome.Refused.TOO_MANY_ENTRIES;
        }
        for (NewEntry entry : entries) {
            CommandOutcome.Refused refusal = refusalOf(entry);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    /** Returns the reason why the template cannot be used, or null if it is valid. */
    public CommandOutcome.@Nullable Refused refusalOf(EncodedTemplate template) {
        TypeNode type = typeOf(template);
        if (type == null) {
            return unknownType();
        }
        if (!isWellFormed(template.fields(), type)) {
            return malformed();
        }
        if (template.conditions().size() > RequestLimits.CONDITIONS) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "a template cannot have more than " + RequestLimits.CONDITIONS + " conditions");
        }
        for (Condition condition : template.conditions()) {
            if (condition.field() < 0
                    || condition.field() >= type.fieldCount()
                    || condition.value().length > PackedFields.MAX_BYTES) {
                return refused(
                        Refusal.BAD_REQUEST,
                        "a condition refers to a field that the entry type does not have, or its value is too large");
            } else if (condition.isOrder() && level.getAsInt() < FeatureLevel.CONSUMERS) {
                return refused(Refusal.BAD_REQUEST, "an order by a field requires feature level 6");
            }
        }
        return null;
    }

    /** Returns the reason why the templates cannot be used in one request, or null if they are valid. */
    public CommandOutcome.@Nullable Refused refusalOfTemplates(List<EncodedTemplate> templates) {
        if (templates.isEmpty() || templates.size() > RequestLimits.TEMPLATES) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the request must have between 1 and " + RequestLimits.TEMPLATES + " templates");
        }
        for (EncodedTemplate template : templates) {
            CommandOutcome.Refused refusal = refusalOf(template);
            if (refusal != null) {
                return refusal;
            }
        }
        return refusalOfScans(templates);
    }

    /** Like {@link #refusalOf(EncodedTemplate)}, for a new request, which must also be able to compare the stored entries. */
    public CommandOutcome.@Nullable Refused refusalOfSearch(EncodedTemplate template, StoredVersions.Search search) {
        CommandOutcome.Refused invalid = refusalOf(template);
        return invalid != null ? invalid : StoredVersions.refusalOf(store, definedType(template), template, search);
    }

    /** Like {@link #refusalOfTemplates}, for a new request, which must also be able to compare the stored entries. */
    public CommandOutcome.@Nullable Refused refusalOfSearch(List<EncodedTemplate> templates) {
        CommandOutcome.Refused refusal = refusalOfTemplates(templates);
        for (int i = 0; refusal == null && i < templates.size(); i++) {
            refusal = StoredVersions.refusalOf(
                    store, definedType(templates.get(i)), templates.get(i), StoredVersions.Search.LIVING);
        }
        return refusal;
    }

    /** Returns a refusal if one request could need too many scans for the given valid templates, and otherwise null. */
    public CommandOutcome.@Nullable Refused refusalOfScans(List<EncodedTemplate> templates) {
        return templates.size() > MAX_SCANS && needsTooManyScans(templates)
                ? refused(
                        Refusal.BAD_REQUEST,
                        "the request has too many templates that have conditions, or that differ in their type or in which"
                                + " fields are set; split it into several requests")
                : null;
    }

    private boolean needsTooManyScans(List<EncodedTemplate> templates) {
        var shapes = new HashSet<Shape>();
        int conditional = 0;
        for (EncodedTemplate template : templates) {
            if (template.conditions().isEmpty()) {
                shapes.add(new Shape(
                        template.typeId(),
                        CompiledTemplate.of(definedType(template), template, store.hash())
                                .mask()));
            } else {
                conditional++;
            }
        }
        return shapes.size() + conditional > MAX_SCANS;
    }

    /** Compiles a template that has passed validation, and loads the large values that it compares. */
    CompiledTemplate pattern(EncodedTemplate template) {
        TypeNode type = definedType(template);
        store.largeValues().use(type, template);
        return CompiledTemplate.of(type, template, store.hash());
    }

    /** Like {@link #pattern}, but excludes the job entries, which a template of a common supertype would otherwise match. */
    public CompiledTemplate patternWithoutJobs(EncodedTemplate template) {
        return pattern(new EncodedTemplate(
                template.typeId() | EntryType.NO_JOB_ENTRIES, template.fields(), template.conditions()));
    }

    /** Compiles the template of a step as that of its claims. Returns null if the step is invalid. */
    public @Nullable CompiledTemplate patternOf(ServiceCommand.ExtendIndex step) {
        boolean isValid = level.getAsInt() >= FeatureLevel.STEPS
                && refusalOf(step.template()) == null
                && step.groupField() >= 0
                && step.groupField() < definedType(step.template()).fieldCount()
                && step.groupLimit() > 0;
        return isValid ? patternWithoutJobs(step.template()) : null;
    }

    private TypeNode definedType(EncodedTemplate template) {
        TypeNode type = typeOf(template);
        if (type == null) {
            throw new IllegalStateException(
                    "internal error: a template is being matched, but its type is not defined in the space");
        }
        return type;
    }

    /** Compiles templates that have passed validation. */
    public List<CompiledTemplate> patterns(List<EncodedTemplate> templates) {
        var patterns = new ArrayList<CompiledTemplate>(templates.size());
        for (int i = 0; i < templates.size(); i++) {
            patterns.add(pattern(templates.get(i)));
        }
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

    public static CommandOutcome.Refused malformed() {
        return refused(
                Refusal.BAD_REQUEST, "the fields of the entry or template are too large or do not match its type");
    }

    public static CommandOutcome.Refused badLease() {
        return CommandOutcome.Refused.LEASE_NOT_POSITIVE;
    }

    public static CommandOutcome.Refused unknownLease() {
        return refused(
                Refusal.UNKNOWN_LEASE,
                "the lease has expired, was cancelled or does not exist; renew a lease before it expires, or request a longer one");
    }

    public static CommandOutcome.Refused unknownType() {
        return refused(Refusal.UNKNOWN_TYPE, "the entry type is not defined in the space");
    }

    public static CommandOutcome.Refused unknownTransaction(long id) {
        return refused(
                Refusal.UNKNOWN_TRANSACTION,
                "transaction " + id + " does not exist, has ended or belongs to another session; begin a new one");
    }

    public static CommandOutcome.Refused refused(Refusal reason, String detail) {
        return new CommandOutcome.Refused(reason, detail);
    }
}
