package org.gridspace.cli.command;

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
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.JsonValues;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.webui.diagnosis.FieldValueFormat;
import org.gridspace.webui.model.FieldEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Makes entries from their JSON form. The classes that the space knows decide what an entry may contain, so that a misspelled
 * field is an error and not a new version of the class. Thread-safe.
 */
final class EntryAssembler {
    private static final int MAX_CONSTANTS = 10_000;
    private static final int MAX_ROUNDINGS = 100;
    private static final long CENSUS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Callable<SpaceClient> connector;
    private final Consumer<String> notes;
    private final int maxDefined;

    /** The types that entries have described. The space learns of one only when such an entry is written. */
    private final Set<EntryType> defined = new LinkedHashSet<>();

    private final Map<String, List<EntryType>> versions = new HashMap<>();
    private final Map<List<Object>, byte[]> constants = new HashMap<>();
    private final Set<JsonValues.Rounding> reported = new HashSet<>();
    private KnownEntryTypes known = new KnownEntryTypes(List.of());
    private long censusAtNanos = System.nanoTime();

    /**
     * @param connector opens a session, which this class closes again; it does so rarely
     * @param notes receives what the user should know about a new class, a constant or a rounded value
     * @param maxDefined the number of new types that entries may describe; a space never forgets one
     */
    EntryAssembler(Callable<SpaceClient> connector, Consumer<String> notes, int maxDefined) {
        this.connector = connector;
        this.notes = note -> notes.accept(DeathCertificate.cleaned(note, note.length()));
        this.maxDefined = maxDefined;
    }

    /**
     * Returns the packed entry, or a {@code Write} of it.
     *
     * @throws IllegalArgumentException if the entry is invalid; the message names the field or member
     */
    Object assemble(JsonEntry entry, WriteTerms terms) throws Exception {
        return terms.applyTo(pack(entry), entry.members());
    }

    private synchronized PackedEntry pack(JsonEntry entry) throws Exception {
        EntryType type = typeOf(entry);
        if (type.equals(EntryType.ANY) || type.isJobEntry()) {
            throw new IllegalArgumentException(type.className() + " is not an application's entry class");
        }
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

    private EntryType typeOf(JsonEntry entry) throws Exception {
        String name = entry.className();
        EntryType fitting = newestFor(entry);
        if (fitting == null || System.nanoTime() - censusAtNanos > CENSUS_NANOS) {
            try (SpaceClient client = connector.call()) { // a program may have defined a version in the meantime
                known = new KnownEntryTypes(FutureAwaiter.await(client.census()));
            }
            versions.clear();
            censusAtNanos = System.nanoTime();
            fitting = newestFor(entry);
        }
        List<EntryType> all = versionsOf(name);
        if (fitting != null) {
            return fitting;
        } else if (!entry.defines() && !all.isEmpty()) {
            throw new IllegalArgumentException(entry.mismatch(all.get(all.size() - 1)));
        }
        entry.untypedField().ifPresent(field -> {
            throw new IllegalArgumentException(
                    "the space does not know " + (all.isEmpty() ? "the class " : "this version of ")
                            + name + " yet, so field '" + field + "' needs a type, as in \"types\":{\"" + field
                            + "\":\"string\"}"
                            + (all.isEmpty() ? known.hint(name) : ""));
        });
        return entry.statedType();
    }

    private @Nullable EntryType newestFor(JsonEntry entry) {
        EntryType stated = entry.defines() && entry.untypedField().isEmpty() ? entry.statedType() : null;
        return versionsOf(entry.className()).stream()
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
