package org.gridspace.server.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.log.CommandLog;

/**
 * The backups that are being read from a host, piece by piece. Each is written by a thread of its own, which is ahead of the reader by a few pieces and gives
 * up when nobody has come for {@value #PATIENCE_SECONDS} s: as long as an image is there, whatever changes in the space is there twice. Thread-safe.
 */
public final class Backups {
    private static final Logger LOG = System.getLogger(Backups.class.getName());
    private static final int MOST = 2;
    private static final int PATIENCE_SECONDS = 60;
    private static final int PIECE = 1 << 19;
    private static final int AHEAD = 4;

    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Pieces> open = new ConcurrentHashMap<>();

    /**
     * Begins to write one.
     *
     * @return its number, which nobody can guess
     * @throws IOException if others are being read
     */
    public synchronized long begin(BackupInfo info, CommandLog.Image image) throws IOException {
        if (open.size() >= MOST) {
            throw new IOException(MOST + " backups of the space are being made already: try again later");
        }
        long number = random.nextLong();
        var pieces = new Pieces();
        open.put(number, pieces);
        var thread = new Thread(
                () -> {
                    try {
                        BackupWriter.write(info, image, pieces);
                        pieces.end();
                    } catch (IOException e) {
                        LOG.log(Level.WARNING, "a backup of " + info.space() + " ends early: " + e.getMessage());
                    } finally {
                        open.remove(number);
                    }
                },
                "gridspace-backup");
        thread.setDaemon(true);
        thread.start();
        return number;
    }

    /**
     * The next piece of one; the last one is empty.
     *
     * @param piece its place in the backup, from 0 on; the one before may be asked for again
     * @throws IOException if there's no such backup any more
     */
    public byte[] piece(long number, long piece) throws IOException {
        Pieces pieces = open.get(number);
        if (pieces == null) {
            throw new IOException("the backup isn't being made any more: begin anew");
        }
        return pieces.get(piece);
    }

    /** Written by one thread and read by others. */
    private static final class Pieces extends OutputStream {
        private final BlockingQueue<byte[]> ready = new ArrayBlockingQueue<>(AHEAD);
        private final byte[] piece = new byte[PIECE];
        private int length;
        private byte[] last = {}; // guarded by this, as what follows
        private long next;
        private boolean read;

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int count) throws IOException {
            for (int done = 0; done < count; ) {
                int some = Math.min(count - done, PIECE - length);
                System.arraycopy(bytes, from + done, piece, length, some);
                length += some;
                done += some;
                if (length == PIECE) {
                    hand(piece.clone());
                }
            }
        }

        private void hand(byte[] next) throws IOException {
            try {
                if (!ready.offer(next, PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException("nobody reads it");
                }
                length = 0;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }

        /** Returns when all has been read. */
        void end() throws IOException {
            if (length > 0) {
                hand(Arrays.copyOf(piece, length));
            }
            hand(new byte[0]);
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
            synchronized (this) {
                while (!read && System.nanoTime() - deadline < 0) {
                    try {
                        wait(TimeUnit.SECONDS.toMillis(1));
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        return;
                    }
                }
            }
        }

        synchronized byte[] get(long wanted) throws IOException {
            if (wanted == next - 1) {
                return last;
            }
            if (wanted != next) {
                throw new IOException("piece " + wanted + " isn't the next one, which is " + next);
            }
            try {
                byte[] found = ready.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
                if (found == null) {
                    throw new IOException("the image isn't written on");
                }
                last = found;
                next++;
                read = found.length == 0;
                notifyAll();
                return found;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
    }
}
