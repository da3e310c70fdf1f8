package org.gridspace.admin.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.gridspace.admin.NothingNoted;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the counted operations with the actual ones, in a space whose replicas take turns as leader and are
 * restarted.
 */
class OperationCounterTest {
    private static final byte[] FIELDS = PackedFields.pack(new byte[][] {{16, 'x', 0}});

    private final List<Replica> replicas = new ArrayList<>();
    private final OperationCounter counter = new OperationCounter();
    private long now = 1_000;
    private long sequence;
    private long session;
    private int leader;
    private long written;
    private long taken;
    private long read;

    /** A replica that applies the same commands as the others and records its start time. */
    private final class Replica extends NothingNoted {
        private final SpaceEngine engine;
        private final long since;
        private final String place;

        Replica(SpaceEngine engine, long since, String place) {
            this.engine = engine;
            this.since = since;
            this.place = place;
        }

        @Override
        public long nowMillis() {
            return now;
        }

        @Override
        public long sinceMillis() {
            return since;
        }
    }

    private CommandOutcome apply(Command command) {
        now++;
        CommandOutcome outcome = null;
        for (Replica replica : replicas) {
            outcome = replica.engine.apply(command, now, (request, late) -> {});
        }
        return outcome;
    }

    private void begin() {
        for (int i = 0; i < 3; i++) {
            replicas.add(new Replica(new SpaceEngine(i), 0, "host" + i));
        }
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
        session = ((CommandOutcome.SessionOpened)
                        apply(new ServiceCommand.OpenSession(new SessionId(1, 1), Long.MAX_VALUE)))
                .session();
        for (String name : List.of("One", "Other")) {
            var field = new EntryType.Field("text", "java.lang.String");
            apply(new IdempotentCommand.DefineType(
                    session, new EntryType(List.of(new EntryType.Level(name, List.of(field))))));
        }
    }

    private void write(int type) {
        write(type, Long.MAX_VALUE);
    }

    private void write(int type, long leaseMillis) {
        apply(new Command.Origin(session, ++sequence)
                .asks(n -> new Request.Write(n, 0, new NewEntry(type, FIELDS, leaseMillis))));
        written++;
    }

