package org.gridspace.server.engine.command;

import java.util.List;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;

/** Estimates how many bytes a list of changes adds to a heap of shared objects. */
public final class HeapChangeSizeEstimator {
    private HeapChangeSizeEstimator() {}

    /** Returns an upper bound on the number of bytes that the changes add. */
    public static long of(List<HeapChange> changes) {
        long sum = 0;
        for (int i = 0; i < changes.size(); i++) {
            HeapChange change = changes.get(i);
            sum += HeapLimits.NODE_BYTES;
            for (HeapPart part : change.parts()) {
                sum += HeapLimits.SLOT_BYTES + part.bytes().length;
            }
        }
        return sum;
    }
}
