package org.gridspace.worker.runner;

import java.util.List;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;

/** Estimates the size in bytes of updates to shared objects. */
final class HeapSizeEstimator {
    private static final int NODE_BYTES = 32;

    private HeapSizeEstimator() {}

    static long of(List<HeapPart> parts) {
        long sum = 0;
        for (HeapPart part : parts) {
            sum += HeapLimits.SLOT_BYTES + part.bytes().length;
        }
        return sum;
    }

    static long of(HeapNews news) {
        long sum = 0;
        for (HeapNews.Node node : news.nodes()) {
            sum += NODE_BYTES;
            if (node instanceof HeapNews.Whole whole) {
                sum += of(whole.parts());
            } else if (node instanceof HeapNews.Changed changed) {
                sum += of(changed.parts());
            }
        }
        return sum;
    }
}
