package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;

/**
 * Reads shared objects and arrays (heap nodes) that are too large for a single reply, one segment at a time. Stateless.
 */
final class LargeNodeReader {
    private LargeNodeReader() {}

    /**
     * Reads the requested large nodes that an update lists without contents. A node that changes while it is being read
     * is omitted and will be requested again.
     */
    static List<HeapNews.Node> read(HeapPort port, HeapId heap, HeapNews news, List<HeapStep.Wanted> wanted) {
        List<HeapNews.Node> read = new ArrayList<>(0);
        for (HeapNews.Node node : news.nodes()) {
            if (node instanceof HeapNews.Told told && told.bytes() > HeapLimits.INLINE_BYTES) {
                for (HeapStep.Wanted request : wanted) {
                    if (request.node() == told.node()) {
                        add(port, heap, told, request.version(), read);
                    }
                }
            }
        }
        return read;
    }

    private static void add(HeapPort port, HeapId heap, HeapNews.Told told, long since, List<HeapNews.Node> to) {
        List<HeapPart> parts = new ArrayList<>();
        int next = 0;
        while (true) {
            HeapStretch segment;
            try {
                segment = port.read(new HeapReading(heap, told.node(), told.version(), since, next));
            } catch (HeapFailure e) {
                if (e.reason() == HeapFailure.Reason.CHANGED) {
                    return;
                }
                throw e;
            }
            parts.addAll(segment.parts());
            next = segment.next();
            if (next >= segment.length()) {
                to.add(
                        since == 0
                                ? new HeapNews.Whole(
                                        told.node(),
                                        told.version(),
                                        segment.kind(),
                                        segment.type(),
                                        segment.length(),
                                        parts)
                                : new HeapNews.Changed(told.node(), told.version(), since, segment.length(), parts));
                return;
            }
        }
    }
}
