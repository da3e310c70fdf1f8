package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.replication.peers.Facts;
import org.gridspace.server.replication.peers.Facts.Fact;
import org.gridspace.server.replication.peers.Holding;
import org.gridspace.server.replication.peers.HostPeer;

/**
 * What other hosts have said of themselves: how often each was started, and up to which entry it had each space. One that comes with less was put
 * back from a backup, or is a copy of a directory, and may have forgotten what it once acknowledged. A file for each host. Thread-safe.
 */
public final class HostMemory {
    /** How often hosts tell each other how far they are, if that has changed. */
    public static final long TELL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final String STARTS = "starts";
    private static final String RUN = "run";

    private final Path directory;

    HostMemory(Path directory) {
        this.directory = directory;
    }

    /**
     * Compares what a host says of itself with what it said before, and remembers it.
     *
     * @return 0, or the number of starts beyond which it has to count on, as it was put back
     * @throws IOException if it can't be noted: then it must not be told that all is well
     */
    public synchronized long hear(HostPeer host, Facts facts, Map<UUID, Holding> spaces) throws IOException {
        long starts = facts.said(Fact.STARTS);
        if (starts == 0) {
            return 0; // of a release that doesn't count
        }
        Properties known = read(host.id());
        long before = number(known, STARTS);
        String run = Long.toString(facts.said(Fact.RUN));
        if (starts < before || (starts == before && !run.equals(known.getProperty(RUN)))) {
            return before;
        }
        boolean isNew = starts > before;
        known.setProperty(STARTS, Long.toString(starts));
        known.setProperty(RUN, run);
        for (Map.Entry<UUID, Holding> space : spaces.entrySet()) {
            Holding theirs = space.getValue();
            long reached = number(known, space.getKey().toString());
            if (theirs.state() == Holding.State.CLOSED && theirs.index() >= 0 && theirs.index() < reached) {
                return starts;
            }
            if (theirs.state() == Holding.State.LED && theirs.index() > reached) {
                known.setProperty(space.getKey().toString(), Long.toString(theirs.index()));
                isNew = true;
            }
        }
        if (isNew) {
            WholeFile.write(directory, host.id(), known);
        }
        return 0;
    }

    private Properties read(String host) throws IOException {
        Path file = directory.resolve(host);
        try {
            return WholeFile.read(file);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged; it may be removed", e);
        }
    }

    private static long number(Properties known, String name) {
        return Long.parseLong(known.getProperty(name, "0"));
    }
}
