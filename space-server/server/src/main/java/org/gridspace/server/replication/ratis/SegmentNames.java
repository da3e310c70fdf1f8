package org.gridspace.server.replication.ratis;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.gridspace.server.replication.disk.FolderForce;
import org.jspecify.annotations.Nullable;

/**
 * Forces the log's directory before the first entries of a new segment count. Ratis forces what it writes into a segment, but not the names that it
 * gives to segments: after a loss of power, a file system may have the entries and no file that they are in. That a segment is new is seen by the stream that Ratis writes it
 * to, which isn't to be had from outside, and is looked up by name. Confined to the log's thread.
 */
public final class SegmentNames implements StateMachine.DataApi {
    private static final Logger LOG = System.getLogger(SegmentNames.class.getName());

    private final ForceBacklog.Opened log;
    private final StateMachine.DataApi next;
    private @Nullable Supplier<@Nullable Object> segment;
    private @Nullable Path directory;
    private @Nullable Object forced;

    /** @param next what else there is to do whenever entries are forced */
    public SegmentNames(ForceBacklog.Opened log, StateMachine.DataApi next) {
        this.log = log;
        this.next = next;
    }

    /** Ratis waits for the result before the entries up to this one count. */
    @Override
    public CompletableFuture<Void> flush(long logIndex) {
        try {
            if (segment == null) {
                find();
            }
            Object current = segment == null ? null : segment.get();
            if (current != forced && directory != null) {
                FolderForce.force(directory);
                forced = current;
            }
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        return next.flush(logIndex);
    }

    private void find() throws IOException {
        RaftServer.Division division = log.division();
        Path current = division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        directory = current;
        Path group = current.resolve("..").normalize();
        FolderForce.force(group); // Ratis has made all of it
        FolderForce.force(group.resolve("..").normalize());
        try {
            segment = HiddenField.reader(HiddenField.of(division.getRaftLog(), "fileLogWorker"), "out");
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "when a segment of the log is new isn't known with this version of Ratis: its directory is always forced",
                    e);
            segment = Object::new;
        }
    }
}
