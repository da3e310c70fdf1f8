package org.gridspace.client.consumer;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gridspace.client.consumer.ConsumerEffects.Send;
import org.gridspace.failure.GridException;
import org.gridspace.insight.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests orders of events that a real space produces only by chance. The consumer has two slots, and the test sets the time. */
class ConsumerMachineTest {
    private final Lane lane = new ManualLane();
    private final Lane timer = new ManualLane();
    private final List<Request> requests = new ArrayList<>();
    private final List<Integer> started = new ArrayList<>();
    private final List<OpenClaim> timedOut = new ArrayList<>();
    private final Map<Integer, Claim> claims = new HashMap<>();
    private final Map<Integer, Long> postponedUntilNanos = new HashMap<>();
    private ConsumerMachine machine = machineWith(new ClaimWindow(ClaimWindow.Route.WORKERS, true, () -> 0));
    private long nowNanos;
    private int firstThatFits;
    private CompletableFuture<Void> delayedCommit;

    private ConsumerMachine machineWith(ClaimWindow window) {
        return machineWith(window, 0);
    }

    private ConsumerMachine machineWith(ClaimWindow window, long timeoutMillis) {
        var parts = new ConsumerMachine.Parts(new Effects(), new Pool(), window, new SoloGate(), false, timeoutMillis);
        return new ConsumerMachine(parts, timer, List.of(lane), 0);
    }

    private void runUntilIdle() {
        runUntilIdle(lane);
    }

    private void runUntilIdle(Lane chosen) {
        for (Runnable action = machine.next(chosen, nowNanos);
                action != null;
                action = machine.next(chosen, nowNanos)) {
            machine.checkInvariants();
            action.run();
            machine.checkInvariants();
        }
    }

    private void answerLatestRequest(int... numbers) {
        requests.get(requests.size() - 1)
                .reply
                .complete(Arrays.stream(numbers)
                        .mapToObj(number -> claims.computeIfAbsent(number, Claim::new))
                        .toList());
    }

    @Test
    void entryAhead_thatArrivesWhenTheSlotsAreFree_startsWhileTheNextRequestWaits() {
        runUntilIdle();
        answerLatestRequest(1, 2);
        runUntilIdle();
        assertThat(requests.get(1).count).as("it only claims ahead").isZero();
        claims.get(1).accept(new Verdict.Handled(List.of()));
        claims.get(2).accept(new Verdict.Handled(List.of()));

        answerLatestRequest(3);
        runUntilIdle();

        assertThat(requests).hasSize(3);
        assertThat(started).containsExactly(1, 2, 3);
    }

    @Test
    void refill_ofASmallWindowOnThreads_asksForMoreThanHalfOfIt() {
        var window = new ClaimWindow(ClaimWindow.Route.THREADS, true, () -> nowNanos);
        var trip = new CompletableFuture<Void>();
        window.onFinished(1, 0, trip);
        nowNanos = MILLISECONDS.toNanos(80);
        trip.complete(null);
        window.onFinished(1, 0, new CompletableFuture<>());
        nowNanos = MILLISECONDS.toNanos(90);
        window.onFinished(1, 0, new CompletableFuture<>());
        machine = machineWith(window);
        runUntilIdle();
        answerLatestRequest(1, 2, 3);

        while (requests.size() < 2) {
            machine.next(lane, nowNanos).run();
            started.forEach(number -> claims.get(number).accept(new Verdict.Handled(List.of())));
        }

        assertThat(requests).extracting(request -> request.further).containsExactly(3, 2);
    }

    @ParameterizedTest
    @EnumSource
    void request_whileACommitWaitsForATypeId_doesNotOvertakeIt(ClaimWindow.Route route) {
        machine = machineWith(new ClaimWindow(route, false, () -> 0));
        machine.next(lane, nowNanos).run();
        answerLatestRequest(route == ClaimWindow.Route.THREADS ? new int[] {1} : new int[] {1, 2});
        runUntilIdle();
        delayedCommit = new CompletableFuture<>();
        claims.get(1).accept(new Verdict.Handled(List.of()));
        machine.next(lane, nowNanos).run();

        assertThat(machine.next(lane, nowNanos) instanceof Send).isFalse();

        delayedCommit.complete(null);
        machine.onReplied(claims.get(1));
        assertThat(machine.next(lane, nowNanos)).isInstanceOf(Send.class);
        assertThat(requests).hasSize(2);
    }

    @Test
    void unusableEntry_foundWhileTheConsumerStops_isLeftToTheOthers() {
        runUntilIdle();
        answerLatestRequest(1);
        runUntilIdle();
        machine.onStop();
        runUntilIdle();

        machine.onUnusable(claims.get(1), new Verdict.Failed("its class has changed"));
        runUntilIdle();

        assertThat(claims.get(1).verdict).isInstanceOf(Verdict.Postponed.class);
    }

    @Test
    void lane_thatHasFoundTheEnd_endsDespiteALateAction() {
        machine.onStop();
        runUntilIdle();

        machine.onGraceOver();

        assertThat(machine.idleNanos(lane)).isZero();
    }

    @Test
    void timeout_ofAHandlerThatReturnsBeforeTheAction_keepsItsVerdict() {
        machine = machineWith(new ClaimWindow(ClaimWindow.Route.THREADS, false, () -> 0), 1_000);
        machine.next(lane, nowNanos).run();
        answerLatestRequest(1);
        machine.next(lane, nowNanos).run();
        runUntilIdle(timer);

        Runnable tick = machine.next(timer, SECONDS.toNanos(1));
        assertThat(timedOut).as("the machine only decides").isEmpty();
        claims.get(1).accept(new Verdict.Handled(List.of()));
        tick.run();

        assertThat(timedOut).containsExactly(claims.get(1));
        assertThat(machine.onTimeout(claims.get(1), new StackTraceElement[0])).isFalse();
    }

