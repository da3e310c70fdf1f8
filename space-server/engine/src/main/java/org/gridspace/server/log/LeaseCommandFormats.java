package org.gridspace.server.log;

import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Log formats of the commands for leases, match sets, registrations and events. */
final class LeaseCommandFormats {
    static final List<LoggedCommandFormat> ALL = List.of(
            LoggedCommandFormat.ofOldRequest(
                    30,
                    (sequence, source) -> new Request.RenewLease(
                            sequence, source.constant(LeaseKind.values()), source.number(), source.number())),
            LoggedCommandFormat.ofOldRequest(
                    31,
                    (sequence, source) ->
                            new Request.CancelLease(sequence, source.constant(LeaseKind.values()), source.number())),
            LoggedCommandFormat.ofOldRequest(
                    32,
                    (sequence, source) -> new Request.OpenContents(
                            sequence,
                            source.number(),
                            StoredValueCodec.templates(source),
                            source.number(),
                            source.number(),
                            source.int32("count"))),
            LoggedCommandFormat.ofOldRequest(
                    33,
                    (sequence, source) -> new Request.ReadContents(
                            sequence, source.number(), source.number(), source.int32("count"))),
            LoggedCommandFormat.ofOldRequest(
                    34,
                    (sequence, source) -> new Request.Register(
                            sequence,
                            source.number(),
                            source.constant(EventKind.values()),
                            StoredValueCodec.templates(source),
                            source.number())),
            LoggedCommandFormat.ofRequest(
                    35,
                    Request.DeliverDirectly.class,
                    (request, sink) -> {
                        sink.number(request.registration());
                        sink.string(request.peer(), StoredValueCodec.MAX_CHARS);
                        sink.bytes(request.listener(), PackedFields.MAX_BYTES);
                        sink.bytes(request.handback(), PackedFields.MAX_BYTES);
                    },
                    (sequence, source) -> new Request.DeliverDirectly(
                            sequence,
                            source.number(),
                            source.string(StoredValueCodec.MAX_CHARS, "peer"),
                            source.bytes(PackedFields.MAX_BYTES, "listener"),
                            source.bytes(PackedFields.MAX_BYTES, "handback"))),
            LoggedCommandFormat.of(
                    36,
                    ServiceCommand.Adopted.class,
                    (command, sink) -> {
                        sink.number(command.registration());
                        heir(command.heir(), sink);
                    },
                    source -> new ServiceCommand.Adopted(source.number(), heir(source))),
            LoggedCommandFormat.of(
                    37,
                    IdempotentCommand.AcknowledgeEvents.class,
                    (command, sink) -> {
                        sink.number(command.session());
                        sink.number(command.upTo());
                    },
                    source -> new IdempotentCommand.AcknowledgeEvents(source.number(), source.number())),
            LoggedCommandFormat.ofOldRequest(
                    38,
                    (sequence, source) ->
                            new Request.InheritRegistrations(sequence, source.u64(), source.u64(), source.number())));

    private LeaseCommandFormats() {}

    private static void heir(@Nullable SessionId heir, ByteSink sink) {
        sink.flag(heir != null);
        if (heir != null) {
            StoredValueCodec.sessionId(heir, sink);
        }
    }

    private static @Nullable SessionId heir(ByteSource source) throws MalformedBytesException {
        return source.flag() ? StoredValueCodec.sessionId(source) : null;
    }
}
