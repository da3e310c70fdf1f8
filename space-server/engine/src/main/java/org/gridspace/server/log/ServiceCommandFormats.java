package org.gridspace.server.log;

import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;

/** Log formats of the commands for sessions, entry types, time, leader terms, feature levels and access rules. */
final class ServiceCommandFormats {
    static final List<LoggedCommandFormat> ALL = List.of(
            LoggedCommandFormat.of(
                    1,
                    ServiceCommand.OpenSession.class,
                    (command, sink) -> {
                        StoredValueCodec.sessionId(command.id(), sink);
                        sink.number(command.leaseMillis());
                    },
                    source -> new ServiceCommand.OpenSession(StoredValueCodec.sessionId(source), source.number())),
            LoggedCommandFormat.of(
                    2,
                    ServiceCommand.AttachSession.class,
                    (command, sink) -> {
                        StoredValueCodec.sessionId(command.id(), sink);
                        sink.number(command.eventsArrived());
                    },
                    source -> new ServiceCommand.AttachSession(StoredValueCodec.sessionId(source), source.number())),
            LoggedCommandFormat.of(
                    3,
                    IdempotentCommand.DetachSession.class,
                    (command, sink) -> {
                        sink.number(command.session());
                        sink.number(command.attachment());
                    },
                    source -> new IdempotentCommand.DetachSession(source.number(), source.number())),
            LoggedCommandFormat.of(
                    4,
                    IdempotentCommand.RenewSession.class,
                    (command, sink) -> sink.number(command.session()),
                    source -> new IdempotentCommand.RenewSession(source.number())),
            LoggedCommandFormat.of(
                    5,
                    IdempotentCommand.CloseSession.class,
                    (command, sink) -> sink.number(command.session()),
                    source -> new IdempotentCommand.CloseSession(source.number())),
            LoggedCommandFormat.of(
                    6,
                    IdempotentCommand.Acknowledge.class,
                    (command, sink) -> {
                        sink.number(command.session());
                        sink.number(command.floor());
                        sink.numbers(command.above());
                    },
                    source -> new IdempotentCommand.Acknowledge(
                            source.number(), source.number(), source.numbers("above"))),
            LoggedCommandFormat.of(
                    7,
                    IdempotentCommand.DefineType.class,
                    (command, sink) -> {
                        sink.number(command.session());
                        StoredValueCodec.type(command.type(), sink);
                    },
                    source -> new IdempotentCommand.DefineType(source.number(), StoredValueCodec.type(source))),
            LoggedCommandFormat.of(
                    8,
                    IdempotentCommand.DescribeType.class,
                    (command, sink) -> {
                        sink.number(command.session());
                        sink.number(command.typeId());
                    },
                    source -> new IdempotentCommand.DescribeType(source.number(), source.int32("type"))),
            LoggedCommandFormat.of(
                    9,
                    IdempotentCommand.TakeCensus.class,
                    (command, sink) -> sink.number(command.session()),
                    source -> new IdempotentCommand.TakeCensus(source.number())),
            LoggedCommandFormat.ofOldRequest(
                    10,
                    (sequence, source) -> new Request.OpenScope(
                            sequence,
                            source.u64(),
                            source.u64(),
                            source.number(),
                            source.number(),
                            source.string(EntryType.MAX_NAME_LENGTH, "field"),
                            source.number())),
            LoggedCommandFormat.of(
                    11, ServiceCommand.Tick.class, (command, sink) -> {}, source -> new ServiceCommand.Tick()),
            LoggedCommandFormat.of(
                    12,
                    ServiceCommand.BeginTerm.class,
                    (command, sink) -> sink.u64(command.secret()),
                    source -> new ServiceCommand.BeginTerm(source.u64())),
            LoggedCommandFormat.of(
                    13,
                    ServiceCommand.RaiseLevel.class,
                    (command, sink) -> sink.number(command.level()),
                    ServiceCommandFormats::readLevel),
            LoggedCommandFormat.of(
                    14,
                    IdempotentCommand.AbandonSession.class,
                    (command, sink) -> sink.number(command.session()),
                    source -> new IdempotentCommand.AbandonSession(source.number())),
            LoggedCommandFormat.of(
                    15,
                    IdempotentCommand.CutShort.class,
                    (command, sink) -> {
                        sink.number(command.session());
                        sink.flag(command.waits());
                        sink.number(command.number());
                    },
                    source -> new IdempotentCommand.CutShort(source.number(), source.flag(), source.number())),
            LoggedCommandFormat.of(
                    16,
                    ServiceCommand.SetAccess.class,
                    (command, sink) -> sink.string(command.text(), WireLimits.ACCESS_CHARS),
                    source -> new ServiceCommand.SetAccess(source.string(WireLimits.ACCESS_CHARS, "rights"))),
            LoggedCommandFormat.of(
                    17,
                    ServiceCommand.NameClient.class,
                    (command, sink) -> {
                        sink.number(command.client());
                        sink.string(command.name(), WireLimits.CLIENT_NAME);
                    },
                    source -> new ServiceCommand.NameClient(
                            source.number(), source.string(WireLimits.CLIENT_NAME, "client name"))),
            LoggedCommandFormat.of(
                    18,
                    ServiceCommand.SetClock.class,
                    (command, sink) -> StoredValueCodec.clock(command.state(), sink),
                    source -> new ServiceCommand.SetClock(StoredValueCodec.clock(source))),
            LoggedCommandFormat.of(
                    19,
                    ServiceCommand.RemoveLost.class,
                    (command, sink) -> sink.numbers(command.entryIds()),
                    source -> new ServiceCommand.RemoveLost(source.numbers("lost entries"))),
            LoggedCommandFormat.of(
                    25,
                    ServiceCommand.ExtendIndex.class,
                    (command, sink) -> {
                        StoredValueCodec.template(command.template(), sink);
                        sink.number(command.groupField());
                        sink.number(command.groupLimit());
                    },
                    source -> new ServiceCommand.ExtendIndex(
                            StoredValueCodec.template(source), source.int32("field"), source.int32("limit"))));

    /**
     * Reads a feature level. An unsupported level stops the replica, because later commands may have a different
     * meaning.
     */
    private static ServiceCommand.RaiseLevel readLevel(ByteSource source) throws MalformedBytesException {
        int level = source.int32("level");
        try {
            return new ServiceCommand.RaiseLevel(level);
        } catch (IllegalArgumentException e) {
            throw source.malformed(String.valueOf(e.getMessage()));
        }
    }

    private ServiceCommandFormats() {}
}
