package org.gridspace.verify.simulation;

import java.rmi.RemoteException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Result;
import org.jspecify.annotations.Nullable;

/** A program that uses the space through the client library: a process with one or several threads, each of which does one thing after the other. */
final class Client {
    private final Setting setting;
    private final SimulatedMachine machine;
    private final int number;
    private final int lanes;
    private final boolean holds;
    private final RemoteSpace space;
    private final Copies copies = new Copies();
    private @Nullable SpaceClient client;
    private CompletableFuture<Void> sessionEnd = CompletableFuture.completedFuture(null);
    private long session;
    private int finished;
    private long troubledUntilMillis;

    Client(Setting setting, int number, int lanes) {
        this.setting = setting;
        this.number = number;
        this.lanes = lanes;
        this.holds = setting.holders().haveWork();
        this.machine = setting.newMachine();
        this.space = setting.spaceFor(machine);
    }

    int number() {
        return number;
    }

    SimulatedMachine machine() {
        return machine;
    }

    RemoteSpace space() {
        return space;
    }

    /** What it has of the heap that all clients share. */
    Copies copies() {
        return copies;
    }

    /** Its process starts, connects, and does what it does. */
    void start() {
        machine.thread(this::connectAndWork, "client").start();
    }

    /** Its process starts and does this once it is connected. */
    void start(Runnable task) {
        machine.thread(
                        () -> {
                            client = connected();
                            task.run();
                        },
                        "client")
                .start();
    }

    private void connectAndWork() {
        client = connected();
        for (int i = 0; i < lanes; i++) {
            machine.thread(new Lane(this, setting), "lane").start();
        }
        if (holds) {
            machine.thread(new HolderLane(this, setting), "holder").start();
        }
    }

    private SpaceClient connected() {
        while (true) {
            try {
                return space.client();
            } catch (RemoteException e) { // nobody leads at present
                machine.sleep(setting.world().between(1_000, 100_000));
            }
        }
    }

    /** The calling thread asks something: what came of it is written down, and returned. */
    Result ask(Action action, Callable<Result> call) {
        return ask(session(), action, call);
    }

    /** As {@link #ask(Action, Callable)}, in another session than the client's own. */
    Result ask(long asked, Action action, Callable<Result> call) {
        int operation = setting.recorder().invoked(number, asked, action);
        long askedMillis = setting.world().nowMillis();
        Result result;
        try {
            result = call.call();
        } catch (Exception e) {
            result = Answers.of(e);
        }
        setting.recorder().responded(operation, result);
        setting.answered(this, askedMillis, action, result);
        return result;
    }

    /** The number of the session that the next request goes to. */
    long session() {
        if (sessionEnd.isDone() && client != null) {
            long fresh = setting.numbers().nextSession();
            session = fresh;
            sessionEnd = client.sessionEnd();
            sessionEnd.whenComplete((ended, problem) -> lost(fresh));
        }
        return session;
    }

    private void lost(long ended) {
        if (!machine.isDead()) {
            setting.recorder().note("client " + number + "'s session " + ended + " has ended");
            setting.orphaned(ended); // the space may have it for a while yet
        }
    }

    /** Whether its last session is there, as far as it knows. */
    boolean hasSession() {
        return session != 0 && !sessionEnd.isDone();
    }

    /** Whether registrations that are made now go on when a session ends that nobody has closed: from the space's level 2 on. */
    boolean hasLastingRegistrations() {
        return client != null && client.version() >= 2;
    }

    /** Whether the space has heaps, which it has from level 2 on. */
    boolean hasHeaps() {
        return client != null && client.version() >= 2;
    }

    /** Whether the space collects their garbage, which it does from level 3 on. */
    boolean hasHolders() {
        return client != null && client.version() >= 3;
    }

    /** The number of the session that it has had last. */
    long lastSession() {
        return session;
    }

    /** Until when it stands still, or nothing comes through to it. */
    long troubledUntilMillis() {
        return troubledUntilMillis;
    }

    /** Something keeps it from working for so long. */
    void troubledFor(long millis) {
        troubledUntilMillis = Math.max(troubledUntilMillis, setting.world().nowMillis() + millis);
    }

    boolean isDead() {
        return machine.isDead();
    }

    boolean isFinished() {
        return machine.isDead() || finished == threads();
    }

    private int threads() {
        return holds ? lanes + 1 : lanes;
    }

    /** kill -9: what it took and never acknowledged comes back when its session ends. */
    void die() {
        setting.recorder().note("client " + number + " dies");
        setting.orphaned(session);
        machine.kill();
    }

    /** Stands still for a while. */
    void pause(long millis) {
        if (!machine.isAsleep()) {
            setting.recorder().note("client " + number + " stands still for " + millis + " ms");
            troubledFor(millis);
            machine.fallAsleep();
            setting.world().inMillis(millis, machine::wakeUp);
        }
    }

    /** A thread has done its work. The last one ends the program, in good order or not. */
    void laneFinished() {
        finished++;
        if (finished == threads()) {
            if (setting.world().percent(50)) {
                leave();
            } else {
                die();
            }
        }
    }

    /** Ends the program in good order. */
    void leave() {
        setting.recorder().note("client " + number + " leaves");
        long closing = session;
        setting.orphaned(closing);
        boolean isThere = hasSession();
        machine.awaitClosedSession();
        if (client != null) {
            client.close();
        }
        if (isThere && machine.hasClosedSession()) {
            setting.leftInOrder(closing);
        }
        machine.kill();
    }
}
