package org.gridspace.cli.command.entry;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.admin.field.FieldEncoder;
import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.TypeCount;
import org.gridspace.insight.Filter;

/**
 * Holds the entry types that are defined in a space, including their superclasses. Validates the templates and entries
 * given on the command line against these types. Immutable.
 */
public final class KnownEntryTypes {
    private static final long POLL_MILLIS = 50;
    private static final long MAX_POLL_MILLIS = 1_000;

    private final Set<EntryType> types = new LinkedHashSet<>();

    /** Collects the types in a space's entry counts and all their supertypes. */
    KnownEntryTypes(List<TypeCount> census) {
        types.add(EntryType.ANY);
        for (TypeCount count : census) {
            List<EntryType.Level> levels = count.type().levels();
            for (int depth = 1; depth <= levels.size(); depth++) {
                types.add(new EntryType(levels.subList(0, depth)));
            }
        }
    }

    /** Like {@link #awaitNamed(SpaceClient, String, long)}, and says so if it has to wait. */
    public static KnownEntryTypes awaitNamed(SpaceClient client, String className, long timeoutMillis, PrintWriter err)
            throws Exception {
        KnownEntryTypes known = awaitNamed(client, className, 0);
        if (timeoutMillis == 0 || !known.named(className).isEmpty()) {
            return known;
        }
        err.println("The space has no class " + className + " yet" + known.hint(className));
        return awaitNamed(client, className, timeoutMillis);
    }

