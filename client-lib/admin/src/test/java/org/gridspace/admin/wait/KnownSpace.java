package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.admin.NothingNoted;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.FieldPreview;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** An engine together with an independent model of its contents, built only from the outcomes of requests. */
final class KnownSpace extends NothingNoted {
    static final long FOREVER = Long.MAX_VALUE;

    final SpaceEngine engine = new SpaceEngine(7);
    final Map<Long, Known> entries = new LinkedHashMap<>();
    final Map<Integer, EntryType> types = new HashMap<>(Map.of(0, EntryType.ANY));
    final Map<Long, Long> waits = new HashMap<>();
    final Map<Long, Undecided> transactions = new LinkedHashMap<>();
    /** The entries that were removed since this list was last cleared. */
    final List<Known> gone = new ArrayList<>();

    private final Map<Integer, Map<String, Integer>> places = new HashMap<>();
    private final Map<Long, Boolean> takes = new HashMap<>();
    private final Map<Long, Long> under = new HashMap<>();
    private final Map<Long, Long> began = new HashMap<>();
    private final long session;
    private final long attachment;
    private long sequence;
    private long order;
    long now = 1_000_000;

    /** An entry and the transactions that have written, taken or read it. */
    static final class Known {
        final long id;
        final int type;
        final byte[] @Nullable [] values;
        long writer;
        long taker;
        final Set<Long> readers = new LinkedHashSet<>();

        Known(long id, int type, byte[] @Nullable [] values) {
            this.id = id;
            this.type = type;
            this.values = values;
        }
    }

    /** The uncommitted operations of a transaction. */
    record Undecided(List<Known> written, List<Known> taken, List<Known> read, long until) {}

    KnownSpace() {
        apply(new ServiceCommand.RaiseLevel(2));
        var opened = (CommandOutcome.SessionOpened) apply(new ServiceCommand.OpenSession(new SessionId(1, 1), FOREVER));
        session = opened.session();
        attachment = opened.attachment();
    }

    CommandOutcome apply(Command command) {
        return engine.apply(command, now, (request, outcome) -> ended(request.sequence(), outcome));
    }

    private Command.Origin origin() {
        return new Command.Origin(session, ++sequence);
    }

    int define(EntryType type) {
        int id = ((CommandOutcome.TypeDefined) apply(new IdempotentCommand.DefineType(session, type))).typeId();
        types.put(id, type);
        return id;
    }

    void write(int type, byte[] @Nullable [] values, long transaction) {
        // Record the entry first, because a blocked request may receive it before the write returns.
        long id = engine.idCounters().entry() + 1;
        var known = new Known(id, type, values);
        known.writer = transaction;
        entries.put(id, known);
        if (transaction != 0) {
            transactions.get(transaction).written.add(known);
        }
        CommandOutcome outcome = apply(origin().asks(n ->
                new Request.Write(n, transaction, new NewEntry(type, PackedFields.pack(values), FOREVER))));
        if (((CommandOutcome.Written) outcome).entryId() != id) {
            throw new IllegalStateException("another number than expected");
        }
    }

    /** Reads or takes an entry. Returns the ID of the wait, or 0 if the request completed immediately. */
    long match(MatchKind kind, EncodedTemplate template, long transaction, long timeout) {
        Command.Origin origin = origin();
        takes.put(origin.sequence(), kind.takes());
        under.put(origin.sequence(), transaction);
        return asked(origin, apply(origin.asks(n -> new Request.Match(n, kind, transaction, template, timeout, 0))));
    }

    /** Takes one entry that matches any of the templates. */
    long takeAny(List<EncodedTemplate> templates) {
        Command.Origin origin = origin();
        takes.put(origin.sequence(), true);
        under.put(origin.sequence(), 0L);
        return asked(origin, apply(origin.asks(n -> new Request.TakeBatch(n, 0, templates, FOREVER, 1))));
    }

