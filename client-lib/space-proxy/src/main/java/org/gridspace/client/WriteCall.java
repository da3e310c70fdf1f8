package org.gridspace.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/** Sends {@linkplain Write writes} as one request, once the type IDs of their entries and queries are known. Immutable. */
final class WriteCall {
    /** The class of the entries that remember keys. Their lease is the key's window. Its name and fields are stored. */
    private static final EntryType MARKER = new EntryType(List.of(new EntryType.Level(
            "org.gridspace.bookkeeping.WrittenKey",
            List.of(
                    new EntryType.Field("className", String.class.getName()),
                    new EntryType.Field("key", String.class.getName())))));

    private final List<Packed> writes = new ArrayList<>();
    private final Set<EntryType> types = new LinkedHashSet<>();
    private final long bytes;

    private record Packed(Write write, PackedEntry entry, byte @Nullable [] marker) {}

    /** @throws IllegalArgumentException if an entry is invalid, or the writes do not fit into one request */
    WriteCall(Collection<Write> all) {
        long sum = 0;
        for (Write write : all) {
            PackedEntry entry = RemoteTypedSpace.packResult(write.entry());
            Write.Once once = write.key();
            byte[] marker = once == null ? null : markerFor(entry.type(), once.key());
            writes.add(new Packed(write, entry, marker));
            types.add(entry.type());
            sum += entry.fields().length + 48;
            if (marker != null) {
                types.add(MARKER);
                sum += marker.length + 32;
            }
            for (Write.Unless unless : write.conditions()) {
                types.add(unless.template().entry().type());
                sum += unless.template().bytes();
            }
            CommitCall.requireOneRequest(all.size(), sum);
        }
        bytes = sum;
    }

    private static byte[] markerFor(EntryType type, String key) {
        return PackedFields.pack(new byte[][] {
            SpaceClients.codec().encode(type.className()), SpaceClients.codec().encode(key)
        });
    }

    Collection<EntryType> types() {
        return types;
    }

    long bytes() {
        return bytes;
    }

    /** @param claim the transaction of the claim whose results these are, or 0 */
    <T> CompletableFuture<T> send(
            Session session, long claim, @Nullable Guards guards, SimpleCall<Reply.Committed, T> call) {
        long nowMillis = TestHooks.timeOfDayMillis(session.space().spaceId());
        session.typeIds()
                .withAll(
                        types,
                        ids -> {
                            List<ConditionalEntry> entries = new ArrayList<>(writes.size());
                            writes.forEach(each -> entries.add(numbered(each, ids, session, nowMillis)));
                            call.send(
                                    session,
                                    bytes,
                                    sequence ->
                                            Guards.over(guards, new ClaimRequest.WriteIf(sequence, claim, entries)));
                        },
                        call::failed);
        return call.future();
    }

    private static ConditionalEntry numbered(
            Packed packed, Map<EntryType, Integer> ids, Session session, long nowMillis) {
        Write write = packed.write();
        var unless = new ArrayList<ConditionalEntry.Unless>(write.conditions().size());
        for (Write.Unless each : write.conditions()) {
            int typeId = ids.getOrDefault(each.template().entry().type(), 0);
            unless.add(new ConditionalEntry.Unless(each.template().numbered(typeId, session), each.onlyWaiting()));
        }
        Write.Once once = write.key();
        byte[] marker = packed.marker();
        return new ConditionalEntry(
                new NewEntry(
                        ids.getOrDefault(packed.entry().type(), 0),
                        packed.entry().fields(),
                        write.leaseMillis()),
                write.delayMillis(nowMillis),
                write.timeMillis(),
                unless,
                once == null || marker == null
                        ? null
                        : new NewEntry(ids.getOrDefault(MARKER, 0), marker, once.windowMillis()));
    }
}
