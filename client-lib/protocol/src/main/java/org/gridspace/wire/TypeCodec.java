package org.gridspace.wire;

import java.util.ArrayList;
import org.gridspace.entry.EntryType;

/** Encodes and decodes entry types for the wire protocol, and for the calls that an outbox stores. */
public final class TypeCodec {
    /** Minimum encoded size of a level: a one-byte name and a field count. */
    private static final int MIN_LEVEL_BYTES = 3;
    /** Minimum encoded size of a field: two one-byte names. */
    private static final int MIN_FIELD_BYTES = 4;

    private TypeCodec() {}

    public static void write(EntryType type, WireWriter out) {
        out.number(type.levels().size());
        for (EntryType.Level level : type.levels()) {
            out.string(level.className());
            out.number(level.fields().size());
            for (EntryType.Field field : level.fields()) {
                out.string(field.name());
                out.string(field.typeName());
            }
        }
    }

    public static EntryType read(WireReader in) throws WireFormatException {
        int levelCount = in.count(EntryType.MAX_LEVELS, MIN_LEVEL_BYTES, "classes in an entry type");
        var levels = new ArrayList<EntryType.Level>(levelCount);
        try {
            for (int i = 0; i < levelCount; i++) {
                levels.add(readLevel(in));
            }
            return new EntryType(levels);
        } catch (IllegalArgumentException e) {
            throw new WireFormatException("invalid entry type: " + e.getMessage());
        }
    }

    private static EntryType.Level readLevel(WireReader in) throws WireFormatException {
        String className = in.string(EntryType.MAX_NAME_LENGTH, "class name");
        int fieldCount = in.count(EntryType.MAX_FIELDS, MIN_FIELD_BYTES, "fields in a class");
        var fields = new ArrayList<EntryType.Field>(fieldCount);
        for (int i = 0; i < fieldCount; i++) {
            fields.add(new EntryType.Field(
                    in.string(EntryType.MAX_NAME_LENGTH, "field name"),
                    in.string(EntryType.MAX_NAME_LENGTH, "field type name")));
        }
        return new EntryType.Level(className, fields);
    }
}
