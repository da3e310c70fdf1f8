package org.gridspace.disk;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive lock on a file, effective across all threads, processes and containers of a machine. The lock is held
 * until it is closed or its process exits. Thread-safe.
 *
 * <p>It is based on the operating system's file lock (fcntl(2)), which belongs to the process and is released as soon
 * as the process closes <em>any</em> descriptor of the file. Therefore this class tracks the files that the process has
 * locked and never opens them a second time.
 *
 * <p>A user's program may still read the file, so a lock in such a process must be {@linkplain #tryAcquireRenewed renewed}.
 * Its file names a {@link LockOwner} until it is released, and a thread keeps locking the last byte of the range again. A
 * process that finds such a file unlocked looks for the owner among the running processes. If the owner is hidden, as in
 * another container, the process holds the lock and waits. An owner that cannot renew its lock answers by changing the file.
 */
public final class ExclusiveFileLock implements AutoCloseable {
    private static final long RENEWAL_MILLIS = 100;
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Java must release a range to lock it again. The bytes before this one stay locked meanwhile. */
    private static final long RENEWED_BYTE = Long.MAX_VALUE - 1;

    /** File system keys of the files that this process has locked. Guarded by the class. */
    private static final Set<Object> LOCKED_FILES = new HashSet<>();
    /**
     * Files that a copy of this class in another class loader has locked. They stay open because closing one would
     * release that lock.
     */
    private static final List<OpenLockFile> LEFT_OPEN = new ArrayList<>();

    /** The text of the last file whose owner did not answer, so that a test and an acquisition wait only once. */
    private static String unanswered = ""; // guarded by the class

    private final OpenLockFile open;
    private final Object key;
    private final @Nullable LockOwner owner;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();

    // Guarded by this. Renewal never needs the class's monitor, which is held while waiting for an answer.
    private @Nullable FileLock lastByte;
    private char answer = 'a';
    private boolean closed;

    private ExclusiveFileLock(OpenLockFile open, Object key, FileLock lastByte, @Nullable LockOwner owner) {
        this.open = open;
        this.key = key;
        this.lastByte = lastByte;
        this.owner = owner;
    }

    /**
     * Tries to lock a file, creating it if necessary, and writes the ID of this process into it. No other code of the
     * process may open the file.
     *
     * @return the lock, or empty if the file is already locked
     * @throws IOException if the file cannot be opened or its file system does not support locks
     */
    public static Optional<ExclusiveFileLock> tryAcquire(Path file) throws IOException {
        return tryAcquire(file, null);
    }

    /** Like {@link #tryAcquire}, but the lock also holds if other code of this process reads or copies the file. */
    public static Optional<ExclusiveFileLock> tryAcquireRenewed(Path file) throws IOException {
        Optional<ExclusiveFileLock> lock = tryAcquire(file, LockOwner.thisProcess());
        lock.ifPresent(held -> DaemonThreads.start("gridspace-file-lock", held::renewUntilClosed));
        return lock;
    }

    private static synchronized Optional<ExclusiveFileLock> tryAcquire(Path file, @Nullable LockOwner owner)
            throws IOException {
        if (isLockedByThisProcess(file)) {
            return Optional.empty();
        }
        OpenLockFile open = OpenLockFile.open(file, true);
        try {
            FileChannel channel = open.channel();
            FileLock lastByte =
                    channel.tryLock(0, RENEWED_BYTE, false) == null ? null : channel.tryLock(RENEWED_BYTE, 1, false);
            if (lastByte == null || hasOwner(file, open)) {
                open.close();
                return Optional.empty();
            }
            String text = owner == null ? Long.toString(ProcessHandle.current().pid()) : owner.text();
            open.truncate(0);
            open.write(0, text);
            var claim = new ExclusiveFileLock(open, key(file), lastByte, owner);
            LOCKED_FILES.add(claim.key);
            return Optional.of(claim);
        } catch (OverlappingFileLockException e) {
            LEFT_OPEN.add(open);
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            open.close();
            throw e;
        }
    }

