package org.gridspace.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.code.digest.Digest;
import org.gridspace.disk.OwnFolders;
import org.jspecify.annotations.Nullable;

/**
 * One cache, as this process sees it: the results of earlier runs, and the log of this one. It hands out each result only
 * once, and none that this process has stored, because equal tasks may draw different random numbers. Thread-safe.
 */
public final class ResultStore {
    private static final int MAX_CANDIDATES = 4;

    @GuardedBy("itself")
    private static final Map<CacheFolder, ResultStore> OPEN = new HashMap<>();

    private final KeyHistory history;
    private final RunWriter writer;
    private final CheckpointStore checkpoints;

    @GuardedBy("this")
    private final ResultIndex index;

    private final Set<Path> usedRuns = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private @Nullable Path openRun;

    @GuardedBy("this")
    private @Nullable RandomAccessFile openLog;

    private ResultStore(CacheFolder folder) throws IOException {
        KeptFolders.requirePrivate(KeptFolders.createPrivate(folder.path()).resolveSibling(""));
        if (Files.isSymbolicLink(folder.history())) {
            throw new OwnFolders.UnsafeFolderException(folder.history() + " is a link; move it away");
        }
        writer = new RunWriter(folder, usedRuns::contains);
        history = new KeyHistory(folder);
        List<Path> runs = folder.runs();
        index = new ResultIndex(runs, Runtime.getRuntime().maxMemory() / 8);
        checkpoints = new CheckpointStore(runs, writer);
    }

    /** Returns the store of a cache, and reads its index when this process first asks for it. */
    public static ResultStore of(CacheFolder folder) throws IOException {
        synchronized (OPEN) {
            ResultStore store = OPEN.get(folder);
            if (store == null) {
                store = new ResultStore(folder);
                OPEN.put(folder, store);
            }
            return store;
        }
    }

    public KeyHistory history() {
        return history;
    }

    public CheckpointStore checkpoints() {
        return checkpoints;
    }

    public RunWriter writer() {
        return writer;
    }

    /** Returns whether earlier runs have stored nothing. */
    @SuppressWarnings("GuardedBy") // constant once the index is built
    public boolean isEmpty() {
        return index.isEmpty();
    }

    /** Returns whether the index has had room for all results of earlier runs. */
    @SuppressWarnings("GuardedBy") // constant once the index is built
    public boolean isComplete() {
        return index.isComplete();
    }

    /** Takes the next unused element with a key, or returns null if there is none. */
    public synchronized StoredResult.@Nullable Element take(Digest key) {
        return index.take(key);
    }

    /** Returns a few unused results with a key, of which the caller may {@link #claim} one. */
    public synchronized List<StoredResult> peek(Digest key) {
        return index.peek(key, MAX_CANDIDATES);
    }

    /** Takes a whole result. Returns false if it has been taken before. */
    public synchronized boolean claim(StoredResult result) {
        boolean wasUsed = result.isUsed;
        result.isUsed = true;
        return !wasUsed;
    }

    /** Reads a result, and fails if it is damaged or gone. */
    public synchronized ResultLog.Content read(StoredResult result) throws IOException {
        RandomAccessFile log = openLog;
        if (log == null || !result.run.equals(openRun)) {
            closeLog();
            log = new RandomAccessFile(result.run.resolve(ResultLog.FILE).toFile(), "r");
            openLog = log;
            openRun = result.run;
            if (usedRuns.add(result.run)) {
                result.run.toFile().setLastModified(System.currentTimeMillis());
            }
        }
        return ResultLog.read(log, result);
    }

    private synchronized void closeLog() throws IOException {
        RandomAccessFile log = openLog;
        openLog = null;
        if (log != null) {
            log.close();
        }
    }

    /** Closes the open files. Other jobs may go on using the store. */
    public void release() throws IOException {
        closeLog();
        writer.release();
    }
}
