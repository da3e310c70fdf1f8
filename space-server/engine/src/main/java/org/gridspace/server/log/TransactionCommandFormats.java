package org.gridspace.server.log;

import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.wire.Request;

/** Reads the transaction requests of sessions in the log formats of feature levels 1 and 2. */
final class TransactionCommandFormats {
    static final List<LoggedCommandFormat> ALL = List.of(
            LoggedCommandFormat.ofOldRequest(
                    40, (sequence, source) -> new Request.Begin(sequence, source.number(), source.number())),
            LoggedCommandFormat.ofOldRequest(
                    41,
                    (sequence, source) ->
                            new Request.Commit(sequence, source.number(), StoredValueCodec.entries(source))),
            LoggedCommandFormat.ofOldRequest(42, (sequence, source) -> new Request.Abort(sequence, source.number())),
            LoggedCommandFormat.ofOldRequest(43, (sequence, source) -> {
                long transaction = source.number();
                byte[] manager = source.bytes(PackedFields.MAX_BYTES, "manager");
                return new Request.Enlist(sequence, transaction, source.number(), manager);
            }),
            LoggedCommandFormat.ofOldRequest(44, (sequence, source) -> {
                long transaction = source.number();
                byte[] participant = source.bytes(PackedFields.MAX_BYTES, "participant");
                return new Request.Join(sequence, transaction, source.number(), participant);
            }),
            LoggedCommandFormat.ofOldRequest(45, (sequence, source) -> new Request.GetState(sequence, source.number())),
            LoggedCommandFormat.ofOldRequest(
                    46,
                    (sequence, source) ->
                            new Request.Settle(sequence, source.number(), source.flag(), source.number())));

    private TransactionCommandFormats() {}
}
