package org.gridspace.code;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reference-counted blob, which is deleted when its last user has released it. Its creator is the first user.
 * Thread-safe.
 */
public final class CountedBlob {
    private final String name;
    private final long bytes;
    private final Runnable deletion;
    private final AtomicInteger users = new AtomicInteger(1);

    /**
     * Creates the record of a blob that has been stored.
     *
     * @param name the name under which tasks fetch the blob as an input
     * @param deletion deletes the blob without blocking
     */
    public CountedBlob(String name, long bytes, Runnable deletion) {
        this.bytes = bytes;
        this.name = name;
        this.deletion = deletion;
    }

    /** Returns the name under which tasks fetch the blob as an input. */
    public String name() {
        return name;
    }

    public long bytes() {
        return bytes;
    }

    /** Adds a user, unless the blob has been deleted already. */
    public boolean tryRetain() {
        return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Returns whether the blob has users. */
    public boolean isRetained() {
        return users.get() > 0;
    }

    /** Removes a user. */
    public void release() {
        if (users.decrementAndGet() == 0) {
            deletion.run();
        }
    }
}
