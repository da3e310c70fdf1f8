package org.gridspace.grid.map;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.gridspace.graph.GraphSizeEstimator;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.GridFile;
import org.gridspace.task.SharedObject;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how many bytes each input element of a {@code map} call adds to a batch. Numbers, strings and primitive
 * arrays are measured directly. Other elements are estimated by serializing a sample. Objects that the previous sample
 * also referred to are not counted. Confined to one thread.
 */
final class ElementSizeEstimator {
    private static final int FIRST_SAMPLES = 4;
    private static final int SAMPLE_PERIOD = 64;

    private Set<Object> previous = Set.of();
    private long sampledBytes;
    private long seen;

    long bytesOf(@Nullable Object element) {
        if (element instanceof GridFile file) {
            return bytesOfFile(file);
        }
        long known = GraphSizeEstimator.knownBytes(element);
        if (known >= 0) {
            return known;
        }
        if (seen < FIRST_SAMPLES || seen % SAMPLE_PERIOD == 0) {
            sampledBytes = new Sample().measure(element);
        }
        seen++;
        return sampledBytes;
    }

    /** A large file is not in memory, but it fills its batch. */
    private static long bytesOfFile(GridFile file) {
        return file.name().length() + Math.min(file.size(), MapBatchSizer.TARGET_BYTES);
    }

    private final class Sample extends OutputStream implements WriteHooks {
        private final Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>());
        private long bytes;

        @SuppressWarnings("checkstyle:IllegalCatch") // serialization runs the program's code
        long measure(@Nullable Object element) {
            try {
                ObjectGraph.write(element, this, this);
            } catch (IOException | RuntimeException e) {
                bytes = Math.max(bytes, sampledBytes); // submitting the batch reports an element that cannot be sent
            }
            previous = objects;
            return bytes;
        }

        @Override
        public @Nullable Object replace(Object object) throws IOException {
            if (bytes > MapBatchSizer.TARGET_BYTES) {
                throw new IOException("the element fills a batch");
            }
            objects.add(object);
            if (previous.contains(object) || object instanceof SharedObject) {
                return null;
            }
            long known = object instanceof GridFile file ? bytesOfFile(file) : GraphSizeEstimator.knownBytes(object);
            bytes += Math.max(0, known);
            return known < 0 ? object : null;
        }

        @Override
        public void write(int b) {
            bytes++;
        }

        @Override
        public void write(byte[] from, int offset, int length) {
            bytes += length;
        }
    }
}