    @Test
    void checkInvariants_wrongCounter_namesIt() {
        lane.running++;

        assertThatThrownBy(machine::checkInvariants).hasMessageContaining("1 running claims");
    }

    /** Acts as a space with 41 entries, oldest first, and as workers that finish each entry at once. */
    private void serveFor(int seconds) {
        for (long end = nowNanos + SECONDS.toNanos(seconds); nowNanos < end; nowNanos += ConsumerTimes.TICK_NANOS) {
            runUntilIdle(timer);
            runUntilIdle();
            claims.values().removeIf(claim -> claim.phase == OpenClaim.Phase.ENDED && !claim.isCommit());
            Request request = requests.get(requests.size() - 1);
            int[] ready = IntStream.rangeClosed(0, 40)
                    .filter(n -> !claims.containsKey(n) && postponedUntilNanos.getOrDefault(n, 0L) <= nowNanos)
                    .limit(request.count)
                    .toArray();
            if (!request.reply.isDone() && (ready.length > 0 || request.count == 0)) {
                answerLatestRequest(ready);
            }
            runUntilIdle();
            claims.values().forEach(claim -> claim.accept(new Verdict.Handled(List.of())));
        }
    }

    @Test
    void results_thatDoNotFitForLong_letTheEntriesBehindThemPass() {
        firstThatFits = 40;
        serveFor(900);
        assertThat(started).contains(40);

        firstThatFits = 0;
        serveFor(20);

        assertThat(claims.values()).hasSize(41).allMatch(Claim::isCommit);
        assertThat(machine.openClaims()).isZero();
    }

    private final class ManualLane extends Lane {
        @Override
        protected void wake() {}

        @Override
        protected void timeOut(OpenClaim claim) {
            timedOut.add(claim);
        }
    }

    private static final class Request extends OpenRequest {
        final CompletableFuture<List<Claim>> reply = new CompletableFuture<>();
        int further;

        @Override
        protected void send(int entries, int ahead, long timeoutMillis, boolean isAwaited) {
            further = ahead;
        }

        @Override
        protected void withdraw() {
            reply.complete(List.of());
        }

        @Override
        protected CompletableFuture<?> reply() {
            return reply;
        }

        @Override
        protected List<Claim> claims() {
            return reply.join();
        }
    }

    private final class Effects implements ConsumerEffects {
        @Override
        public OpenRequest newRequest() {
            var request = new Request();
            requests.add(request);
            return request;
        }

        @Override
        public void askAboutOthers(int typeId) {
            machine.onReport(new Answer.Consumption(0, 0, 0, 2, 0, 0), 0);
        }

        @Override
        public void await(CompletableFuture<?> reply) {
            throw new AssertionError("a pool's lane never waits for a reply");
        }

        @Override
        public void onClaimFailed(Throwable problem) {}

        @Override
        public void reportSlots(int typeId) {}

        @Override
        public void reportAside(boolean isAside) {}
    }

    private static final class Pool implements HandlerRunner<Object> {
        @Override
        public int slots() {
            return 2;
        }

        @Override
        public boolean hasWorker() {
            return true;
        }

        @Override
        public CompletableFuture<Optional<GridException>> closed() {
            return new CompletableFuture<>();
        }

        @Override
        public void start(Object entry, RunningAttempt attempt, boolean mayBatch, Receiver receiver) {}

        @Override
        public void outlastOutages() {}

        @Override
        public void flush() {}

        @Override
        public void tick() {}
    }

    /** A claim whose end the space confirms or refuses at once. */
    private final class Claim extends OpenClaim {
        Verdict verdict;

        Claim(int number) {
            super(new Facts(number, 1, 1, new RunningAttempt(1, false), false));
        }

        @Override
        protected void start(boolean mayBatch, boolean isAlone) {
            started.add((int) facts.entryId());
        }

        @Override
        public void accept(Verdict outcome) {
            machine.onVerdict(this, outcome);
        }

        @Override
        protected void settle(Verdict outcome, boolean isAwaited) {
            verdict = outcome;
            if (outcome instanceof Verdict.Postponed later) {
                postponedUntilNanos.put((int) facts.entryId(), nowNanos + MILLISECONDS.toNanos(later.delayMillis()));
            }
            CompletableFuture<?> answer = isCommit() && facts.entryId() < firstThatFits
                    ? CompletableFuture.failedFuture(new IllegalStateException("the results exceed a limit"))
                    : CompletableFuture.completedFuture(null);
            machine.onSent(this, delayedCommit == null ? answer : delayedCommit, 0, delayedCommit == null);
            machine.onReplied(this);
        }

        @Override
        protected boolean isSafe() {
            return true;
        }

        @Override
        protected boolean isCommit() {
            return verdict instanceof Verdict.Handled;
        }

        @Override
        protected boolean hasLostSession() {
            return false;
        }

        @Override
        protected Verdict.Failed verdictOnInvalid(Throwable problem) {
            return null;
        }

        @Override
        protected boolean isRefusal(Throwable problem) {
            return true;
        }

        @Override
        protected boolean hasListener() {
            return false;
        }

        @Override
        protected void failForTimeout(StackTraceElement[] stack) {}

        @Override
        protected void failForExit() {}

        @Override
        protected void onRefused() {}

        @Override
        protected void resend() {
            settle(verdict, false);
        }

        @Override
        protected void discardResults() {
            settle(new Verdict.Postponed("discarded"), false);
        }

        @Override
        protected void onProblem(Throwable problem) {}

        @Override
        protected void callListener() {}
    }
}
