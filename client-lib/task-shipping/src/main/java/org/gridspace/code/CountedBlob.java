package org.gridspace.code;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A reference-counted blob, which is deleted when its last user has released it. Its creator is the first user.
 * Thread-safe.
 */
public final class CountedBlob {
    private final String name;
    private final long bytes;
    private final List<CountedBlob> parts;
    private final Runnable deletion;
    private final AtomicInteger users = new AtomicInteger(1);

    /**
     * Creates the record of a blob that has been stored.
     *
     * @param name the name under which tasks fetch the blob as an input
     * @param deletion deletes the blob without blocking
     */
    public CountedBlob(String name, long bytes, Runnable deletion) {
        this(name, bytes, List.of(), deletion);
    }

    /** Creates a record without a name, which stands for other blobs. */
    CountedBlob(String name, long bytes, List<CountedBlob> parts, Runnable deletion) {
        this.parts = parts;
        this.bytes = bytes;
        this.name = name;
        this.deletion = deletion;
    }

    /** Returns the name under which tasks fetch the blob as an input. */
    public String name() {
        return name;
    }

    /** Returns this blob, or those for which it stands. */
    public Stream<CountedBlob> stored() {
        return name.isEmpty() ? parts.stream().flatMap(CountedBlob::stored) : Stream.of(this);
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