    private long asked(Command.Origin origin, CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Blocked) {
            waits.put(origin.sequence(), ++order);
            began.put(order, now);
            return order;
        }
        ended(origin.sequence(), outcome);
        return 0;
    }

    private void ended(long request, CommandOutcome outcome) {
        waits.remove(request);
        long transaction = under.getOrDefault(request, 0L);
        if (outcome instanceof CommandOutcome.Found found) {
            met(found.entryId(), takes.get(request), transaction);
        } else if (outcome instanceof CommandOutcome.FoundBatch batch) {
            batch.entries().forEach(entry -> met(entry.entryId(), true, transaction));
        }
    }

    private void met(long id, boolean taken, long transaction) {
        Known entry = entries.get(id);
        Undecided by = transactions.get(transaction);
        if (taken && by == null) {
            gone.add(entries.remove(id));
        } else if (taken && entry.writer == transaction) {
            by.written.remove(entry); // the entry never becomes visible
            gone.add(entries.remove(id));
        } else if (taken) {
            entry.taker = transaction;
            by.taken.add(entry);
        } else if (by != null && entry.writer != transaction && entry.readers.add(transaction)) {
            by.read.add(entry);
        }
    }

    long begin(long leaseMillis) {
        long id =
                ((CommandOutcome.Begun) apply(origin().asks(n -> new Request.Begin(n, 0, leaseMillis)))).transaction();
        transactions.put(id, new Undecided(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), now + leaseMillis));
        return id;
    }

    /** Advances the clock, which expires transactions whose leases have run out. */
    void pass(long millis) {
        now += millis;
        for (long transaction : List.copyOf(transactions.keySet())) {
            if (transactions.get(transaction).until <= now) {
                forget(transaction, false);
            }
        }
        apply(new ServiceCommand.Tick());
    }

    void end(long transaction, boolean commits) {
        forget(transaction, commits);
        apply(
                commits
                        ? origin().asks(n -> new Request.Commit(n, transaction, List.of()))
                        : origin().asks(n -> new Request.Abort(n, transaction)));
    }

    private void forget(long transaction, boolean commits) {
        Undecided ended = transactions.remove(transaction);
        ended.written.forEach(entry -> entry.writer = 0);
        ended.read.forEach(entry -> entry.readers.remove(transaction));
        ended.taken.forEach(entry -> entry.taker = 0);
        for (Known entry : commits ? ended.taken : ended.written) {
            if (entries.remove(entry.id) != null) {
                gone.add(entry);
            }
        }
    }

    /** Disconnects the client. */
    void detach() {
        apply(new IdempotentCommand.DetachSession(session, attachment));
    }

    void withdraw(long wait) {
        waits.entrySet().stream()
                .filter(each -> each.getValue() == wait)
                .map(Map.Entry::getKey)
                .findFirst()
                .ifPresent(request -> {
                    apply(origin().asks(n -> new Request.Withdraw(n, request)));
                    waits.remove(request);
                });
    }

    void acknowledge() {
        if (waits.isEmpty()) {
            apply(new IdempotentCommand.Acknowledge(session, sequence, new long[0]));
        }
    }

    boolean waits(long wait) {
        return waits.containsValue(wait);
    }

    /** Lists the entries if there are only a few, to help debug a false claim. */
    @Override
    public String toString() {
        var text = new StringBuilder();
        if (entries.size() <= 12) {
            for (Known entry : entries.values()) {
                text.append("\n      #").append(entry.id).append(" type ").append(entry.type);
                List<EntryType.Field> fields = types.get(entry.type).fields();
                for (int i = 0; i < fields.size(); i++) {
                    byte[] value = entry.values[i];
                    text.append(' ').append(fields.get(i).name()).append('=');
                    text.append(
                            value == null ? "null" : FieldValueFormat.quoted(new FieldPreview(value.length, value)));
                }
                text.append(" writer ").append(entry.writer).append(" taker ").append(entry.taker);
                text.append(" readers ").append(entry.readers);
            }
            types.forEach((id, type) ->
                    text.append("\n      type ").append(id).append(' ').append(type));
        }
        return text.toString();
    }

    /**
     * Returns the index of the named field in a type, or -1 if there is none. If the name occurs twice, the subclass's
     * field is used.
     */
    int place(int type, String field) {
        return places.computeIfAbsent(type, ignored -> new HashMap<>()).computeIfAbsent(field, name -> {
            List<String> names =
                    types.get(type).fields().stream().map(EntryType.Field::name).toList();
            return names.lastIndexOf(name);
        });
    }

    Collection<Known> all() {
        return entries.values();
    }

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public long sinceMillis() {
        return 1;
    }

    @Override
    public long entryWritten(long entry) {
        return 1;
    }

    @Override
    public long waitBegan(long wait) {
        return began.getOrDefault(wait, 0L);
    }

    @Override
    public long transactionBegan(long transaction) {
        return 1;
    }

    @Override
    public String nameOf(long client) {
        return "client" + client;
    }
}
