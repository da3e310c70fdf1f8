package org.gridspace.server.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.rmi.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.SpaceControl;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.FoundMember;

/**
 * Downloads a backup from a space's host, chunk by chunk. Confined to one thread.
 *
 * @param host the host's administration interface
 * @param timeoutMillis the maximum time to wait for each reply
 */
public record BackupDownloader(SpaceControl host, long timeoutMillis) {
    /**
     * Returns the reference to the administration interface of a space's host, or empty if the space does not advertise
     * one.
     */
    public static Optional<String> among(List<FoundMember> members, UUID space) {
        return members.stream()
                .filter(member -> member.info().id().equals(space))
                .findFirst()
                .map(member -> member.info().attributes().get(LeaderRegistration.CONTROL));
    }

    /**
     * Starts a backup and returns a stream of its bytes. Every chunk that is downloaded is also written to
     * {@code copy}.
     */
    public InputStream copyingTo(OutputStream copy) throws IOException {
        long number = callWithTimeout(host::beginBackup);
        return new InputStream() {
            private byte[] chunk = {};
            private int at;
            private long next;
            private boolean ended;

            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int from, int count) throws IOException {
                if (count == 0) {
                    return 0;
                }
                if (at == chunk.length && !ended) {
                    long wanted = next++;
                    chunk = callWithTimeout(() -> host.backup(number, wanted));
                    at = 0;
                    ended = chunk.length == 0;
                    copy.write(chunk);
                }
                if (ended) {
                    return -1;
                }
                int some = Math.min(count, chunk.length - at);
                System.arraycopy(chunk, at, bytes, from, some);
                at += some;
                return some;
            }
        };
    }

    private <T> T callWithTimeout(Callable<T> question) throws IOException {
        var task = new FutureTask<>(question);
        DaemonThreads.start("gridspace-backup-call", task);
        try {
            return task.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new RemoteException("the space's host did not respond within " + timeoutMillis
                    + " ms; the backup is incomplete. Try again with a longer --timeout");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RemoteException remote
                    && remote.getCause() instanceof IOException cause
                    && !(cause instanceof RemoteException)) {
                throw new RemoteException("the connection to the space's host has failed, so the backup is incomplete."
                        + " Start it again once the space is available");
            }
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RemoteException("interrupted while downloading the backup; the backup is incomplete");
        }
    }
}
