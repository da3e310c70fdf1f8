package org.gridspace.cli.command.entry;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.admin.field.FieldEncoder;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.JsonValues;
import org.gridspace.codec.OpenClass;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Makes entries from their JSON form. The classes that the space knows decide what an entry may contain, so that a misspelled
 * field is an error and not a new version of the class. Only an {@link OpenClass} takes any fields. Thread-safe.
 */
public final class EntryAssembler {
    private static final int MAX_CONSTANTS = 10_000;
    private static final int MAX_ROUNDINGS = 100;
    private static final int MAX_HIDDEN_KEYS = 10;

    /** The number of versions of a class that a space relates to each other. */
    private static final int MAX_VERSIONS = 64;

    /** Leaves the other versions to programs. */
    private static final int MAX_OPEN_VERSIONS = MAX_VERSIONS / 2;

    private static final long CENSUS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Callable<SpaceClient> connector;
    private final Consumer<String> notes;
    private final int maxDefined;

    /** The types that entries have described. The space learns of one only when such an entry is written. */
    private final Set<EntryType> defined = new LinkedHashSet<>();

    private final Map<String, List<EntryType>> versions = new HashMap<>();
    private final Map<String, OpenClass> openClasses = new HashMap<>();
    private final Set<List<String>> hiddenKeys = new HashSet<>();
    private final Map<List<Object>, byte[]> constants = new HashMap<>();
    private final Set<JsonValues.Rounding> reported = new HashSet<>();
    private KnownEntryTypes known = new KnownEntryTypes(List.of());
    private long censusAtNanos = System.nanoTime();

    /**
     * @param connector opens a session, which this class closes again; it does so rarely
     * @param notes receives what the user should know about a new class, a constant or a rounded value
     * @param maxDefined the number of new types that entries may describe; a space never forgets one
     */
    public EntryAssembler(Callable<SpaceClient> connector, Consumer<String> notes, int maxDefined) {
        this.connector = connector;
        this.notes = note -> notes.accept(Texts.cleaned(note, note.length()));
        this.maxDefined = maxDefined;
    }

    /**
     * Returns the packed entry, or a {@code Write} of it.
     *
     * @throws IllegalArgumentException if the entry is invalid; the message names the field or member
     */
    public Object assemble(JsonEntry entry, WriteTerms terms) throws Exception {
        return assemble(entry, terms, List.of());
    }

    /** @param upcoming entries that follow; if an open class needs a new version, that version suits them too */
    public Object assemble(JsonEntry entry, WriteTerms terms, List<JsonEntry> upcoming) throws Exception {
        return terms.applyTo(pack(entry, upcoming), entry.members());
    }

    private synchronized PackedEntry pack(JsonEntry entry, List<JsonEntry> upcoming) throws Exception {
        String name = entry.className();
        if (entry.defines() && versionsOf(name).isEmpty()) {
            takeCensus(); // the known versions supply the types that the entry omits
        }
        EntryType fitting = newestFor(entry);
        OpenClass open = fitting == null ? settledFor(entry) : null;
        if (fitting == null && open == null || System.nanoTime() - censusAtNanos > CENSUS_NANOS) {
            takeCensus(); // a program may have defined a version in the meantime
            fitting = newestFor(entry);
            open = settledFor(entry);
        }
        List<EntryType> all = versionsOf(name);
        if (fitting != null) {
            return packAs(fitting, entry);
        } else if (open != null) {
            return open.pack(entry.fields(), (key, type) -> reportHidden(name, key, type));
        } else if (entry.isPlain()
                && (entry.opens() || all.isEmpty() || all.stream().anyMatch(EntryType::isOpen))) {
            return packInNewVersion(entry, upcoming);
        }
        List<EntryType> declared = all.stream().filter(type -> !type.isOpen()).toList();
        if (!entry.defines() && !declared.isEmpty()) {
            throw new IllegalArgumentException(entry.mismatch(declared.get(declared.size() - 1)));
        }
        if (all.size() >= MAX_VERSIONS
                && !entry.tables().types().keySet().containsAll(entry.fields().keySet())) {
            throw new IllegalArgumentException(name + " already has " + MAX_VERSIONS + " versions; write such entries"
                    + " to a new class, without \"define\" and \"types\"");
        }
        return packAs(entry.statedType(all), entry);
    }

    /** Returns the open version that an entry gets, or null if the entry needs a new one or a type of another kind. */
    private @Nullable OpenClass settledFor(JsonEntry entry) {
        List<EntryType> all = versionsOf(entry.className());
        if (!entry.isPlain() || all.stream().noneMatch(EntryType::isOpen)) {
            return null;
        }
        OpenClass open = openClasses.computeIfAbsent(entry.className(), name -> OpenClass.of(name, all));
        requireApplicationClass(open.type());
        boolean mayGrow = all.size() < MAX_OPEN_VERSIONS && defined.size() < maxDefined / 2;
        return mayGrow && open.widenedFor(List.of(entry.fields())) != open ? null : open;
    }

    private PackedEntry packInNewVersion(JsonEntry entry, List<JsonEntry> upcoming) {
        String name = JsonEntry.requireClassName(entry.className());
        OpenClass before = OpenClass.of(name, versionsOf(name));
        requireApplicationClass(before.type());
        OpenClass open = before.widenedFor(Stream.concat(Stream.of(entry), upcoming.stream())
                .filter(each -> each.isPlain() && each.className().equals(name))
                .map(JsonEntry::fields)
                .toList());
        PackedEntry packed = open.pack(entry.fields(), (key, type) -> reportHidden(name, key, type));
        if (!versionsOf(name).contains(open.type())) {
            define(open.type());
        }
        openClasses.put(name, open);
        return packed;
    }

