package org.gridspace.verify.processes;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.verify.client.Event;
import org.gridspace.verify.client.Order;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Item;
import org.gridspace.verify.history.Result;

/**
 * The end of two sessions. One client is stopped with a lock that it holds, and the leader that it talks to with it; the lock goes to the next in line, and what the
 * client then writes in the lock's name is refused. Another one is killed when the space has taken an entry for it, before it knows: the entry comes back.
 */
final class LostClients implements Story {
    private static final long LEASE_MILLIS = 30_000;
    /** What the machine may add to a lease: processes are many, and the clock that ends sessions is looked at now and then. */
    private static final long SLACK_MILLIS = 3_000;

    private final Cluster cluster;
    private final Timeline timeline;
    private final String lock;
    private final int takenKey;
    private final int guardedKey;
    private long lastEntry;

    LostClients(int number, Cluster cluster, Timeline timeline) {
        this.cluster = cluster;
        this.timeline = timeline;
        this.lock = "lock" + number;
        this.takenKey = number * Round.KEYS;
        this.guardedKey = takenKey + 1;
        this.lastEntry = Round.ENTRIES + takenKey;
    }

    @Override
    public List<Long> run() throws IOException, InterruptedException {
        List<Client> lost = cluster.startClients(2);
        Client next = cluster.clients().get(0);
        long token = granted(ask(lost.get(0), new Action.Lock(lock)));
        requireAnswer(ask(lost.get(0), guarded(token)));
        stopWithLeader(lost.get(0));
        next.order(new Order.Ask(new Action.Lock(lock)));
        killBetweenTakeAndReceipt(lost.get(1));
        granted(outcome(next, new Action.Lock(lock)));
        lost.get(0).program().signal("CONT");
        Action late = guarded(token);
        if (ask(lost.get(0), late).result().isAnswer()) {
            throw new NotServed("who has lost lock " + lock + " still writes in its name: " + late);
        }
        requireOnlyFirst(next);
        lost.get(0).leave();
        return List.of();
    }

    /** Of the two entries written in the lock's name there is one. */
    private void requireOnlyFirst(Client client) throws IOException, InterruptedException {
        var take = new Action.Match(true, false, List.of(guardedKey), 1, 0, 0);
        if (!(ask(client, take).result() instanceof Result.Found
                && ask(client, take).result() instanceof Result.Nothing)) {
            throw new NotServed("not one entry was written in the name of lock " + lock);
        }
    }

    private Action guarded(long token) {
        return new Action.Guarded(lock, token, new Item(++lastEntry, guardedKey, Long.MAX_VALUE));
    }

    private void stopWithLeader(Client holder) throws IOException, InterruptedException {
        var leader = new StoppedLeader(cluster);
        holder.program().signal("STOP");
        timeline.note(leader.strike(), leader + ", and of client " + holder.number() + ", which has " + lock);
        leader.heal();
    }

    private void killBetweenTakeAndReceipt(Client victim) throws IOException, InterruptedException {
        Client other = cluster.clients().get(1);
        var take = new Action.Match(true, false, List.of(takenKey), 1, 2 * Timeline.PATIENCE.toMillis(), 0);
        var look = new Action.Match(false, false, List.of(takenKey), 1, 0, 0);
        while (true) {
            timeline.forget(victim.number(), take);
            victim.order(new Order.Ask(take));
            victim.program().signal("STOP");
            requireAnswer(ask(other, new Action.Write(List.of(new Item(++lastEntry, takenKey, Long.MAX_VALUE)), 0)));
            if (ask(other, look).result() instanceof Result.Nothing) {
                break; // taken, by who can't know it
            }
            victim.program().signal("CONT"); // the question hadn't left it
            requireAnswer(outcome(victim, take));
        }
        long killed = victim.program().kill();
        timeline.note(killed, "kill -9 of client " + victim.number() + ", which doesn't know yet what it took");
        var again = new Action.Match(true, false, List.of(takenKey), 1, Timeline.PATIENCE.toMillis(), 0);
        requireInTime(ask(other, again).nanos(), killed);
    }

    /** A new term gives each session its full lease again, so that its owner can come back. */
    private void requireInTime(long backNanos, long killedNanos) {
        long since = Math.max(killedNanos, cluster.termNanos());
        if (backNanos - since > TimeUnit.MILLISECONDS.toNanos(LEASE_MILLIS + SLACK_MILLIS)) {
            throw new NotServed("what a killed client had taken came back "
                    + TimeUnit.NANOSECONDS.toMillis(backNanos - killedNanos) + " ms after its end, and "
                    + TimeUnit.NANOSECONDS.toMillis(backNanos - since)
                    + " ms after the last moment that renewed its lease");
        }
    }

    private Event.Told ask(Client client, Action action) throws IOException, InterruptedException {
        timeline.forget(client.number(), action);
        client.order(new Order.Ask(action));
        return outcome(client, action);
    }

    private Event.Told outcome(Client client, Action action) throws InterruptedException {
        timeline.require(
                "client " + client.number() + " has no answer to " + action,
                () -> timeline.outcome(client.number(), action).isPresent());
        return timeline.outcome(client.number(), action).orElseThrow();
    }

    private static long granted(Event.Told told) {
        if (told.result() instanceof Result.Granted granted) {
            return granted.token();
        }
        throw new NotServed("no lock: " + told.result());
    }

    private static void requireAnswer(Event.Told told) {
        if (!told.result().isAnswer()) {
            throw new NotServed("no answer: " + told.result());
        }
    }

    @Override
    public String toString() {
        return "clients stopped and killed";
    }
}
