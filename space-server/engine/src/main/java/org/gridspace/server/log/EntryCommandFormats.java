package org.gridspace.server.log;

import java.util.List;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.Request;

/** Reads the requests that write, read and take entries in the log formats of feature levels 1 and 2. */
final class EntryCommandFormats {
    static final List<LoggedCommandFormat> ALL = List.of(
            LoggedCommandFormat.ofOldRequest(
                    20,
                    (sequence, source) -> new Request.Write(sequence, source.number(), StoredValueCodec.entry(source))),
            LoggedCommandFormat.ofOldRequest(
                    21,
                    (sequence, source) -> new Request.Match(
                            sequence,
                            source.constant(MatchKind.values()),
                            source.number(),
                            StoredValueCodec.template(source),
                            source.number(),
                            source.number())),
            LoggedCommandFormat.ofOldRequest(22, (sequence, source) -> new Request.Withdraw(sequence, source.number())),
            LoggedCommandFormat.ofOldRequest(
                    23,
                    (sequence, source) ->
                            new Request.WriteBatch(sequence, source.number(), StoredValueCodec.entries(source))),
            LoggedCommandFormat.ofOldRequest(
                    24,
                    (sequence, source) -> new Request.TakeBatch(
                            sequence,
                            source.number(),
                            StoredValueCodec.templates(source),
                            source.number(),
                            source.number())));

    private EntryCommandFormats() {}
}
