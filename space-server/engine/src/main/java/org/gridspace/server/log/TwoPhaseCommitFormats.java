package org.gridspace.server.log;

import java.util.List;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.vocabulary.Refusal;

/**
 * Log formats of the commands that carry messages and call results from remote transaction managers and participants.
 */
final class TwoPhaseCommitFormats {
    static final List<LoggedCommandFormat> ALL = List.of(
            LoggedCommandFormat.of(
                    60,
                    TwoPhaseCommitCommand.ManagerIs.class,
                    (command, sink) -> {
                        sink.number(command.transaction());
                        sink.string(command.name(), StoredValueCodec.MAX_CHARS);
                    },
                    source -> new TwoPhaseCommitCommand.ManagerIs(
                            source.number(), source.string(StoredValueCodec.MAX_CHARS, "name"))),
            LoggedCommandFormat.of(
                    61,
                    TwoPhaseCommitCommand.EnlistFailed.class,
                    (command, sink) -> {
                        sink.number(command.transaction());
                        sink.constant(command.reason());
                        sink.string(command.detail(), StoredValueCodec.MAX_CHARS);
                    },
                    source -> new TwoPhaseCommitCommand.EnlistFailed(
                            source.number(),
                            source.constant(Refusal.values()),
                            source.string(StoredValueCodec.MAX_CHARS, "detail"))),
            LoggedCommandFormat.of(
                    62,
                    TwoPhaseCommitCommand.Joined.class,
                    (command, sink) -> sink.number(command.transaction()),
                    source -> new TwoPhaseCommitCommand.Joined(source.number())),
            LoggedCommandFormat.of(
                    63,
                    TwoPhaseCommitCommand.Answered.class,
                    (command, sink) -> {
                        sink.number(command.transaction());
                        sink.constant(command.reply());
                    },
                    source -> new TwoPhaseCommitCommand.Answered(
                            source.number(), source.constant(TwoPhaseCommitCommand.ManagerReply.values()))),
            LoggedCommandFormat.of(
                    64,
                    TwoPhaseCommitCommand.PrepareForeign.class,
                    (command, sink) -> {
                        sink.string(command.manager(), StoredValueCodec.MAX_CHARS);
                        sink.number(command.id());
                        sink.flag(command.commit());
                    },
                    source -> new TwoPhaseCommitCommand.PrepareForeign(
                            source.string(StoredValueCodec.MAX_CHARS, "manager"), source.number(), source.flag())),
            LoggedCommandFormat.of(
                    65,
                    TwoPhaseCommitCommand.EndForeign.class,
                    (command, sink) -> {
                        sink.string(command.manager(), StoredValueCodec.MAX_CHARS);
                        sink.number(command.id());
                        sink.flag(command.commit());
                    },
                    source -> new TwoPhaseCommitCommand.EndForeign(
                            source.string(StoredValueCodec.MAX_CHARS, "manager"), source.number(), source.flag())),
            LoggedCommandFormat.of(
                    66,
                    TwoPhaseCommitCommand.MemberIs.class,
                    (command, sink) -> {
                        sink.number(command.transaction());
                        sink.number(command.member());
                        sink.string(command.name(), StoredValueCodec.MAX_CHARS);
                    },
                    source -> new TwoPhaseCommitCommand.MemberIs(
                            source.number(),
                            source.int32("member"),
                            source.string(StoredValueCodec.MAX_CHARS, "name"))),
            LoggedCommandFormat.of(
                    67,
                    TwoPhaseCommitCommand.MemberRefused.class,
                    (command, sink) -> {
                        sink.number(command.transaction());
                        sink.number(command.member());
                        sink.string(command.detail(), StoredValueCodec.MAX_CHARS);
                    },
                    source -> new TwoPhaseCommitCommand.MemberRefused(
                            source.number(),
                            source.int32("member"),
                            source.string(StoredValueCodec.MAX_CHARS, "detail"))),
            LoggedCommandFormat.of(
                    68,
                    TwoPhaseCommitCommand.Voted.class,
                    (command, sink) -> {
                        sink.number(command.transaction());
                        sink.number(command.member());
                        sink.constant(command.vote());
                    },
                    source -> new TwoPhaseCommitCommand.Voted(
                            source.number(),
                            source.int32("member"),
                            source.constant(TwoPhaseCommitCommand.Vote.values()))),
            LoggedCommandFormat.of(
                    69,
                    TwoPhaseCommitCommand.Told.class,
                    (command, sink) -> {
                        sink.number(command.transaction());
                        sink.number(command.member());
                    },
                    source -> new TwoPhaseCommitCommand.Told(source.number(), source.int32("member"))));

    private TwoPhaseCommitFormats() {}
}
