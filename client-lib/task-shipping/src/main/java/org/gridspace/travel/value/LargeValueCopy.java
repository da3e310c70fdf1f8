package org.gridspace.travel.value;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.GraphSnapshot.Change;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.jspecify.annotations.Nullable;

/**
 * The deserialized copy of a large captured value. Successive tasks reuse the copy until one of them modifies it.
 * Confined to one thread.
 */
public final class LargeValueCopy {
    private static final int BUFFER_BYTES = 1 << 16;

    private final List<@Nullable Object> objects;
    private final GraphSnapshot snapshot;
    private final Path file;
    private final long bytes;
    private final GeneratorCopies generators = new GeneratorCopies();
    private boolean isReusable;
    private Change change = Change.NONE;

    LargeValueCopy(Path file, ClassLoader loader, GraphSnapshot.Scope scope, ReadHooks first)
            throws IOException, ClassNotFoundException {
        ReadHooks hooks = generators.after(first);
        this.file = file;
        bytes = Files.size(file);
        try (InputStream in = new BufferedInputStream(LargeValueFiles.open(file), BUFFER_BYTES)) {
            objects = ObjectGraph.readAll(in, bytes, loader, hooks);
        }
        snapshot = GraphSnapshot.of(objects.get(objects.size() - 1), scope);
        isReusable = snapshot.isComplete();
    }

    /** Returns the copy's random number generators. Reseeding one changes the copy, so that it is not reused. */
    GeneratorCopies generators() {
        return generators;
    }

    @Nullable
    Object part(int number) throws InvalidObjectException {
        if (number < 0 || number >= objects.size()) {
            throw new InvalidObjectException("the task refers to an object that its stored value does not contain");
        }
        Object part = objects.get(number);
        // A readObject method may have copied the part instead of keeping it, so that the snapshot lacks it.
        isReusable &= part == null || GraphSnapshot.isConstant(part) || snapshot.contains(part);
        return part;
    }

    /** Returns whether an object is a mutable part of this copy. */
    public boolean contains(Object object) {
        return snapshot.contains(object);
    }

    /** Compares the copy with its original state, which takes one pass over it. */
    Change compare() {
        change = snapshot.change();
        return change;
    }

    /** Returns the result of the last comparison. */
    public Change change() {
        return change;
    }

    boolean isReusable() {
        return isReusable && change == Change.NONE;
    }

    long bytes() {
        return bytes;
    }

    Path file() {
        return file;
    }
}