    /** Polls the space until it knows a class named {@code className} or {@code timeoutMillis} have passed. */
    public static KnownEntryTypes awaitNamed(SpaceClient client, String className, long timeoutMillis)
            throws Exception {
        long start = System.nanoTime();
        var known = new KnownEntryTypes(FutureAwaiter.await(client.census()));
        while (known.named(className).isEmpty()) {
            long left = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            if (left <= 0) {
                return known;
            }
            long pause = Math.min(left, Math.min(MAX_POLL_MILLIS, POLL_MILLIS + (timeoutMillis - left) / 20));
            known = CompletableFuture.supplyAsync(
                            client::census, CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS))
                    .thenCompose(census -> census)
                    .thenApply(KnownEntryTypes::new)
                    .get();
        }
        return known;
    }

    /**
     * Returns the types named {@code className}. There are several if the space holds versions of the class with
     * different fields.
     */
    public List<EntryType> named(String className) {
        return types.stream().filter(type -> type.className().equals(className)).toList();
    }

    /** Returns the subclasses of all versions of a class. */
    List<EntryType> subclassesOf(String className) {
        return types.stream()
                .filter(new Filter(className, List.of())::covers)
                .filter(type -> !type.className().equals(className))
                .toList();
    }

    /**
     * Returns a suffix for an unknown-class message, such as {@code ; did you mean com.acme.Order?}, or an empty string
     * if no name is similar.
     */
    public String hint(String className) {
        return suggestClass(className)
                .map(name -> "; did you mean " + name + "?")
                .orElse("");
    }

    /** Returns the known class whose name is closest to {@code className}, quoted for the shell if necessary. */
    Optional<String> suggestClass(String className) {
        return ClassNameSuggester.nearest(
                        className,
                        types.stream()
                                .filter(type -> !type.equals(EntryType.ANY))
                                .map(EntryType::className)
                                .distinct()
                                .toList())
                .map(name -> Texts.cleaned(name, name.length()))
                .map(name -> name.indexOf('$') < 0 ? name : "'" + name + "'");
    }

    /**
     * Returns the versions of a class with the preferred one first: the newest if it must supply types, and otherwise the
     * oldest, or the one with the most fields if the class is open.
     */
    List<EntryType> versionsFor(String className, List<FieldArgument> fields) {
        List<EntryType> versions = new ArrayList<>(named(className));
        if (!fields.stream().allMatch(FieldArgument::isTyped)) {
            Collections.reverse(versions);
        } else if (versions.stream().anyMatch(EntryType::isOpen)) {
            Collections.reverse(versions);
            versions.sort(Comparator.comparingInt(type -> -type.fieldCount()));
        }
        return versions;
    }

    /**
     * Returns the preferred one of the versions of a class that have all {@code fields}.
     *
     * @throws org.gridspace.cli.outcome.CommandFailedException with exit code 2 if no version of the class has them
     */
    EntryType withFields(String className, List<FieldArgument> fields) {
        var mismatches = new ArrayList<String>();
        for (EntryType type : versionsFor(className, fields)) {
            String mismatch = mismatch(type, fields);
            if (mismatch.isEmpty()) {
                return type;
            }
            mismatches.add(mismatch);
        }
        throw UsageErrors.of(String.join("; ", mismatches));
    }

    /**
     * Checks that a version of the class, or of a subclass, has all the named fields.
     *
     * @throws org.gridspace.cli.outcome.CommandFailedException with exit code 2 if none has
     */
    void requireFields(String className, List<String> fields) {
        List<List<String>> declared = types.stream()
                .filter(new Filter(className, List.of())::covers)
                .map(type -> type.fields().stream().map(EntryType.Field::name).toList())
                .toList();
        if (declared.stream().noneMatch(names -> names.containsAll(fields))) {
            List<String> all =
                    declared.stream().flatMap(List::stream).distinct().toList();
            throw UsageErrors.of(fields.stream()
                    .filter(field -> !all.contains(field))
                    .findFirst()
                    .map(field -> noSuchField(className, field, all))
                    .orElse("no version or subclass of " + className + " has all the fields "
                            + String.join(", ", fields)));
        }
    }

    static String noSuchField(String className, String field, List<String> available) {
        return className + " has no field '" + field + "'"
                + (available.isEmpty() ? "; it has no fields" : "; available fields: " + String.join(", ", available));
    }

    /**
     * Checks that all mandatory fields, which are a record's primitive components, have a value.
     *
     * @throws org.gridspace.cli.outcome.CommandFailedException with exit code 2 if one is missing
     */
    static void requireComplete(EntryType type, List<FieldArgument> fields) {
        for (EntryType.Field field : type.fields()) {
            if (FieldEncoder.isPrimitive(field)
                    && fields.stream().noneMatch(given -> given.name().equals(field.name()))) {
                throw UsageErrors.of(needsValue(type, field));
            }
        }
    }

    static String needsValue(EntryType type, EntryType.Field field) {
        return "field '" + field.name() + "' of " + type.className()
                + " requires a value because it has the primitive type " + field.typeName();
    }

    /** Returns why the type cannot have these values in these fields, or an empty string if it can. */
    static String mismatch(EntryType type, List<FieldArgument> fields) {
        List<EntryType.Field> declared = type.fields();
        for (FieldArgument field : fields) {
            int position = field.positionIn(type);
            if (position < 0) {
                return noSuchField(
                        type.className(),
                        field.name(),
                        declared.stream().map(EntryType.Field::name).toList());
            }
            String problem = mismatch(declared.get(position).typeName(), field);
            if (!problem.isEmpty()) {
                return "field '" + field.name() + "' of " + type.className() + " is of type "
                        + EntryType.sourceName(declared.get(position).typeName()) + problem;
            }
        }
        return "";
    }

    private static String mismatch(String declared, FieldArgument field) {
        List<String> held = FieldValueTextConverter.typesHeldBy(declared);
        boolean mayBeEnum = FieldValueTextConverter.mayBeEnum(declared);
        boolean isTextType = FieldValueTextConverter.className(declared).isPresent();
        if (field.isTyped() ? held.contains(field.typeName()) : isTextType || mayBeEnum) {
            return "";
        } else if (field.isTyped()) {
            return " and cannot hold a value of type " + field.typeName()
                    + (isTextType ? "; use the value " + held.get(0) + ":" + field.text() : "")
                    + (mayBeEnum ? "; for an enum constant, use its name alone" : "");
        }
        return held.isEmpty()
                ? ", whose values cannot be entered as text"
                : ", so the value needs a type, as in " + (held.contains("string") ? "string" : held.get(0)) + ":"
                        + field.text();
    }
}
