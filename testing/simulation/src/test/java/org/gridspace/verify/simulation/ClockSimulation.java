package org.gridspace.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.service.ReplyChannel;
import org.gridspace.server.service.SessionConnection;
import org.gridspace.verify.history.HistoryRecorder;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EntryCounts;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireFormatException;

/**
 * Simulates hours in the life of a space whose hosts are paused, sleep and restart, and whose wall clocks differ and jump. After
 * each event, it checks all leases, delays and times of day against the true time, which no host knows.
 */
final class ClockSimulation implements ReplyChannel {
    static final long MINUTE = 60_000;
    static final long HOUR = 60 * MINUTE;
    static final long YEAR = 365 * 24 * HOUR;

    private static final long EPOCH_MILLIS = 1_800_000_000_000L;
    private static final long SESSION_MILLIS = 2 * MINUTE;
    /** The error of reading clocks, which may end something early. */
    private static final long EARLY_MILLIS = 250;
    /** The time within which due entries come after a pause. */
    private static final long WAKING_MILLIS = 5_000;
    /** The time that a change of leader may lose, because a restarted follower knows only the time of the last command. */
    private static final long LOST_PER_TERM_MILLIS = 12_000;

    private final SimulationKernel kernel;
    private final SimulatedConsensus consensus;
    private final List<SimulatedHost> hosts;
    private final long[] skewMillis;
    private final List<Expectation> expectations = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private SimulatedHost leader;
    private SessionConnection connection;
    private long connectedMillis;
    private long sessions;
    private long sequence;
    private int entries;
    /** How far lasting steps have set the wall clocks back, or ahead if it is negative. */
    private long setBackMillis;

    enum Kind {
        LEASE,
        DELAY,
        TIME_OF_DAY
    }

    /** The true times between which an entry must expire or become ready. */
    private static final class Expectation {
        final Kind kind;
        final int type;
        final long timeOfDayMillis;
        long earliestMillis;
        long latestMillis;

        Expectation(Kind kind, int type, long timeOfDayMillis, long endMillis) {
            this.kind = kind;
            this.type = type;
            this.timeOfDayMillis = timeOfDayMillis;
            earliestMillis = endMillis - EARLY_MILLIS;
            latestMillis = endMillis + WAKING_MILLIS;
        }
    }

    /** Starts a space with one host for each of the given errors of a wall clock. */
    ClockSimulation(long seed, long... skewMillis) {
        this.skewMillis = skewMillis.clone();
        kernel = new SimulationKernel(seed);
        consensus = new SimulatedConsensus(kernel, new HistoryRecorder(kernel::nowMillis), DefectInjectionHooks.NONE);
        hosts = IntStream.range(0, skewMillis.length)
                .mapToObj(number -> new SimulatedHost(kernel, consensus, EngineLimits.DEFAULT, number))
                .toList();
        story.add("seed " + seed);
        setWallClocks(0);
        hosts.forEach(this::start);
        elect(0);
        leader.log().replica().raiseLevel(FeatureLevel.NEWEST);
        pass(100);
        write(Kind.LEASE, 100 * YEAR); // a space without any deadline does not watch the clocks
        expectations.clear();
    }

    SimulationKernel random() {
        return kernel;
    }

    /** Writes an entry of a class of its own. The writing program's clock agrees with the leader's. */
    void write(Kind kind, long millis) {
        note("write " + kind + " " + millis);
        var type = new EntryType(List.of(new EntryType.Level("Entry" + entries++, List.of())));
        int typeId = ((Reply.TypeDefined) call(n -> new Request.DefineType(n, type))).typeId();
        boolean isLease = kind == Kind.LEASE;
        long timeOfDay = kind == Kind.TIME_OF_DAY ? leader.wallMillis() + millis : 0;
        var entry = new NewEntry(typeId, new byte[0], isLease ? millis : Long.MAX_VALUE);
        var write = new ConditionalEntry(entry, isLease ? 0 : millis, timeOfDay, List.of(), null);
        expectations.add(new Expectation(kind, typeId, timeOfDay, kernel.nowMillis() + millis));
        assertThat(call(n -> new ClaimRequest.WriteIf(n, 0, List.of(write)))).isInstanceOf(Reply.Committed.class);
    }