    private void take(int type) {
        var template = new EncodedTemplate(type, PackedFields.pack(new byte[1][]));
        var origin = new Command.Origin(session, ++sequence);
        CommandOutcome outcome = apply(origin.asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template, 0, 0)));
        taken += outcome instanceof CommandOutcome.Found ? 1 : 0;
    }

    /** Performs a read, which only the leader serves. */
    private void read(int type) {
        var template = new EncodedTemplate(type, PackedFields.pack(new byte[1][]));
        var origin = new Command.Origin(session, ++sequence);
        CommandOutcome outcome = replicas.get(leader)
                .engine
                .answerReadOnly(origin.asks(n -> new Request.Match(n, MatchKind.READ, 0, template, 0, 0)));
        read += outcome instanceof CommandOutcome.Found ? 1 : 0;
    }

    private void look() {
        Replica host = replicas.get(leader);
        var figures = (Answer.Figures)
                host.engine.inspect(new Question.Figures(), host).advance(1);
        counter.update(figures, host.place, TimeUnit.MILLISECONDS.toNanos(now));
    }

    /** Restarts a replica. It restores its state from a snapshot and counts from that point. */
    private void replace(int number) throws IOException {
        var image = new ByteArrayOutputStream();
        replicas.get((number + 1) % replicas.size()).engine.image().writeTo(image);
        SpaceEngine engine = SpaceEngine.restore(
                new ByteArrayInputStream(image.toByteArray()), number, EngineLimits.DEFAULT, Polling.DEFAULT);
        replicas.set(number, new Replica(engine, now, "host" + number));
    }

    @Test
    void burst_ofAClassThatIsNew_isCounted() {
        begin();
        look();
        for (int i = 0; i < 1_000; i++) {
            write(1);
        }
        look();
        assertThat(counter.total()).isEqualTo(new OperationCounter.Count(1_000, 0, 0));
    }

    @Test
    void writes_whileGroupsTakeTurns_doNotIncludeTheTurns() {
        begin();
        look();
        write(1);
        var template = new EncodedTemplate(1, PackedFields.pack(new byte[1][]));
        CommandOutcome claimed = apply(new Command.Origin(session, ++sequence)
                .asks(n -> new ClaimRequest.Claim(n, template, 0, new RetryPolicy(1, 0, 0), 1, 0, 0, 1)));
        look();
        assertThat(claimed).isInstanceOf(CommandOutcome.Attempted.class);
        assertThat(counter.total().written()).isEqualTo(1);
    }

    @Test
    void entriesThatExpire_beforeANewerHostLeads_areNotTaken() throws IOException {
        begin();
        for (int i = 0; i < 10; i++) {
            write(1, 100);
            write(2);
        }
        look();
        now += 200;
        write(2);
        replace(1);
        take(2);
        leader = 1;
        look();
        assertThat(counter.total().taken()).isEqualTo(1);
    }

    @Test
    void entriesThatExpire_beforeAHostWithEarlierTakesLeads_areNotTaken() throws IOException {
        begin();
        replace(1);
        for (int i = 0; i < 10; i++) {
            write(1, 100);
            write(2);
            take(2);
        }
        look();
        now += 200;
        write(2);
        leader = 1;
        look();
        assertThat(counter.total().taken()).isZero();
    }

    @Test
    void lastEntryOfAClass_takenAtAHostThatHasItFromAnImage_isCounted() throws IOException {
        begin();
        write(1);
        replace(0);
        look();
        take(1);
        look();
        assertThat(counter.total().taken()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void leadersThatChange_countEverythingOnce(long seed) throws IOException {
        var random = new Random(seed);
        begin();
        look();
        for (int i = 0; i < 200; i++) {
            for (int each = random.nextInt(50); each > 0; each--) {
                int type = 1 + random.nextInt(2);
                switch (random.nextInt(3)) {
                    case 0 -> write(type);
                    case 1 -> take(type);
                    default -> read(type);
                }
            }
            look();
            if (random.nextInt(5) == 0) {
                leader = random.nextInt(replicas.size());
            } else if (random.nextInt(5) == 0) {
                int other = (leader + 1) % replicas.size();
                replace(other);
            }
            assertThat(counter.total().written()).isEqualTo(written);
            assertThat(counter.total().taken()).isEqualTo(taken);
            assertThat(counter.total().read()).isLessThanOrEqualTo(read);
        }
        assertThat(counter.total().read()).isPositive();
    }

    @Test
    void anotherSpaceOfThatName_beginsAtNothing() {
        begin();
        write(1);
        write(1);
        look();
        replicas.clear();
        written = 0;
        begin();
        write(1);
        look();
        assertThat(counter.total().written()).isEqualTo(1);
    }

    @Test
    void history_ofManyPolls_hasEachOperationOnceInFewSteps() {
        begin();
        look();
        long start = now;
        for (int second = 1; second < 40; second++) {
            write(1);
            now = start + 1_000L * second;
            look();
            double sum = 0;
            long before = start;
            for (OperationCounter.Rates step : counter.history()) {
                sum += step.written() * (step.at() - before) / 1e3;
                before = step.at();
            }
            assertThat(sum).isCloseTo(second, offset(0.01));
        }
        assertThat(counter.history()).hasSize(4);
    }

    @Test
    void rates_ofAPollRightAfterAnother_stayAtTheirMoment() {
        begin();
        look();
        write(1);
        now += 999;
        look();
        OperationCounter.Rates rates = counter.rates();
        write(1);
        look();

        assertThat(counter.rates())
                .isEqualTo(rates)
                .extracting(OperationCounter.Rates::written)
                .isEqualTo(1.0);
    }
}
