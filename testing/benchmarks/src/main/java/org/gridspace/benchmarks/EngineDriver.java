package org.gridspace.benchmarks;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Drives a space engine directly, acting as a single client. The client writes and takes entries that have a key and a
 * 100-byte payload, and sends an acknowledgement after every 16 requests. Confined to one thread.
 */
final class EngineDriver {
    static final int PAYLOAD_BYTES = 100;

    private static final long SEED = 20_260_101;
    private static final long FOREVER = Long.MAX_VALUE;
    private static final int ACKNOWLEDGE_EVERY = 16;
    private static final long[] NO_HIGHER_SEQUENCES = {};
    private static final EntryType TYPE = new EntryType(List.of(new EntryType.Level(
            "org.gridspace.benchmarks.Keyed",
            List.of(new EntryType.Field("key", "java.lang.String"), new EntryType.Field("payload", "[B")))));

    private SpaceEngine engine = new SpaceEngine(SEED);
    private final Completions completions = (request, outcome) -> this.completed++;
    private final long session;
    private final int type;
    private long sequence;
    private long completed;

    EngineDriver() {
        var open = new ServiceCommand.OpenSession(new SessionId(1, 2), FOREVER);
        session = ((CommandOutcome.SessionOpened) apply(open)).session();
        type = ((CommandOutcome.TypeDefined) apply(new IdempotentCommand.DefineType(TYPE))).typeId();
    }

    /** Writes entries with the keys 0 to {@code count - 1}. */
    void fill(int count) {
        for (int i = 0; i < count; i++) {
            write(entry(i, PAYLOAD_BYTES));
        }
    }

    void write(byte[] fields) {
        apply(next().asks(n -> new Request.Write(n, 0, new NewEntry(type, fields, FOREVER))));
    }

    /** Registers for events about entries with the given key. */
    void register(long key) {
        var templates = List.of(new EncodedTemplate(type, template(key)));
        apply(next().asks(n -> new Request.Register(n, 0, EventKind.WRITTEN, templates, FOREVER)));
    }

    /**
     * Takes the entry with the given key, waiting at most {@code timeoutMillis}. A {@code transaction} of 0 means no
     * transaction.
     */
    CommandOutcome take(long transaction, long key, long timeoutMillis) {
        var template = new EncodedTemplate(type, template(key));
        return apply(next().asks(n -> new Request.Match(n, MatchKind.TAKE, transaction, template, timeoutMillis, 0)));
    }

    /** Takes the entry with the given key, which must exist. */
    byte[] take(long key) {
        return ((CommandOutcome.Found) take(0, key, 0)).fields();
    }

    long begin() {
        return ((CommandOutcome.Begun) apply(next().asks(n -> new Request.Begin(n, 0, FOREVER)))).transaction();
    }

    /** Returns the current engine. */
    SpaceEngine engine() {
        return engine;
    }

    /** Replaces the engine with another one that has the same state. */
    void replace(SpaceEngine other) {
        engine = other;
    }

    /**
     * Opens sessions until there are {@code sessions} in total. Each new session stores {@code receipts} receipts,
     * which must be an even number.
     */
    void openSessions(int sessions, int receipts) {
        for (int i = 1; i < sessions; i++) { // the driver's own session is already open
            var open = new ServiceCommand.OpenSession(new SessionId(2, i), FOREVER);
            long number = ((CommandOutcome.SessionOpened) apply(open)).session();
            for (int at = 1; at < receipts; at += 2) {
                var begin = new Command.Origin(number, at).asks(n -> new Request.Begin(n, 0, FOREVER));
                long begun = ((CommandOutcome.Begun) apply(begin)).transaction();
                apply(new Command.Origin(number, at + 1).asks(n -> new Request.Abort(n, begun)));
            }
        }
    }

    /** Returns the number of blocked requests that have completed. */
    long completed() {
        return completed;
    }

    static byte[] entry(long key, int payloadBytes) {
        return PackedFields.pack(new byte[][] {bytes(key), new byte[payloadBytes]});
    }

    private static byte[] template(long key) {
        byte[] @Nullable [] fields = {bytes(key), null};
        return PackedFields.pack(fields);
    }

    private static byte[] bytes(long key) {
        return ("key-" + key).getBytes(StandardCharsets.US_ASCII);
    }

    private Command.Origin next() {
        if (++sequence % ACKNOWLEDGE_EVERY == 0) {
            apply(new IdempotentCommand.Acknowledge(session, sequence - 1, NO_HIGHER_SEQUENCES));
        }
        return new Command.Origin(session, sequence);
    }

    private CommandOutcome apply(Command command) {
        return engine.apply(command, 1, completions);
    }
}