    /** Lets time pass, and checks the entries shortly before and after each of them is due. */
    void run(long millis) {
        note("run " + millis);
        long end = kernel.nowMillis() + millis;
        while (kernel.nowMillis() < end) {
            long now = kernel.nowMillis();
            pass(expectations.stream()
                            .flatMap(each -> List.of(each.earliestMillis - 100, each.latestMillis + 1).stream())
                            .filter(time -> time > now)
                            .reduce(end, Math::min)
                    - now);
            check();
        }
    }

    void pause(long millis) {
        note("pause " + millis);
        freeze(millis, () -> hosts.forEach(host -> host.pause(millis)));
        allowLate(millis, Kind.LEASE);
        run(1);
    }

    void sleep(long millis, boolean isReported) {
        note("sleep " + millis + (isReported ? "" : ", unreported"));
        freeze(millis, () -> hosts.forEach(host -> host.sleep(millis, isReported)));
        allowLate(millis, Kind.LEASE);
        if (!isReported) {
            allowLate(millis, Kind.DELAY, Kind.TIME_OF_DAY);
            expectStepBy(millis);
            pass(MINUTE);
        }
        run(1);
    }

    private void freeze(long millis, Runnable start) {
        int commands;
        do { // until all replicas have applied everything, so that only timers can fall into the pause
            commands = consensus.size();
            pass(200);
        } while (commands != consensus.size());
        start.run();
        pass(millis + WAKING_MILLIS);
    }

    /** Sets all wall clocks wrong for less than a minute, and runs an action meanwhile. */
    void misleadClocks(long aheadMillis, Runnable meanwhile) {
        note("wall clocks are briefly ahead by " + aheadMillis);
        setWallClocks(aheadMillis);
        run(10_000);
        meanwhile.run();
        setWallClocks(0);
        note("wall clocks are right again");
        run(2 * LOST_PER_TERM_MILLIS); // until each host has stored its offset again
    }

    /** Sets all wall clocks for good. */
    void stepClocks(long aheadMillis) {
        note("wall clocks step ahead by " + aheadMillis);
        for (int i = 0; i < skewMillis.length; i++) {
            skewMillis[i] += aheadMillis;
        }
        setBackMillis -= aheadMillis;
        setWallClocks(0);
        for (Expectation each : withTimeOfDay()) {
            long earliest = Math.max(followsWallAt(each) - EARLY_MILLIS, each.earliestMillis - aheadMillis);
            each.earliestMillis = Math.min(each.earliestMillis, earliest);
        }
        expectStepBy(aheadMillis);
        run(MINUTE + WAKING_MILLIS);
    }

    private void expectStepBy(long aheadMillis) {
        for (Expectation each : withTimeOfDay()) {
            long latest = Math.max(followsWallAt(each) + WAKING_MILLIS, each.latestMillis - aheadMillis);
            each.latestMillis = Math.min(each.latestMillis, latest);
        }
    }

    private List<Expectation> withTimeOfDay() {
        return expectations.stream()
                .filter(each -> each.kind == Kind.TIME_OF_DAY)
                .toList();
    }

    /** Returns the true time at which the leader's wall clock, which has just been set, is believed and shows an entry's time. */
    private long followsWallAt(Expectation entry) {
        return kernel.nowMillis() + Math.max(MINUTE, entry.timeOfDayMillis - leader.wallMillis());
    }

    private void setWallClocks(long aheadMillis) {
        hosts.forEach(host -> host.setWallAhead(EPOCH_MILLIS + skewMillis[host.number()] + aheadMillis));
    }

    /** Kills all hosts, sets their wall clocks ahead by as much as they have been set back, and starts them again. */
    void correctClocksWhileDown() {
        note("wall clocks are corrected by " + setBackMillis + " while all hosts are down");
        hosts.forEach(SimulatedHost::kill);
        for (int i = 0; i < skewMillis.length; i++) {
            skewMillis[i] += setBackMillis;
        }
        setBackMillis = 0;
        setWallClocks(0);
        hosts.forEach(this::start);
        elect(0);
        run(MINUTE + WAKING_MILLIS);
    }

