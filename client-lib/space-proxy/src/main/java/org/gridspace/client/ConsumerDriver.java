package org.gridspace.client;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.consumer.ConsumerEffects;
import org.gridspace.client.consumer.ConsumerMachine;
import org.gridspace.client.consumer.ConsumerTimes;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.Lane;
import org.gridspace.client.consumer.OpenClaim;
import org.gridspace.client.consumer.OpenRequest;
import org.gridspace.client.consumer.SoloGate;
import org.gridspace.client.consumer.StepAsideRule;
import org.gridspace.client.session.ClientEnvironment;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.client.session.Session;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.jspecify.annotations.Nullable;

/** Connects a {@link ConsumerMachine} to the space, and performs the machine's actions on the consumer's threads. Thread-safe. */
final class ConsumerDriver<T> implements ConsumerEffects {
    private static final Answer.Consumption NO_OTHERS =
            new Answer.Consumption(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 1, 0, 0);

    /** The gate of each process. Only a simulation has several. */
    private static final Map<ClientEnvironment, WeakReference<SoloGate>> GATES = new WeakHashMap<>();

    final ConsumerCore<T> consumer;
    final HandlerRunner<T> runner;
    final QuerySet<T> unpacker;
    final ConsumerMachine machine;

    private final ClaimSource<T> source;
    private final boolean isOnThreads;

    ConsumerDriver(ConsumerCore<T> consumer, HandlerRunner<T> runner) {
        this.consumer = consumer;
        this.runner = runner;
        this.source = consumer.source;
        this.unpacker = QuerySet.of(consumer.query);
        this.isOnThreads = consumer.window.isOnThreads();
        var parts = new ConsumerMachine.Parts(
                this,
                runner,
                consumer.window,
                gateOf(consumer.environment),
                consumer.query.template().isSelective(),
                isOnThreads ? consumer.options.timeoutMillis() : 0);
        this.machine = new ConsumerMachine(
                parts, consumer.threads.timer, consumer.threads.working, consumer.clock.getAsLong());
    }

    private static synchronized SoloGate gateOf(ClientEnvironment process) {
        SoloGate gate =
                Optional.ofNullable(GATES.get(process)).map(WeakReference::get).orElseGet(SoloGate::new);
        GATES.put(process, new WeakReference<>(gate));
        return gate;
    }

    /**
     * Performs an action. A pool sends the commits that are ready and its next claim in one write. A thread gets the same from
     * requests that leave only when it waits for their replies.
     *
     * @return the action that the lane has already been given, or else null
     */
    @Nullable
    Runnable perform(Lane lane, Runnable action) {
        Session session = isOnThreads || !(action instanceof Send) ? null : source.current();
        if (session == null) {
            action.run();
            return null;
        }
        @Nullable Runnable[] next = {action};
        session.batch(() -> {
            while (next[0] instanceof Send send) {
                send.run();
                next[0] = machine.next(lane, consumer.clock.getAsLong());
            }
        });
        return next[0];
    }

    @Override
    public OpenRequest newRequest() {
        return new Request();
    }

    @Override
    public void await(CompletableFuture<?> reply) {
        if (reply instanceof ReplyFuture<?> pending) {
            pending.awaitUninterruptibly();
        }
        if (!reply.isDone()) { // the request waits for a type ID
            consumer.environment.await(reply, Long.MAX_VALUE);
        }
    }

    @Override
    public void onClaimFailed(Throwable problem) {
        source.onClaimFailed(problem);
    }

    /** Without an answer, the consumer behaves as if it were the only one. */
    @Override
    public void askAboutOthers(int typeId) {
        CompletableFuture<Optional<Answer.Consumption>> answer =
                source.ask(new Question.Consumption(typeId, 0)).exceptionally(problem -> Optional.empty());
        consumer.environment.await(answer, ConsumerTimes.ANSWER_NANOS);
        machine.onReport(answer.getNow(Optional.empty()).orElse(NO_OTHERS), consumer.clock.getAsLong());
    }

    @Override
    public void reportSlots(int typeId) {
        var unused = source.ask(new Question.Consumption(typeId, runner.slots()));
    }

    @Override
    public void reportAside(boolean isAside) {
        consumer.log.tell(
                isAside
                        ? "steps aside, because it has failed at least " + StepAsideRule.FAILURES
                                + " times in a row while another consumer succeeds. It tries a single entry from time to"
                                + " time; check this program and its machine"
                        : "claims entries again");
        source.reportAside(machine.isAside());
    }

    private final class Request extends OpenRequest {
        private volatile @Nullable WaitingCall<?> sent;
        private volatile @Nullable CompletableFuture<Optional<List<SessionClaim<T>>>> reply;
        private volatile boolean isToWithdraw;
        private @Nullable List<OpenClaim> claims; // guarded by the machine's monitor

        @Override
        protected void send(int entries, int ahead, long timeoutMillis, boolean isAwaited) {
            Session session = source.session();
            if (session == null) {
                reply = CompletableFuture.completedFuture(Optional.empty());
                return;
            }
            ClaimCall<T> call = source.newClaim(session, timeoutMillis, entries, ahead);
            sent = isAwaited ? call.awaited() : call;
            reply = call.future;
            if (!isAwaited) {
                call.future.whenComplete((found, problem) -> machine.wakeAll());
            }
            call.prepare();
            if (isToWithdraw) {
                withdraw();
            }
        }

        @Override
        protected void withdraw() {
            isToWithdraw = true;
            WaitingCall<?> pending = sent;
            if (pending != null) {
                pending.withdraw();
            }
        }

        @Override
        protected @Nullable CompletableFuture<?> reply() {
            return reply;
        }

        @Override
        protected List<OpenClaim> claims() {
            if (claims == null) {
                List<OpenClaim> found = new ArrayList<>();
                for (SessionClaim<T> each : Objects.requireNonNull(reply).join().orElse(List.of())) {
                    found.add(new Settlement<>(ConsumerDriver.this, each, isOnThreads));
                }
                claims = found;
            }
            return claims;
        }
    }
}
