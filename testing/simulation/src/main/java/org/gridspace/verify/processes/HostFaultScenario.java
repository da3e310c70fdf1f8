package org.gridspace.verify.processes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.verify.client.ClientCommand;
import org.gridspace.verify.client.EntryKeyRange;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;

/**
 * Runs one test round in which a fault is injected into a host. While the fault is injected, the clients use entry keys
 * that are reserved for the round. The space must resume serving every client, and must also answer the takes that were
 * already waiting. The fault is then healed and the remaining entries are taken. Confined to one thread.
 */
final class HostFaultScenario implements FaultScenario {
    /** Number of keys reserved for each round. The highest ones are used by the waiting takes. */
    static final int KEYS_PER_ROUND = 1_000;

    private static final int WAITING_KEY_OFFSET = 900;
    private static final int PAIRS = 40;
    private static final int NEW_CLIENTS = 2;
    static final long FIRST_ENTRY_ID = 500_000_000_000L;
    private static final int MIN_WORK_MILLIS = 300;

    private final int number;
    private final ProcessCluster cluster;
    private final ClientEventTimeline timeline;
    private final Random random;
    private final Fault fault;
    private final List<ClientProcessHandle> clients;
    private final List<ClientProcessHandle> newClients = new ArrayList<>();

    HostFaultScenario(int number, ProcessCluster cluster, ClientEventTimeline timeline, Random random, Fault fault) {
        this.number = number;
        this.cluster = cluster;
        this.clients = cluster.clients();
        this.timeline = timeline;
        this.random = random;
        this.fault = fault;
    }

    @Override
    public List<Long> run() throws IOException, InterruptedException {
        for (ClientProcessHandle client : clients) {
            client.order(new ClientCommand.Ask(waiting(client)));
        }
        work(clients);
        long faultNanos = fault.inject();
        timeline.note(faultNanos, fault.toString());
        if (fault.needsNewClients()) {
            newClients.addAll(cluster.startClients(NEW_CLIENTS));
            work(newClients);
            awaitServed(newClients, faultNanos);
        } else {
            awaitServed(clients, faultNanos);
            serveWaiting();
        }
        heal();
        if (fault.needsNewClients()) {
            serveWaiting();
        }
        end();
        return gaps(faultNanos);
    }

    private void heal() throws IOException, InterruptedException {
        fault.heal();
        long healed = System.nanoTime();
        timeline.note(healed, "the fault is healed");
        letWorkloadRun();
        awaitServed(clients, healed);
    }

    private void work(List<ClientProcessHandle> some) throws IOException, InterruptedException {
        for (ClientProcessHandle client : some) {
            var keys = new EntryKeyRange(number * KEYS_PER_ROUND, PAIRS);
            client.order(new ClientCommand.Work(keys, random.nextLong(), client.level()));
        }
        letWorkloadRun();
    }

    /** Lets the workload run for a short random time. */
    private void letWorkloadRun() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(MIN_WORK_MILLIS + random.nextInt(MIN_WORK_MILLIS));
    }

    /** Returns the blocking take that a client issues at the start of the round. */
    private RecordedRequest.Match waiting(ClientProcessHandle client) {
        return new RecordedRequest.Match(
                true, false, List.of(waitingKey(client)), 1, ClientEventTimeline.TIMEOUT.toMillis() * 10, 0);
    }

    private int waitingKey(ClientProcessHandle client) {
        return number * KEYS_PER_ROUND + WAITING_KEY_OFFSET + client.number();
    }

    private void awaitServed(List<ClientProcessHandle> some, long since) throws InterruptedException {
        for (ClientProcessHandle client : some) {
            timeline.require(
                    "client " + client.number() + " is still not served",
                    () -> timeline.gapNanos(client.number(), since).isPresent());
        }
    }

    /** Makes each client write the entry that the next client is waiting for, and waits for the takes to return. */
    private void serveWaiting() throws IOException, InterruptedException {
        for (int i = 0; i < clients.size(); i++) {
            ClientProcessHandle waiting = clients.get((i + 1) % clients.size());
            long id = FIRST_ENTRY_ID + (long) number * KEYS_PER_ROUND + waiting.number();
            RecordedEntry item = new RecordedEntry(id, waitingKey(waiting), Long.MAX_VALUE);
            clients.get(i).order(new ClientCommand.Ask(new RecordedRequest.Write(List.of(item), 0)));
        }
        for (ClientProcessHandle client : clients) {
            timeline.require(
                    "client " + client.number() + " is still waiting for an entry that was written",
                    () -> timeline.outcome(client.number(), waiting(client)).isPresent());
        }
    }

    private void end() throws IOException, InterruptedException {
        List<ClientProcessHandle> all = new ArrayList<>(clients);
        all.addAll(newClients);
        int idle = timeline.idle();
        for (ClientProcessHandle client : all) {
            client.order(new ClientCommand.Halt());
        }
        timeline.require(
                "the workload has not stopped",
                () -> timeline.idle() == idle + all.size() && timeline.hasNoPendingRequests());
        for (int i = 0; i < clients.size(); i++) {
            int from = PAIRS * i / clients.size();
            int to = PAIRS * (i + 1) / clients.size();
            clients.get(i)
                    .order(new ClientCommand.Sweep(new EntryKeyRange(number * KEYS_PER_ROUND + 2 * from, to - from)));
        }
        timeline.require(
                "the remaining entries have not been taken",
                () -> timeline.idle() == idle + all.size() + clients.size());
        finishClaims(all);
        for (ClientProcessHandle newClient : newClients) {
            newClient.stop();
        }
    }

    private void finishClaims(List<ClientProcessHandle> all) throws IOException, InterruptedException {
        ClientProcessHandle newest = Collections.max(all, Comparator.comparingInt(ClientProcessHandle::level));
        if (newest.level() >= FeatureLevel.CONSUMERS) {
            int idle = timeline.idle();
            newest.order(new ClientCommand.FinishClaims());
            timeline.require("the remaining entries have not been claimed", () -> timeline.idle() > idle);
        }
    }

    private List<Long> gaps(long faultNanos) {
        List<Long> gaps = new ArrayList<>();
        for (ClientProcessHandle client : clients) {
            timeline.gapNanos(client.number(), faultNanos)
                    .ifPresent(nanos -> gaps.add(TimeUnit.NANOSECONDS.toMillis(nanos)));
        }
        return gaps;
    }

    @Override
    public String toString() {
        return fault.toString();
    }
}