    /** Kills all hosts, and starts them again after some time. */
    void restartAll(long downMillis, int nextLeader) {
        note("all hosts are down for " + downMillis);
        hosts.forEach(SimulatedHost::kill);
        pass(downMillis);
        hosts.forEach(this::start);
        elect(nextLeader);
        long skews = Math.abs(skewMillis[nextLeader] - skewMillis[0])
                + Math.abs(skewMillis[hosts.size() - 1] - skewMillis[0]);
        allowLate(downMillis + 2 * LOST_PER_TERM_MILLIS < HOUR ? 0 : 2 * skews, Kind.values());
        long behindMillis = Math.max(0, setBackMillis + skewMillis[0] - skewMillis[nextLeader]);
        long doubtedMillis = Math.min(downMillis, behindMillis); // the clock may have been corrected instead
        allowLate(doubtedMillis, Kind.values());
        // Lost time looks like a step of the wall clock.
        run(hosts.size() == 1 && doubtedMillis < WAKING_MILLIS ? 1 : MINUTE + WAKING_MILLIS);
    }

    /** Kills one of several hosts. It starts again after the others have a leader. */
    void restart(int number) {
        note("host " + number + " restarts");
        SimulatedHost host = hosts.get(number);
        host.kill();
        pass(500);
        if (host.equals(leader)) {
            elect((number + 1 + kernel.below(hosts.size() - 1)) % hosts.size());
        }
        start(host);
        host.log().replica().seesLeader();
        run(kernel.between(1, 2 * LOST_PER_TERM_MILLIS));
    }

    void snapshot(int number) {
        note("host " + number + " writes a snapshot");
        hosts.get(number).save();
    }

    private void start(SimulatedHost host) {
        host.start();
        host.log().replica().members(Collections.nCopies(hosts.size(), new CommandLog.Member("host", 1, false)));
    }

    private void elect(int number) {
        note("host " + number + " leads");
        leader = hosts.get(number);
        consensus.elect(leader.log());
        hosts.stream()
                .filter(host -> host.isUp() && !host.equals(leader))
                .forEach(host -> host.log().replica().seesLeader());
        allowLate(hosts.size() == 1 ? 0 : LOST_PER_TERM_MILLIS, Kind.values());
        await(leader.service()::isOpen);
        connect();
    }

    private void connect() {
        connectedMillis = kernel.nowMillis();
        connection = leader.service().connect(this);
        sequence = 0;
        long session = ++sessions;
        assertThat(call(n -> new Request.OpenSession(n, session, session, SESSION_MILLIS)))
                .isInstanceOf(Reply.SessionOpened.class);
    }

    private void allowLate(long millis, Kind... kinds) {
        expectations.stream()
                .filter(each -> List.of(kinds).contains(each.kind))
                .forEach(each -> each.latestMillis += millis);
    }

    private void check() {
        for (Expectation each : List.copyOf(expectations)) {
            long before = kernel.nowMillis();
            EncodedTemplate template = new EncodedTemplate(each.type, new byte[0]);
            EntryCounts counts = ((Reply.Counted) call(n -> new ClaimRequest.Count(n, template))).counts();
            boolean hasEnded = each.kind == Kind.LEASE ? counts.ready() == 0 : counts.ready() == 1;
            long wrongMillis = hasEnded ? each.earliestMillis - kernel.nowMillis() : before - each.latestMillis;
            if (wrongMillis > 0) {
                Collections.reverse(story);
                throw new AssertionError(
                        "a " + each.kind + " is " + wrongMillis + " ms " + (hasEnded ? "early" : "late") + " at "
                                + before + " ms. The events, newest first:\n" + String.join("\n", story));
            } else if (hasEnded) {
                expectations.remove(each);
            }
        }
    }

    /** Returns the number of entries that have not expired or become ready yet. */
    int waiting() {
        return expectations.size();
    }

    private Reply call(LongFunction<Request> request) {
        if (kernel.nowMillis() - connectedMillis > SESSION_MILLIS / 2) {
            connect();
        }
        long number = ++sequence;
        replies.clear();
        try {
            connection.handle(request.apply(number));
        } catch (WireFormatException e) {
            throw new AssertionError(e);
        }
        await(() -> replies.stream().anyMatch(reply -> reply.sequence() == number));
        return replies.stream()
                .filter(reply -> reply.sequence() == number)
                .findFirst()
                .orElseThrow();
    }

    private void pass(long millis) {
        boolean[] hasPassed = {false};
        kernel.inMillis(millis, () -> hasPassed[0] = true);
        await(() -> hasPassed[0]);
    }

    private void await(BooleanSupplier condition) {
        kernel.runUntil(condition);
    }

    private void note(String event) {
        story.add(kernel.nowMillis() + " ms: " + event);
    }

    @Override
    public void send(Reply reply) {
        replies.add(reply);
    }

    @Override
    public void end(CloseReason reason, String detail) {
        note("an earlier session has ended");
    }
}
