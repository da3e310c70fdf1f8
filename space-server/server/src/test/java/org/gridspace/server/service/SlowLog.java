package org.gridspace.server.service;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.DiskRoom;

/** A log that keeps commands in flight while it is slow, as a log on disk does. */
record SlowLog(CommandLog log, BooleanSupplier isSlow, List<Runnable> inFlight, Supplier<DiskRoom> free)
        implements CommandLog {
    @Override
    public void start() {
        log.start();
    }

    @Override
    public void submit(Command command, long nowMillis, Receiver receiver) {
        if (isSlow.getAsBoolean()) {
            inFlight.add(() -> log.submit(command, nowMillis, receiver));
        } else {
            log.submit(command, nowMillis, receiver);
        }
    }

    @Override
    public void confirmLeadership(Runnable task) {
        log.confirmLeadership(task);
    }

    @Override
    public DiskRoom room() {
        return free.get();
    }

    @Override
    public boolean isDurable() {
        return false;
    }

    @Override
    public void close() {
        log.close();
    }
}
