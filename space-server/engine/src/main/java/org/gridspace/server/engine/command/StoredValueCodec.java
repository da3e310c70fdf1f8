package org.gridspace.server.engine.command;

import it.unimi.dsi.fastutil.longs.LongSortedSet;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;

/**
 * Encodes the values that occur in both logged commands and snapshots. The encoding is canonical: equal values have
 * equal bytes, and different values have different bytes. An existing encoding must never change; add a new one
 * alongside it instead.
 */
public final class StoredValueCodec {
    /** Maximum length of a name or reason, in characters. No actual value is this long. */
    public static final int MAX_CHARS = 1 << 20;

    private static final int MIN_ENTRY_BYTES = 3;
    private static final int MIN_TEMPLATE_BYTES = 3;
    private static final int MIN_CONDITION_BYTES = 3;
    private static final int MIN_LEVEL_BYTES = 3;
    private static final int MIN_FIELD_BYTES = 4;

    private StoredValueCodec() {}

    /** Writes the packed fields of an entry or template. */
    public static void fields(byte[] fields, ByteSink sink) {
        sink.bytes(fields, PackedFields.MAX_BYTES);
    }

    /** Reads the packed fields of an entry or template, without checking that they are well-formed. */
    public static byte[] fields(ByteSource source) throws MalformedBytesException {
        return source.bytes(PackedFields.MAX_BYTES, "fields");
    }

    /** Writes a session ID. */
    public static void sessionId(SessionId id, ByteSink sink) {
        sink.u64(id.high());
        sink.u64(id.low());
    }

    /** Reads a session ID. */
    public static SessionId sessionId(ByteSource source) throws MalformedBytesException {
        return new SessionId(source.u64(), source.u64());
    }

    /** Writes the identity of a request. */
    public static void origin(Command.Origin origin, ByteSink sink) {
        sink.number(origin.session());
        sink.number(origin.sequence());
    }

    /** Reads the identity of a request. */
    public static Command.Origin origin(ByteSource source) throws MalformedBytesException {
        return new Command.Origin(source.number(), source.number());
    }

    /** Writes a point in space time, which is non-negative, or {@link Long#MAX_VALUE} for never. */
    public static void time(long millis, ByteSink sink) {
        sink.number(millis == SpaceTime.NEVER ? 0 : millis + 1);
    }

    /** Reads a point in space time. */
    public static long time(ByteSource source) throws MalformedBytesException {
        long value = source.number();
        if (value == Long.MIN_VALUE) {
            throw source.malformed("a timestamp is out of range");
        }
        return value == 0 ? SpaceTime.NEVER : value - 1;
    }

    /** Writes a list of request identities. */
    public static void origins(List<Command.Origin> origins, ByteSink sink) {
        sink.number(origins.size());
        origins.forEach(origin -> origin(origin, sink));
    }

    /** Reads a list of request identities. */
    public static List<Command.Origin> origins(ByteSource source) throws MalformedBytesException {
        int count = source.count(2, "requests");
        var origins = new ArrayList<Command.Origin>(count);
        for (int i = 0; i < count; i++) {
            origins.add(origin(source));
        }
        return origins;
    }

    /** Writes ascending numbers as deltas. */
    public static void ascending(LongSortedSet numbers, ByteSink sink) {
        sink.number(numbers.size());
        long last = 0;
        for (long number : numbers) {
            sink.number(number - last);
            last = number;
        }
    }

    /** Reads strictly ascending positive numbers. */
    public static long[] ascending(ByteSource source) throws MalformedBytesException {
        long[] numbers = source.numbers("numbers");
        long last = 0;
        for (int i = 0; i < numbers.length; i++) {
            last = addDelta(last, numbers[i], source);
            numbers[i] = last;
        }
        return numbers;
    }

    /** Returns {@code last + step}, after checking that the step is positive and the sum does not overflow. */
    public static long addDelta(long last, long step, ByteSource source) throws MalformedBytesException {
        if (step <= 0 || last + step <= 0) {
            throw source.malformed("numbers are not in ascending order");
        }
        return last + step;
    }

