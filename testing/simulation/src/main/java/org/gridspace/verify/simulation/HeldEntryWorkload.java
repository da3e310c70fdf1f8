package org.gridspace.verify.simulation;

import java.util.List;
import net.jini.core.lease.Lease;
import org.gridspace.client.Held;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.ScopedSession;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;
import org.gridspace.verify.history.ScopedSessionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Simulated client activity that holds an entry, as a worker holds a task. The take starts a transaction, and the
 * commit may write entries. Sometimes the client also opens a scoped session for the task that processes the entry.
 */
final class HeldEntryWorkload {
    private final ClientWorkloadLoop loop;
    private final SimulatedClient client;
    private final SimulationContext context;
    private final WorkloadProfile profile;
    private final SimulatedMachine machine;

    HeldEntryWorkload(ClientWorkloadLoop loop, SimulatedClient client, SimulationContext context) {
        this.loop = loop;
        this.client = client;
        this.context = context;
        this.profile = context.profile();
        this.machine = client.machine();
    }

    void run() {
        long number = context.counters().nextTransaction();
        RecordedRequest.Match take = profile.take(number);
        long lease = profile.transactionLease();
        client.execute(
                new RecordedRequest.Begin(number, lease), OperationResult.Done::new); // the take starts the transaction
        Held<?>[] held = new Held<?>[1];
        client.execute(take, () -> {
            PendingMatch<Held<SimulatedEntry>> pending = client.space()
                    .client()
                    .takeHeld(SimulatedEntry.with(take.keys().get(0)), take.timeoutMillis(), lease);
            machine.await(pending.future(), Long.MAX_VALUE);
            held[0] = pending.future().get().orElse(null);
            return held[0] == null
                    ? new OperationResult.Nothing()
                    : new OperationResult.Found(List.of(SimulatedEntry.idOf(held[0].entry())));
        });
        if (held[0] == null) {
            return;
        }
        long session = client.session();
        ScopedSessionWorkload work =
                profile.wantsScope() ? open(held[0], number, take.keys().get(0)) : null;
        if (work != null) {
            work.run(profile.transactionLength());
        }
        loop.think();
        if (client.session() == session) { // Otherwise the transaction ends with the lost session.
            end(held[0], number);
        }
        if (work != null) {
            work.run(profile.transactionLength()); // these operations must be refused
            work.close();
        }
    }

    private @Nullable ScopedSessionWorkload open(Held<?> held, long number, int key) {
        var opened = held.openScope("key", Lease.FOREVER);
        machine.await(opened, Long.MAX_VALUE);
        if (opened.isCompletedExceptionally()) {
            return null;
        }
        ScopedSession scoped = opened.join();
        long session = context.counters().nextSession();
        context.recorder().scoped(new ScopedSessionInfo(session, number, key));
        context.orphaned(session); // its unacknowledged takes return to the space
        return new ScopedSessionWorkload(loop, client, context, scoped, session, key);
    }

    private void end(Held<?> held, long number) {
        if (profile.wantsCommit()) {
            List<RecordedEntry> writes = profile.lastWrites();
            client.execute(new RecordedRequest.Commit(number, writes), () -> {
                long lease = writes.isEmpty() ? Lease.FOREVER : writes.get(0).leaseMillis();
                var commit = held.commit(writes.stream().map(SimulatedEntry::of).toList(), lease);
                machine.await(commit, Long.MAX_VALUE);
                commit.get();
                return new OperationResult.Done();
            });
        } else {
            client.execute(new RecordedRequest.Abort(number), () -> {
                var release = held.release();
                machine.await(release, Long.MAX_VALUE);
                release.get();
                return new OperationResult.Done();
            });
        }
    }
}
