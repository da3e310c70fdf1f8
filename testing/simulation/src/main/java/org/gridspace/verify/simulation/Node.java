package org.gridspace.verify.simulation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.service.Engines;
import org.gridspace.server.service.SpaceClock;
import org.gridspace.server.service.SpaceService;
import org.gridspace.server.service.Standing;
import org.gridspace.wire.Place;
import org.jspecify.annotations.Nullable;

/** A machine that keeps a replica: a process that can be killed and started anew, a disk, and a wall clock that jumps. */
final class Node {
    private final World world;
    private final Agreement agreement;
    private final EngineLimits limits;
    private final int number;
    private long wallAheadMillis;
    private @Nullable Process process;
    private byte @Nullable [] savedImage;
    private int savedAt;

    /** One life of the process. */
    private final class Process implements Standing {
        final SpaceService service;
        final List<ServerEnd> connections = new ArrayList<>();
        private @Nullable SimulatedLog log;
        private boolean dead;

        Process() {
            var engines = new Engines(world.bits(), limits, Polling.DEFAULT);
            service = new SpaceService(engines, this::makeLog, this::clock, this::alarm, this);
        }

        private CommandLog makeLog(CommandLog.Replica replica) {
            log = new SimulatedLog(world, agreement, number, agreement.conduct().replica(replica));
            return log;
        }

        SimulatedLog log() {
            if (log == null) {
                throw new IllegalStateException("the service has made no log");
            }
            return log;
        }

        private SpaceClock clock(long lastStampMillis) {
            return new SpaceClock(lastStampMillis, world.nowMillis() + wallAheadMillis, world::nowNanos);
        }

        private Runnable alarm(long delayMillis, Runnable task) {
            World.Event event = world.inMillis(delayMillis, () -> {
                if (!dead) {
                    task.run();
                }
            });
            return event::callOff;
        }

        @Override
        public void closed() {
            List.copyOf(connections).forEach(ServerEnd::sendElsewhere);
        }
    }

    /** A machine whose process isn't started. */
    Node(World world, Agreement agreement, EngineLimits limits, int number) {
        this.limits = limits;
        this.world = world;
        this.agreement = agreement;
        this.number = number;
    }

    int number() {
        return number;
    }

    boolean isUp() {
        return process != null;
    }

    /** Whether it serves clients, rightly or not. */
    boolean isOpen() {
        return process != null && process.service.isOpen();
    }

    /** How much its wall clock is ahead, now; it counts when it begins to lead. */
    void setWallAhead(long millis) {
        wallAheadMillis = millis;
    }

    SimulatedLog log() {
        return up().log();
    }

    private Process up() {
        if (process == null) {
            throw new IllegalStateException("replica " + number + " is down");
        }
        return process;
    }

    /** The process starts: from its last snapshot if it has one, and the log from there. */
    void start() {
        var started = new Process();
        process = started;
        byte[] image = savedImage;
        if (image != null) {
            restore(started.log(), image, Math.min(savedAt + skipped(), agreement.size()));
        }
        started.service.start();
    }

    /** kill -9. */
    void kill() {
        Process killed = up();
        process = null;
        killed.dead = true;
        SimulatedLog log = killed.log();
        killed.service.close();
        agreement.left(log);
        List.copyOf(killed.connections).forEach(ServerEnd::processDied);
    }

    /** A snapshot of what it has applied, kept on its disk. */
    void save() {
        savedImage = imageOf(log());
        savedAt = log().applied();
    }

    /** A snapshot of what is lost is none. */
    void keepsUpTo() {
        if (savedAt > agreement.size()) {
            savedImage = null;
            savedAt = 0;
        }
    }

    /** Gets a snapshot from another replica, which is ahead. */
    void install(Node from) {
        SimulatedLog theirs = from.log();
        restore(log(), imageOf(theirs), Math.min(theirs.applied() + skipped(), agreement.size()));
    }

    private int skipped() {
        return agreement.conduct().skipsAfterSnapshot() ? 1 : 0;
    }

    private static byte[] imageOf(SimulatedLog log) {
        var bytes = new ByteArrayOutputStream();
        try {
            log.replica().image().writeTo(bytes);
        } catch (IOException e) {
            throw new IllegalStateException("an image can't be written into memory", e);
        }
        return bytes.toByteArray();
    }

    private static void restore(SimulatedLog log, byte[] image, int upTo) {
        try {
            log.replica().restore(new ByteArrayInputStream(image));
        } catch (IOException e) {
            throw new IllegalStateException("a replica's own image can't be read", e);
        }
        log.restored(upTo);
    }

    /**
     * A client connects; false if the process isn't there.
     *
     * @param places where the replicas are, as far as this one knows
     */
    boolean accept(Link link, Supplier<List<Place>> places) {
        Process present = process;
        if (present == null) {
            return false;
        }
        var end = new ServerEnd(link, present.service, present.connections, places);
        present.connections.add(end);
        link.server(end);
        return true;
    }
}
