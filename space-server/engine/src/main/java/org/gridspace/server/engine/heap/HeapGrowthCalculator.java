package org.gridspace.server.engine.heap;

import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;
import org.jspecify.annotations.Nullable;

/**
 * Calculates how many bytes a list of changes would add to a heap of shared objects. The result is negative if the
 * changes free memory. Arrays that become unreferenced are still counted. This calculation is slower than the estimate
 * of {@link HeapNode#growth}, so it is used only when the heap may be full.
 */
final class HeapGrowthCalculator {
    private long sum;

    private HeapGrowthCalculator() {}

    static long of(HeapNodeTable nodes, List<HeapChange> changes) {
        var growth = new HeapGrowthCalculator();
        for (HeapChange change : changes) {
            HeapNode node = nodes.get(change.node());
            HeapKind kind = node == null ? HeapKind.OBJECT : node.kind();
            if (change instanceof HeapChange.Made made) {
                kind = made.kind();
                growth.sum += HeapLimits.NODE_BYTES + made.type().length();
            }
            if (kind == HeapKind.BLOCK) {
                growth.addBytes(node, change.parts());
            } else {
                growth.addSlots(node, kind, change.parts());
            }
        }
        return growth.sum;
    }

    private void addBytes(@Nullable HeapNode node, List<HeapPart> parts) {
        var ends = new Int2IntOpenHashMap();
        for (HeapPart part : parts) {
            long end = (long) part.at() + part.bytes().length;
            for (long start = part.at();
                    start < end;
                    start = (start / HeapNodeByteChunk.BYTES + 1) * HeapNodeByteChunk.BYTES) {
                int chunk = (int) (start / HeapNodeByteChunk.BYTES);
                long endInChunk = Math.min(end - (long) chunk * HeapNodeByteChunk.BYTES, HeapNodeByteChunk.BYTES);
                ends.mergeInt(chunk, (int) endInChunk, Math::max);
            }
        }
        ends.int2IntEntrySet()
                .fastForEach(chunk ->
                        addFrame(node, chunk.getIntKey(), HeapNodeByteChunk.structuralSize(chunk.getIntValue())));
    }

    private void addSlots(@Nullable HeapNode node, HeapKind kind, List<HeapPart> parts) {
        var last = new Int2ObjectOpenHashMap<HeapPart>();
        var ends = new Int2IntOpenHashMap();
        for (HeapPart part : parts) {
            last.put(part.at(), part);
            ends.mergeInt(HeapNode.lastChunk(kind, part), part.at() % HeapNodeSlotChunk.SLOTS + 1, Math::max);
        }
        for (HeapPart part : last.values()) {
            sum += part.bytes().length + (part.bound() ? HeapNode.BOUND_BYTES : 0);
            sum -= node == null ? 0 : node.weightOf(part.at());
        }
        ends.int2IntEntrySet()
                .fastForEach(chunk ->
                        addFrame(node, chunk.getIntKey(), HeapNodeSlotChunk.structuralSize(chunk.getIntValue())));
    }

    private void addFrame(@Nullable HeapNode node, int chunk, long frame) {
        sum += Math.max(0, frame - (node == null ? 0 : node.structuralSize(chunk)));
    }
}
