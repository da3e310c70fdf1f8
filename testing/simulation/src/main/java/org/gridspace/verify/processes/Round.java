package org.gridspace.verify.processes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.gridspace.verify.client.Keys;
import org.gridspace.verify.client.Order;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Item;

/**
 * Clients work under keys of their own round; something happens to a host; everybody has to be served again, those that wait for an entry included; the host comes back;
 * whatever is left is taken. Confined to one thread.
 */
final class Round implements Story {
    /** How many keys at a time belong to one round; its last ones are those of the takes that wait. */
    static final int KEYS = 1_000;

    private static final int WAITING = 900;
    private static final int PAIRS = 40;
    private static final int NEWCOMERS = 2;
    static final long ENTRIES = 500_000_000_000L;
    private static final int LEAST_WORK_MILLIS = 300;

    private final int number;
    private final Cluster cluster;
    private final Timeline timeline;
    private final Random random;
    private final Fault fault;
    private final List<Client> clients;
    private final List<Client> newcomers = new ArrayList<>();

    Round(int number, Cluster cluster, Timeline timeline, Random random, Fault fault) {
        this.number = number;
        this.cluster = cluster;
        this.clients = cluster.clients();
        this.timeline = timeline;
        this.random = random;
        this.fault = fault;
    }

    @Override
    public List<Long> run() throws IOException, InterruptedException {
        for (Client client : clients) {
            client.order(new Order.Ask(waiting(client)));
        }
        work(clients);
        long struck = fault.strike();
        timeline.note(struck, fault.toString());
        if (fault.bringsNewcomers()) {
            newcomers.addAll(cluster.startClients(NEWCOMERS));
            work(newcomers);
            awaitServed(newcomers, struck);
        } else {
            awaitServed(clients, struck);
            serveWaiting();
        }
        heal();
        if (fault.bringsNewcomers()) {
            serveWaiting();
        }
        end();
        return gaps(struck);
    }

    private void heal() throws IOException, InterruptedException {
        fault.heal();
        long healed = System.nanoTime();
        timeline.note(healed, "everything is as before");
        goOn();
        awaitServed(clients, healed);
    }

    private void work(List<Client> some) throws IOException, InterruptedException {
        for (Client client : some) {
            client.order(new Order.Work(new Keys(number * KEYS, PAIRS), random.nextLong()));
        }
        goOn();
    }

    /** The load goes on for a while. */
    private void goOn() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(LEAST_WORK_MILLIS + random.nextInt(LEAST_WORK_MILLIS));
    }

    /** The take with which a client waits from the beginning. */
    private Action.Match waiting(Client client) {
        return new Action.Match(true, false, List.of(waitingKey(client)), 1, Timeline.PATIENCE.toMillis() * 10, 0);
    }

    private int waitingKey(Client client) {
        return number * KEYS + WAITING + client.number();
    }

    private void awaitServed(List<Client> some, long since) throws InterruptedException {
        for (Client client : some) {
            timeline.require(
                    "client " + client.number() + " isn't served any more",
                    () -> timeline.gapNanos(client.number(), since).isPresent());
        }
    }

    /** Each client writes what the next one waits for. */
    private void serveWaiting() throws IOException, InterruptedException {
        for (int i = 0; i < clients.size(); i++) {
            Client waiting = clients.get((i + 1) % clients.size());
            long id = ENTRIES + (long) number * KEYS + waiting.number();
            Item item = new Item(id, waitingKey(waiting), Long.MAX_VALUE);
            clients.get(i).order(new Order.Ask(new Action.Write(List.of(item), 0)));
        }
        for (Client client : clients) {
            timeline.require(
                    "client " + client.number() + " waits for an entry that is there",
                    () -> timeline.outcome(client.number(), waiting(client)).isPresent());
        }
    }

    private void end() throws IOException, InterruptedException {
        List<Client> all = new ArrayList<>(clients);
        all.addAll(newcomers);
        int idle = timeline.idle();
        for (Client client : all) {
            client.order(new Order.Halt());
        }
        timeline.require("work doesn't end", () -> timeline.idle() == idle + all.size() && timeline.isQuiet());
        for (int i = 0; i < clients.size(); i++) {
            int from = PAIRS * i / clients.size();
            int to = PAIRS * (i + 1) / clients.size();
            clients.get(i).order(new Order.Sweep(new Keys(number * KEYS + 2 * from, to - from)));
        }
        timeline.require("what is left can't be taken", () -> timeline.idle() == idle + all.size() + clients.size());
        for (Client newcomer : newcomers) {
            newcomer.leave();
        }
    }

    private List<Long> gaps(long struck) {
        List<Long> gaps = new ArrayList<>();
        for (Client client : clients) {
            timeline.gapNanos(client.number(), struck)
                    .ifPresent(nanos -> gaps.add(TimeUnit.NANOSECONDS.toMillis(nanos)));
        }
        return gaps;
    }

    @Override
    public String toString() {
        return fault.toString();
    }
}
