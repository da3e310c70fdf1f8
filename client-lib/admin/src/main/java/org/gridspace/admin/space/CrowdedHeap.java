package org.gridspace.admin.space;

import java.util.Optional;
import org.gridspace.common.QuantityFormat;
import org.gridspace.insight.Answer;

/** The heap of a space that refuses writes, or soon will. Immutable. */
public record CrowdedHeap(long usedBytes, long limitBytes) {
    /** The usage that counts as full. It is below 1 because a host measures its heap in steps of about 2%. */
    private static final double FULL_RATIO = 0.97;

    /** Returns the shortage of a space. A space that has never had an entry has none, because its host has not measured. */
    public static Optional<CrowdedHeap> shortageOf(Answer.Figures figures) {
        return figures.lastEntry() == 0
                        || figures.heapMost() == 0
                        || figures.heapUsed() < figures.heapMost() * Answer.Figures.ALMOST_FULL_RATIO
                ? Optional.empty()
                : Optional.of(new CrowdedHeap(figures.heapUsed(), figures.heapMost()));
    }

    public boolean isFull() {
        return usedBytes >= limitBytes * FULL_RATIO;
    }

    /** Returns the words that follow the name of the space in a sentence. */
    @Override
    public String toString() {
        return (isFull() ? "is full" : "is almost full") + ": its host uses " + QuantityFormat.bytes(usedBytes)
                + " of heap, and " + (isFull() ? "" : "at " + QuantityFormat.bytes(limitBytes) + " ")
                + "writes are refused";
    }
}