    /** Returns whether any process, including this one, has locked the file. */
    public static synchronized boolean isLocked(Path file) throws IOException {
        if (!Files.exists(file)) {
            return false;
        } else if (isLockedByThisProcess(file)) {
            return true;
        }
        OpenLockFile open = OpenLockFile.open(file, false);
        try {
            boolean isLocked = open.channel().tryLock(0, Long.MAX_VALUE, true) == null || hasOwner(file, open);
            open.close();
            return isLocked;
        } catch (OverlappingFileLockException e) {
            LEFT_OPEN.add(open);
            return true;
        } catch (IOException | RuntimeException e) {
            open.close();
            throw e;
        }
    }

    /**
     * Describes the owner of the lock as a suffix for a message: {@code " (pid 123)"}, or an empty string if unknown.
     */
    public static synchronized String describeOwner(Path file) throws IOException {
        if (isLockedByThisProcess(file)) {
            return " (pid " + ProcessHandle.current().pid() + ")";
        }
        try (OpenLockFile open = OpenLockFile.open(file, false)) {
            return open.read()
                    .lines()
                    .findFirst()
                    .map(pid -> " (pid " + pid.stripTrailing() + ")")
                    .orElse("");
        }
    }

    /** Returns whether a file that the caller has just locked belongs to a process that has yet to renew its lock. */
    private static boolean hasOwner(Path file, OpenLockFile open) throws IOException {
        String text = open.read();
        LockOwner named = LockOwner.parse(text).orElse(null);
        if (named == null) {
            return false;
        }
        return switch (named.stateFor(file)) {
            case PRESENT -> true;
            case GONE -> false;
            case HIDDEN -> !text.equals(unanswered) && awaitAnswer(open, text);
        };
    }

    private static boolean awaitAnswer(OpenLockFile open, String before) throws IOException {
        boolean isInterrupted = false;
        try {
            for (long waited = 0; waited < ANSWER_NANOS; ) {
                isInterrupted |= Thread.interrupted();
                long start = System.nanoTime();
                LockSupport.parkNanos(POLL_NANOS);
                waited += Math.min(POLL_NANOS, System.nanoTime() - start); // a longer pause may stop the owner too
                String now = open.read();
                if (!now.equals(before)) {
                    return LockOwner.parse(now).isPresent();
                }
            }
            unanswered = before;
            return false;
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized void renewUntilClosed() {
        while (!closed && owner != null) {
            try {
                if (!isNamed(owner)) {
                    lost.complete(null);
                    return;
                }
                renew(owner);
            } catch (IOException e) {
                System.getLogger(ExclusiveFileLock.class.getName()).log(Level.DEBUG, "Cannot renew a file lock", e);
            }
            try {
                wait(RENEWAL_MILLIS);
            } catch (InterruptedException e) {
                continue; // a program may interrupt all threads, but only closing ends the lock
            }
        }
    }

    private boolean isNamed(LockOwner self) throws IOException {
        return open.read().startsWith(self.text());
    }

    private void renew(LockOwner self) throws IOException {
        if (lastByte != null) {
            lastByte.release();
        }
        lastByte = open.channel().tryLock(RENEWED_BYTE, 1, false);
        if (lastByte == null) {
            answer = answer == 'z' ? 'a' : (char) (answer + 1);
            open.write(self.text().length(), String.valueOf(answer));
        }
    }

    /**
     * Calls the listener if another process takes over a renewed lock. That can happen only if this process reads the file
     * and is then suspended before the next renewal. The listener must not
     * block.
     */
    public void onLoss(Runnable listener) {
        var unused = lost.thenRun(listener);
    }

    /** Returns whether this process has noticed that another one has taken over the lock. */
    public boolean isLost() {
        return lost.isDone();
    }

    private static boolean isLockedByThisProcess(Path file) throws IOException {
        return Files.exists(file) && LOCKED_FILES.contains(key(file));
    }

    /** Returns a key that is the same for all paths of a file, if the file system has file keys (inodes). */
    private static Object key(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key != null ? key : file.toRealPath();
    }

    /** Releases the lock. */
    @Override
    public void close() throws IOException {
        synchronized (ExclusiveFileLock.class) {
            release();
        }
    }

    private synchronized void release() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        notifyAll();
        LOCKED_FILES.remove(key);
        try (open) {
            if (owner != null && isNamed(owner)) {
                open.truncate(owner.pidLength());
            }
        }
    }
}