    private void reportHidden(String className, String key, @Nullable String fieldType) {
        if (hiddenKeys.size() < MAX_HIDDEN_KEYS && hiddenKeys.add(List.of(className, key))) {
            notes.accept(
                    (fieldType == null
                                    ? className + " cannot get a field for the key '" + Texts.cleaned(key, 100) + "'"
                                    : "field '" + key + "' of " + className + " has the type " + fieldType
                                            + ", which a value does not fit")
                            + ". The value is kept and returns in JSON, but conditions do not see it, and a Java class must declare a type that holds it");
        }
    }

    private static void requireApplicationClass(EntryType type) {
        if (type.className().equals(EntryType.ANY.className()) || type.isJobEntry()) {
            throw new IllegalArgumentException(type.className() + " is not an application's entry class");
        }
    }

    private PackedEntry packAs(EntryType type, JsonEntry entry) throws Exception {
        requireApplicationClass(type);
        List<EntryType.Field> declared = type.fields();
        byte[] @Nullable [] values = new byte[declared.size()][];
        Set<String> hidden = new HashSet<>();
        boolean isNew = !versionsOf(type.className()).contains(type);
        Consumer<JsonValues.Rounding> report = rounding -> report(rounding, isNew);
        for (int i = values.length - 1; i >= 0; i--) {
            EntryType.Field field = declared.get(i);
            Object plain = hidden.add(field.name()) ? entry.fields().get(field.name()) : null;
            values[i] =
                    plain == null ? null : withOrdinal(type, i, entry.tables().encode(field, plain, report), plain);
        }
        if (isNew) {
            define(type);
        }
        return new PackedEntry(type, PackedFields.pack(values));
    }

    /** Refuses a rounded float while its type can still be chosen, because Python's float is Java's double. */
    private void report(JsonValues.Rounding rounding, boolean isNewClass) {
        String problem = "a value has more digits than a " + rounding.type() + " keeps";
        if (isNewClass && rounding.type().equals("float")) {
            throw new IllegalArgumentException(problem + "; use the type " + rounding.exactTypes());
        } else if (reported.size() < MAX_ROUNDINGS && reported.add(rounding)) {
            notes.accept("field '" + rounding.path() + "': " + problem + ", so it loses some; the type "
                    + rounding.exactTypes() + " would keep them");
        }
    }

    private void takeCensus() throws Exception {
        try (SpaceClient client = connector.call()) {
            known = new KnownEntryTypes(FutureAwaiter.await(client.census()));
        }
        versions.clear();
        openClasses.clear();
        censusAtNanos = System.nanoTime();
    }

    /** Returns the newest version with declared fields that an entry fits, or null. */
    private @Nullable EntryType newestFor(JsonEntry entry) {
        List<EntryType> all = versionsOf(entry.className());
        EntryType stated = entry.defines() ? entry.statedType(all) : null;
        return all.stream()
                .filter(type -> !type.isOpen() && !(entry.opens() && entry.isPlain()))
                .filter(type -> entry.defines() ? type.equals(stated) : entry.mismatch(type) == null)
                .reduce((older, newer) -> newer)
                .orElse(null);
    }

    /** Returns the versions of a class, the newest last. */
    private List<EntryType> versionsOf(String name) {
        return versions.computeIfAbsent(
                name,
                any -> Stream.concat(
                                known.named(name).stream(),
                                defined.stream().filter(type -> type.className().equals(name)))
                        .distinct()
                        .toList());
    }

    private void define(EntryType type) {
        String name = type.className();
        if (defined.size() == maxDefined) {
            throw new IllegalArgumentException("the command has already described " + maxDefined + " new classes");
        }
        notes.accept(
                versionsOf(name).isEmpty()
                        ? name + " is a new class in this space" + known.hint(name)
                        : name + " gets a new version in this space");
        defined.add(type);
        versions.remove(name);
    }

    /** Ranges compare the positions of enum constants, so an unknown position is copied from a stored entry. */
    private byte[] withOrdinal(EntryType type, int index, byte[] value, Object plain) throws Exception {
        EntryType.Field field = type.fields().get(index);
        if (!EnumValues.isConstant(value)
                || EnumValues.hasOrdinal(value)
                || !FieldValueFormat.constant(value).orElseThrow().className().equals(field.typeName())) {
            return value;
        }
        List<Object> key = List.of(type, index, plain);
        if (!constants.containsKey(key)) {
            if (constants.size() == MAX_CONSTANTS) {
                constants.clear();
            }
            try (SpaceClient client = connector.call()) {
                var encoder = new FieldEncoder(client, type);
                byte[] none = PackedFields.pack(new byte[type.fieldCount()][]);
                PackedEntry found = encoder.change(none, Map.of(field.name(), FieldEncoder.ENUM_PREFIX + plain));
                constants.put(key, PackedFields.unpack(found.fields(), type.fieldCount())[index]);
                encoder.warnings().forEach(notes);
            }
        }
        return Objects.requireNonNull(constants.get(key));
    }
}
