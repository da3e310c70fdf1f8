package org.gridspace.grid.upload;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Tells the progress bars of a job how far its large uploads are. Thread-safe. */
public final class UploadMonitor {
    private final AtomicLong waitingFileBytes = new AtomicLong();

    private static final long LARGE_BYTES = 8 << 20;

    private final Set<Listener> listeners = ConcurrentHashMap.newKeySet();
    private volatile boolean hasSeenLarge;

    /** Is called on the uploading thread. */
    public interface Listener {
        /** @param totalBytes the approximate size, or -1 if it is unknown */
        void onUpload(String name, long sentBytes, long totalBytes);
    }

    /** Returns the modifiable set of listeners. */
    public Set<Listener> listeners() {
        return listeners;
    }

    /** Returns whether the job has data whose download delays the first results. */
    public boolean hasSeenLarge() {
        return hasSeenLarge;
    }

    /** Returns content that reports its progress while it is written. A remark in parentheses is not part of its name. */
    public JobInputStore.ContentWriter watch(String what, JobInputStore.ContentWriter content) {
        return to -> content.to(new FilterOutputStream(to) {
            private long sent;
            private @Nullable Long total;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                sent += length;
                if (sent >= LARGE_BYTES) {
                    hasSeenLarge = true;
                    for (Listener listener : listeners) {
                        total = total == null ? content.length() : total;
                        listener.onUpload(what.split("\\(", 2)[0].strip(), sent, total);
                    }
                }
            }
        });
    }

    /** Returns the counter for the size of the uploaded files that unfinished tasks hold. */
    public AtomicLong waitingFileBytes() {
        return waitingFileBytes;
    }
}
