package org.gridspace.verify.simulation;

import java.util.List;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/** The main loop of a simulated client thread, which performs randomly chosen activities one after another. */
final class ClientWorkloadLoop implements Runnable {
    private static final long THINK_MICROS = 3_000;
    private static final int MAX_CLAIM_WAIT_MILLIS = 400;

    private final SimulatedClient client;
    private final SimulationContext context;
    private final WorkloadProfile profile;
    private final SimulatedMachine machine;

    ClientWorkloadLoop(SimulatedClient client, SimulationContext context) {
        this.client = client;
        this.context = context;
        this.profile = context.profile();
        this.machine = client.machine();
    }

    @Override
    public void run() {
        think();
        while (context.counters().takeStep()) {
            if (profile.wantsToClaim()) {
                claim();
            } else if (profile.wantsToListen()) {
                new EventWorkload(this, client, context).run();
            } else if (profile.wantsToShare()) {
                new SharedObjectWorkload(this, client, context).run();
            } else if (profile.wantsLock()) {
                new LockWorkload(this, client, context).run();
            } else if (!profile.wantsTransaction()) {
                work();
            } else if (context.kernel().percent(30)) {
                new HeldEntryWorkload(this, client, context).run();
            } else {
                transaction();
            }
            think();
        }
        if (context.kernel()
                .percent(
                        80)) { // Stay alive long enough to acknowledge the entries that were received around an outage.
            machine.sleep(1000 * context.unsettledMillis());
        }
        client.threadFinished();
    }

    private void claim() {
        if (context.kernel().percent(50)) {
            SimulatedConsumer.workload(client, context).step(MAX_CLAIM_WAIT_MILLIS);
        } else {
            SimulatedConsumer.queues(client, context).step(MAX_CLAIM_WAIT_MILLIS);
        }
    }

    void think() {
        machine.sleep(context.kernel().around(THINK_MICROS));
    }

    /** Performs one operation without a transaction. */
    void work() {
        workOn(randomApi(), 0);
    }

    private void workOn(SpaceApi api, long transaction) {
        if (profile.wantsContents()) {
            new MatchSetWorkload(this, client, context).run(api, profile.contents(transaction));
        } else {
            execute(api, profile.next(transaction));
        }
    }

    private SpaceApi randomApi() {
        int dice = context.kernel().below(3);
        return dice == 0
                ? new JavaSpaceApi(client.space(), null)
                : new TypedSpaceApi(client.space().typed(), machine, dice == 1, profile.wantsToCompareText());
    }

    OperationResult execute(SpaceApi api, RecordedRequest action) {
        return client.execute(action, () -> {
            if (action instanceof RecordedRequest.Write write) {
                api.write(write.items());
                return new OperationResult.Done();
            }
            return found(api.match((RecordedRequest.Match) action));
        });
    }

    static OperationResult found(List<Long> ids) {
        return ids.isEmpty() ? new OperationResult.Nothing() : new OperationResult.Found(ids);
    }

    // Transactions

    private void transaction() {
        long number = context.counters().nextTransaction();
        long session = client.session();
        ClientTransaction transaction = begin(new RecordedRequest.Begin(number, profile.transactionLease()));
        if (transaction == null) {
            return;
        }
        for (int left = profile.transactionLength();
                left > 0 && context.counters().takeStep();
                left--) {
            think();
            if (client.session() == session) {
                workOn(transaction.api(), number);
            }
        }
        think();
        if (client.session()
                == session) { // Otherwise the transaction is aborted with the lost session, which also undoes its
            // operations with unknown outcomes.
            end(transaction, number);
        }
    }

    private @Nullable ClientTransaction begin(RecordedRequest.Begin begin) {
        ClientTransaction[] begun = new ClientTransaction[1];
        client.execute(begin, () -> {
            begun[0] = context.kernel().percent(50)
                    ? ClientTransaction.typed(client.space(), machine, begin.leaseMillis())
                    : ClientTransaction.standard(client.space(), begin.leaseMillis());
            return new OperationResult.Done();
        });
        return begun[0];
    }

    private void end(ClientTransaction transaction, long number) {
        if (profile.wantsCommit()) {
            client.execute(new RecordedRequest.Commit(number, List.of()), () -> {
                transaction.commit();
                return new OperationResult.Done();
            });
        } else {
            client.execute(
                    new RecordedRequest.Abort(number),
                    () -> transaction.abort()
                            ? new OperationResult.Done()
                            : new OperationResult.Unknown("did not wait for confirmation"));
        }
    }
}
