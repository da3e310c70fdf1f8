package org.gridspace.admin.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.admin.NothingNoted;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.session.ClientNameCache;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EntryCounts;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;

/** An engine with a clock of its own, driven as its host would drive it. All classes have three text fields. */
final class DrivenSpace extends NothingNoted {
    static final List<String> FIELDS = List.of("customer", "stage", "variant");

    private static final RetryPolicy RETRY = new RetryPolicy(9, 3_600_000, 3_600_000);

    private SpaceEngine engine = new SpaceEngine(1);
    private final QueueMonitor monitor = new QueueMonitor(new ClientNameCache());
    private final TreeMap<Long, Long> writtenSince = new TreeMap<>();
    private final long session;
    private long now = 1_000_000;
    private long sequence;
    private long startedMillis = now;

    DrivenSpace() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
        session = ((CommandOutcome.SessionOpened)
                        apply(new ServiceCommand.OpenSession(new SessionId(1, 1), Long.MAX_VALUE)))
                .session();
        pass(0);
    }

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public long sinceMillis() {
        return startedMillis;
    }

    @Override
    public long entryWritten(long entry) {
        long written = writtenSince.floorEntry(entry).getValue();
        return written < startedMillis ? 0 : written;
    }

    /** Lets time pass without a command. */
    void pass(long millis) {
        now += millis;
        writtenSince.put(engine.idCounters().entry() + 1, now);
    }

    /** Starts the host again from a snapshot. */
    void restart() throws IOException {
        var image = new ByteArrayOutputStream();
        engine.image().writeTo(image);
        engine = SpaceEngine.restore(
                new ByteArrayInputStream(image.toByteArray()), 1, EngineLimits.DEFAULT, Polling.DEFAULT);
        startedMillis = now;
    }

    long examinedEntries() {
        return engine.examinedEntries();
    }

    private CommandOutcome apply(Command command) {
        engine.sampleQueues(now);
        return engine.apply(command, now, (request, late) -> {});
    }

    private CommandOutcome ask(LongFunction<Operation> request) {
        if (++sequence % 1_000 == 0) {
            apply(new IdempotentCommand.Acknowledge(session, sequence - 1, new long[0]));
        }
        CommandOutcome outcome = apply(new Command.OfSession(session, request.apply(sequence)));
        assertThat(outcome).isNotInstanceOf(CommandOutcome.Refused.class);
        return outcome;
    }

    int define(String className) {
        List<EntryType.Field> fields = FIELDS.stream()
                .map(name -> new EntryType.Field(name, "java.lang.String"))
                .toList();
        var type = new EntryType(List.of(new EntryType.Level(className, fields)));
        return ((CommandOutcome.TypeDefined) apply(new IdempotentCommand.DefineType(session, type))).typeId();
    }

    /** Packs the values of the {@link #FIELDS}. In a template, null matches any. */
    static byte[] pack(String... values) {
        return PackedFields.pack(Stream.of(values)
                .map(value -> value == null ? null : ("\020" + value + "\0").getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new));
    }

    void write(int type, int count, IntFunction<byte[]> fields) {
        for (int from = 0; from < count; from += 10_000) {
            List<NewEntry> batch = IntStream.range(from, Math.min(count, from + 10_000))
                    .mapToObj(i -> new NewEntry(type, fields.apply(i), Long.MAX_VALUE))
                    .toList();
            ask(n -> new Request.WriteBatch(n, 0, batch));
        }
    }

    void plan(int type, byte[] fields) {
        ask(n -> new ClaimRequest.WriteAfter(n, new NewEntry(type, fields, Long.MAX_VALUE), 86_400_000));
    }

    static ClaimRequest.Claim claimOf(long sequence, int type, byte[] template, int count, int groupField) {
        return new ClaimRequest.Claim(sequence, new EncodedTemplate(type, template), 0, RETRY, count, 0, groupField, 1);
    }

    List<AttemptedEntry> claim(int type, byte[] template, int count, int groupField) {
        return ask(n -> claimOf(n, type, template, count, groupField)) instanceof CommandOutcome.Attempted claimed
                ? claimed.entries()
                : List.of();
    }

    void refuseClaim(int type, String reason) {
        var claim = claimOf(++sequence, type, pack(null, null, null), 1, ClaimRequest.Claim.NO_GROUPS);
        new SpaceUsage(engine).noteRefusal(new Command.OfSession(session, claim), reason, now);
    }

    void commit(AttemptedEntry claim) {
        ask(n -> new Request.Commit(n, claim.transaction(), List.of()));
    }

    void release(AttemptedEntry claim, ClaimRequest.Release.Kind kind, String reason) {
        long delayMillis = kind == ClaimRequest.Release.Kind.REJECTED ? 0 : 3_600_000;
        ask(n -> new ClaimRequest.Release(n, claim.transaction(), kind, delayMillis, reason));
    }

    void removeDead(int type) {
        ask(n ->
                new ClaimRequest.Revive(n, new EncodedTemplate(type, pack(null, null, null)), 0, Long.MAX_VALUE, true));
    }

    void pause(String className) {
        ask(n -> new ClaimRequest.Throttle(n, className, ClaimRequest.Throttle.Kind.PAUSE, 0, 0));
    }

    EntryCounts count(int type, String... template) {
        return ((CommandOutcome.Counted) ask(n -> new ClaimRequest.Count(n, new EncodedTemplate(type, pack(template)))))
                .counts();
    }

    Answer.Figures figures() {
        return (Answer.Figures) engine.inspect(new Question.Figures(), this).immediateAnswer();
    }

    Answer.Accounts page(int after) {
        return (Answer.Accounts)
                engine.inspect(new Question.Accounts(after), this).immediateAnswer();
    }

    /** Returns what the console, the commands and the metrics show. */
    QueueMonitor.Result poll() {
        Answer.Accounts all = page(0);
        while (all.next() != 0) {
            all = page(all.next()).after(all);
        }
        return monitor.update(new CommandHints("shop", ""), all);
    }
}