    /** Reads a list of new entries. */
    public static List<NewEntry> entries(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_ENTRY_BYTES, "entries");
        var entries = new ArrayList<NewEntry>(count);
        for (int i = 0; i < count; i++) {
            entries.add(entry(source));
        }
        return entries;
    }

    /** Reads a new entry. */
    public static NewEntry entry(ByteSource source) throws MalformedBytesException {
        int type = source.int32("type");
        long lease = source.number();
        return new NewEntry(type, fields(source), lease);
    }

    /** Reads templates. */
    public static List<EncodedTemplate> templates(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_TEMPLATE_BYTES, "templates");
        var templates = new ArrayList<EncodedTemplate>(count);
        for (int i = 0; i < count; i++) {
            templates.add(template(source));
        }
        return templates;
    }

    /** Writes a template. */
    public static void template(EncodedTemplate template, ByteSink sink) {
        sink.number(template.typeId());
        fields(template.fields(), sink);
        sink.number(template.conditions().size());
        for (Condition condition : template.conditions()) {
            sink.number(condition.field());
            sink.constant(condition.comparison());
            fields(condition.value(), sink);
        }
    }

    /** Reads a template. */
    public static EncodedTemplate template(ByteSource source) throws MalformedBytesException {
        int type = source.int32("type");
        byte[] fields = fields(source);
        int count = source.count(MIN_CONDITION_BYTES, "conditions");
        if (count == 0) {
            return new EncodedTemplate(type, fields);
        }
        var comparisons = Comparison.values();
        var conditions = new Condition[count];
        for (int i = 0; i < count; i++) {
            int field = source.int32("field");
            conditions[i] = new Condition(field, source.constant(comparisons), fields(source));
        }
        return new EncodedTemplate(type, fields, List.of(conditions));
    }

    /** Writes an entry type. */
    public static void type(EntryType type, ByteSink sink) {
        sink.number(type.levels().size());
        for (EntryType.Level level : type.levels()) {
            level(level, sink);
        }
    }

    /** Writes one class of an entry type's hierarchy: its name and the fields that it declares. */
    public static void level(EntryType.Level level, ByteSink sink) {
        name(level.className(), sink);
        sink.number(level.fields().size());
        for (EntryType.Field field : level.fields()) {
            name(field.name(), sink);
            name(field.typeName(), sink);
        }
    }

    /** Reads one class of a hierarchy and returns the subtype of {@code parent} that it defines. */
    public static EntryType subtype(EntryType parent, ByteSource source) throws MalformedBytesException {
        var levels = new ArrayList<>(parent.levels());
        try {
            levels.add(level(source));
            return new EntryType(levels);
        } catch (IllegalArgumentException e) {
            throw source.malformed("invalid entry type: " + e.getMessage());
        }
    }

    /** Reads an entry type. */
    public static EntryType type(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_LEVEL_BYTES, "classes of a type");
        var levels = new ArrayList<EntryType.Level>(count);
        try {
            for (int i = 0; i < count; i++) {
                levels.add(level(source));
            }
            return new EntryType(levels);
        } catch (IllegalArgumentException e) {
            throw source.malformed("invalid entry type: " + e.getMessage());
        }
    }

    private static EntryType.Level level(ByteSource source) throws MalformedBytesException {
        String className = name(source);
        int count = source.count(MIN_FIELD_BYTES, "fields of a class");
        var fields = new ArrayList<EntryType.Field>(count);
        for (int i = 0; i < count; i++) {
            fields.add(new EntryType.Field(name(source), name(source)));
        }
        return new EntryType.Level(className, fields);
    }

    private static void name(String name, ByteSink sink) {
        sink.string(name, EntryType.MAX_NAME_LENGTH);
    }

    private static String name(ByteSource source) throws MalformedBytesException {
        return source.string(EntryType.MAX_NAME_LENGTH, "name");
    }

    public static void clock(ClockState state, ByteSink sink) {
        sink.number(state.pausedMillis());
        sink.number(state.steppedMillis());
        sink.u64(state.wallAheadMillis());
        sink.u64(state.trustedAheadMillis());
    }

    public static ClockState clock(ByteSource source) throws MalformedBytesException {
        return new ClockState(source.number(), source.number(), source.u64(), source.u64());
    }
}
