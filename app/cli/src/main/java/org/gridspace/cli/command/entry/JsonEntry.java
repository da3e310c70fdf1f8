package org.gridspace.cli.command.entry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.gridspace.admin.field.FieldEncoder;
import org.gridspace.cli.output.Json;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.codec.JsonValues;
import org.gridspace.codec.OpenClass;
import org.gridspace.entry.EntryType;
import org.jspecify.annotations.Nullable;

/**
 * The members of an entry in JSON, after their form has been checked. The methods throw {@link IllegalArgumentException}.
 *
 * @param hierarchy the topmost superclass first and the class itself last, each with the names of its own fields; may be empty
 * @param defines whether the entry describes its class even if the space knows another version
 * @param opens whether the entry belongs to an {@link OpenClass} even if the space knows a version with stated types
 * @param members all members, including the {@linkplain WriteTerms terms of its write}
 */
public record JsonEntry(
        String className,
        Map<String, @Nullable Object> fields,
        JsonValues tables,
        List<?> hierarchy,
        boolean defines,
        boolean opens,
        Map<?, ?> members) {
    private static final List<String> MEMBERS =
            List.of("class", "fields", "types", "ordinals", "hierarchy", "define", "open");

    /** @param usualClass the class of an object that has only the fields, or null if there are no such objects */
    public static JsonEntry of(Map<?, ?> object, @Nullable String usualClass) {
        if (usualClass != null && isBare(object, usualClass)) {
            return of(Map.of("class", usualClass, "fields", object), null);
        }
        if (!(object.get("class") instanceof String className) || !(object.get("fields") instanceof Map<?, ?> given)) {
            throw new IllegalArgumentException(
                    "an entry must have the form {\"class\":\"…\",\"fields\":{…}}; only `write SPACE CLASS --stdin` takes the fields alone");
        }
        object.keySet().stream().filter(name -> !isMember(name)).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("an entry has no member '" + name + "'; values belong into \"fields\"");
        });
        List<?> hierarchy = member(object, "hierarchy", List.class, List.of());
        List<String> classes = hierarchy.stream().map(JsonEntry::classOf).toList();
        if (usualClass != null && !className.equals(usualClass) && !classes.contains(usualClass)) {
            throw new IllegalArgumentException("the entry's class is " + className + ", not " + usualClass
                    + "; if \"class\" and \"fields\" are data, write the line as {\"class\":" + Json.text(usualClass)
                    + ",\"fields\":LINE}");
        }
        boolean isOwn = classes.indexOf(className) == classes.size() - 1; // or else a command has changed the class
        var fields = new LinkedHashMap<String, @Nullable Object>();
        given.forEach((name, value) -> fields.put(name.toString(), value));
        var tables = new JsonValues(new HashMap<>(), new HashMap<>());
        member(object, "types", Map.class, Map.of())
                .forEach((path, type) -> tables.types().put(path.toString(), require(type, String.class, "types")));
        member(object, "ordinals", Map.class, Map.of()).forEach((constant, ordinal) -> {
            String digits =
                    require(ordinal, JsonValues.Numeral.class, "ordinals").text();
            tables.ordinals()
                    .put(
                            constant.toString(),
                            require(
                                    digits.matches("\\d{1,4}") ? Integer.valueOf(digits) : null,
                                    Integer.class,
                                    "ordinals"));
        });
        return new JsonEntry(
                className,
                fields,
                tables,
                isOwn ? hierarchy : List.of(),
                member(object, "define", Boolean.class, false),
                member(object, "open", Boolean.class, false),
                object);
    }

    /** Returns whether an object consists of the fields alone, some of which may be named like the members of an entry. */
    private static boolean isBare(Map<?, ?> object, String usualClass) {
        if (!(object.get("class") instanceof String named) || !(object.get("fields") instanceof Map)) {
            return true;
        }
        return !named.equals(usualClass)
                && !object.containsKey("hierarchy")
                && !(object.keySet().stream().allMatch(JsonEntry::isMember)
                        && (object.get("types") == null || object.get("types") instanceof Map));
    }

    private static boolean isMember(Object name) {
        return MEMBERS.contains(name) || WriteTerms.MEMBERS.contains(name);
    }

    private static String classOf(@Nullable Object level) {
        return require(require(level, Map.class, "hierarchy").get("class"), String.class, "hierarchy");
    }

    @SuppressWarnings("unchecked") // only wildcards are added
    private static <T> T member(Map<?, ?> object, String name, Class<?> type, T absent) {
        return object.get(name) == null ? absent : (T) require(object.get(name), type, name);
    }

    private static <T> T require(@Nullable Object value, Class<T> type, String member) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "\"" + member + "\" is malformed; `gridspace read --all` prints examples");
        }
        return type.cast(value);
    }

    /** Returns whether the entry says nothing about its class but the name. */
    boolean isPlain() {
        return tables.types().isEmpty() && hierarchy.isEmpty() && !defines;
    }

    /**
     * Returns the class that the entry itself describes.
     *
     * @param known the versions of the class, the newest last; they supply the types that the entry does not state
     */
    EntryType statedType(List<EntryType> known) {
        var own = new TreeSet<>(fields.keySet());
        List<EntryType.Level> levels = new ArrayList<>();
        for (Object each : hierarchy.subList(0, Math.max(0, hierarchy.size() - 1))) {
            List<?> names = require(require(each, Map.class, "hierarchy").get("fields"), List.class, "hierarchy");
            List<String> inherited = own.stream().filter(names::contains).toList();
            inherited.forEach(own::remove);
            levels.add(level(classOf(each), inherited, known));
        }
        levels.add(level(className, own, known));
        return new EntryType(levels);
    }

    private EntryType.Level level(String name, Collection<String> sortedFields, List<EntryType> known) {
        return new EntryType.Level(
                requireClassName(name),
                sortedFields.stream()
                        .map(field -> new EntryType.Field(field, typeOf(field, known)))
                        .toList());
    }

    static String requireClassName(String name) {
        if (!name.matches("[^\\p{C}\\s]*")) {
            throw new IllegalArgumentException("the name of the class " + name + " has a space or a control character");
        }
        return name;
    }

    private String typeOf(String field, List<EntryType> known) {
        if (!field.matches("\\P{C}+") || field.equals(OpenClass.OTHER.name())) {
            throw new IllegalArgumentException("the name of field " + Json.text(field)
                    + " is empty or reserved, or has a control character; rename it, or omit \"types\" and \"define\"");
        }
        String type = tables.declaredType(field);
        for (int i = known.size() - 1; type == null && i >= 0; i--) {
            for (EntryType.Field each : known.get(i).fields()) {
                if (each.name().equals(field)) {
                    type = FieldValueTextConverter.className(each.typeName()).orElse(each.typeName());
                }
            }
        }
        Object value = fields.get(field);
        if (type != null) {
            return type;
        } else if (value != null) {
            return OpenClass.typeOf(value);
        }
        throw new IllegalArgumentException("field '" + field + "' needs a type, because its value is null; add one to"
                + " \"types\", such as " + Json.text(field) + ":\"string\"");
    }

    /** Returns why the entry cannot be of this version of its class, or null if it can. */
    @Nullable
    String mismatch(EntryType type) {
        List<String> names = type.fields().stream().map(EntryType.Field::name).toList();
        for (String name : fields.keySet()) {
            if (!names.contains(name)) {
                return KnownEntryTypes.noSuchField(className, name, names)
                        + (type.levels().size() > 1
                                ? ""
                                : ". To add it, write the entry as {\"class\":" + Json.text(className)
                                        + ",\"fields\":{…},\"define\":true}");
            }
        }
        for (EntryType.Field field : type.fields()) {
            if (FieldEncoder.isPrimitive(field) && fields.get(field.name()) == null) {
                return KnownEntryTypes.needsValue(type, field);
            }
        }
        return null;
    }
}
