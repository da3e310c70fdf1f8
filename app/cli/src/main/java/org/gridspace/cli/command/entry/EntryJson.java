package org.gridspace.cli.command.entry;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.cli.output.Json;
import org.gridspace.codec.JsonValues;
import org.gridspace.codec.OpenClass;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.failure.EntryUnusable;
import org.jspecify.annotations.Nullable;

/** Converts an entry to the complete JSON form, from which {@link EntryAssembler} makes an equal entry. Stateless. */
public final class EntryJson {
    /** The maximum size of an entry as JSON. */
    static final int MAX_BYTES = 64 << 20;

    private static final ObjectWriter WRITER =
            new ObjectMapper().writer().without(JsonWriteFeature.WRITE_NAN_AS_STRINGS); // in an open class, as written

    private EntryJson() {}

    /**
     * Returns one line in UTF-8, with its line end.
     *
     * @param defines whether the entry must keep its version of the class
     * @throws EntryUnusable if the entry could not be written back; the message names the field
     */
    public static byte[] line(PackedEntry entry, boolean defines) {
        var line = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                if (size() + length >= MAX_BYTES) { // a stored value has each class name only once
                    throw new EntryUnusable("as JSON, the entry is larger than " + (MAX_BYTES >> 20) + " MiB", null);
                }
                super.write(bytes, offset, length);
            }
        };
        try {
            WRITER.writeValue(line, members(entry, defines));
        } catch (IllegalArgumentException | IOException e) {
            Throwable why = e.getCause() instanceof EntryUnusable cause ? cause : e;
            throw new EntryUnusable(
                    "cannot convert a " + entry.type().className() + " to JSON: " + why.getMessage(), null);
        }
        line.write('\n');
        return line.toByteArray();
    }

    private static Map<String, @Nullable Object> members(PackedEntry entry, boolean defines) {
        if (entry.type().isOpen()) {
            Map<String, @Nullable Object> members = Json.object(
                    "class", entry.type().className(), "fields", OpenClass.unpack(entry), "types", Map.of());
            if (defines) {
                members.put("open", true);
            }
            return members;
        }
        List<EntryType.Field> declared = entry.type().fields();
        byte[] @Nullable [] values = PackedFields.unpack(entry.fields(), declared.size());
        var tables = new JsonValues(new LinkedHashMap<>(), new TreeMap<>());
        var fields = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < values.length; i++) {
            String name = declared.get(i).name();
            if (fields.containsKey(name)) {
                throw new IllegalArgumentException("field '" + name + "' hides a field of a superclass");
            }
            fields.put(name, tables.decode(declared.get(i), values[i]));
        }
        Map<String, @Nullable Object> members =
                Json.object("class", entry.type().className(), "fields", fields, "types", tables.types());
        if (!tables.ordinals().isEmpty()) {
            members.put("ordinals", tables.ordinals());
        }
        if (entry.type().levels().size() > 1) {
            members.put(
                    "hierarchy",
                    entry.type().levels().stream()
                            .map(level -> Json.object(
                                    "class",
                                    level.className(),
                                    "fields",
                                    level.fields().stream()
                                            .map(EntryType.Field::name)
                                            .toList()))
                            .toList());
        }
        if (defines) {
            members.put("define", true);
        }
        return members;
    }
}
