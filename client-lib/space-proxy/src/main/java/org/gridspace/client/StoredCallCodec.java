package org.gridspace.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.TypeCodec;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;

/**
 * Converts a write or a removal to the bytes that an outbox keeps in a database, and back. The bytes are a kind, the call and a CRC-32C
 * of both. Entries and queries stay packed, so reading needs no entry class and deserializes nothing. Later releases must read these
 * bytes, so a changed layout needs a new kind. Stateless.
 */
final class StoredCallCodec {
    private static final int WRITE = 1;
    private static final int REMOVAL = 2;
    private static final int INITIAL_BYTES = 256;

    private StoredCallCodec() {}

    static byte[] encode(Write write, long nowMillis) {
        PackedEntry entry = RemoteTypedSpace.packResult(write.entry());
        var out = new WireWriter(INITIAL_BYTES);
        out.u8(WRITE);
        writeEntry(entry, out);
        out.u64(nowMillis);
        out.u64(write.due().delayMillis());
        out.number(write.timeMillis());
        out.number(write.leaseMillis());
        out.number(write.conditions().size());
        for (Write.Unless unless : write.conditions()) {
            writeTemplate(unless.template(), out);
            out.flag(unless.onlyWaiting());
        }
        Write.Once once = write.key();
        out.flag(once != null);
        if (once != null) {
            out.numbers(once.key().chars().asLongStream().toArray());
            out.number(once.windowMillis());
        }
        CommitCall.requireOneRequest(1, out.size());
        return withChecksum(out);
    }

    static byte[] encode(Query<?> removal) {
        var out = new WireWriter(INITIAL_BYTES);
        out.u8(REMOVAL);
        writeTemplate(removal.template(), out);
        return withChecksum(out);
    }

    private static void writeTemplate(PackedTemplate template, WireWriter out) {
        writeEntry(template.entry(), out);
        out.number(template.conditions().size());
        for (Condition condition : template.conditions()) {
            out.number(condition.field());
            out.constant(condition.comparison());
            out.bytes(condition.value());
        }
    }

    private static void writeEntry(PackedEntry entry, WireWriter out) {
        TypeCodec.write(entry.type(), out);
        out.bytes(entry.fields());
    }

    private static byte[] withChecksum(WireWriter out) {
        out.u32(checksum(out.toByteArray(), out.size()));
        return out.toByteArray();
    }

    private static int checksum(byte[] bytes, int length) {
        var sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    /** Returns a {@link Write}, whose delay is shortened by the time since it was encoded, or the {@link Query} of a removal. */
    static Object decode(byte[] stored, long nowMillis) {
        int length = stored.length - Integer.BYTES;
        try {
            if (length < 0 || new WireReader(stored, length, Integer.BYTES).u32() != checksum(stored, length)) {
                throw new WireFormatException("its checksum is wrong");
            }
            var in = new WireReader(stored, 0, length);
            Object call = switch (in.u8()) {
                case WRITE -> readWrite(in, nowMillis);
                case REMOVAL -> readQuery(in);
                default -> throw in.malformed("its kind is unknown to this release");
            };
            in.finish();
            return call;
        } catch (WireFormatException e) {
            throw new IllegalArgumentException("cannot read the stored call: " + e.getMessage(), e);
        }
    }

    private static Write readWrite(WireReader in, long nowMillis) throws WireFormatException {
        Write write = Write.of(readEntry(in));
        long passedMillis = Math.max(0, nowMillis - in.u64());
        long delayMillis = in.u64();
        long leftMillis =
                delayMillis == Write.Due.UNTIL_THE_TIME ? delayMillis : Math.max(0, delayMillis - passedMillis);
        write = write.due(new Write.Due(leftMillis, in.number())).lease(Duration.ofMillis(in.number()));
        for (int left = in.number(ConditionalEntry.MAX_UNLESS, "number of queries"); left > 0; left--) {
            Query<?> query = readQuery(in);
            write = in.flag() ? write.unlessWaiting(query) : write.unless(query);
        }
        if (!in.flag()) {
            return write;
        }
        var key = new StringBuilder();
        for (long character : in.numbers(Write.MAX_KEY_LENGTH, "characters of a key")) {
            key.append((char) character);
        }
        return write.once(key.toString(), Duration.ofMillis(in.number()));
    }

    private static Query<?> readQuery(WireReader in) throws WireFormatException {
        PackedEntry entry = readEntry(in);
        List<Condition> conditions = new ArrayList<>();
        for (int left = in.number(RequestLimits.CONDITIONS, "number of conditions"); left > 0; left--) {
            conditions.add(new Condition(
                    in.number(entry.type().fieldCount() - 1, "field of a condition"),
                    in.constant(Comparison.values()),
                    in.bytes(WireLimits.ENTRY_BYTES, "value of a condition")));
        }
        return new Query<>(Query.templateOf(entry, conditions), PackedEntry.class, Function.identity());
    }

    private static PackedEntry readEntry(WireReader in) throws WireFormatException {
        EntryType type = TypeCodec.read(in);
        return new PackedEntry(type, in.bytes(WireLimits.ENTRY_BYTES, "fields"));
    }
}
