package org.gridspace.local.inprocess;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.graph.Arrival;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.travel.ResultHead;
import org.jspecify.annotations.Nullable;

/**
 * Stands in an entry for a result that is too large for one, and becomes that result when its master reads it. The bytes wait in this process meanwhile, until
 * the grid's end at most. Immutable.
 */
final class LargeResult implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** Process-wide, as whoever reads an object tells it nothing. */
    private static final Map<Long, Waiting> WAITING = new ConcurrentHashMap<>();

    private final long number;

    private record Waiting(ByteArrayInputStream bytes, ClassLoader program, TaskThreads grid) {}

    private LargeResult(long number) {
        this.number = number;
    }

    /** For what {@link ObjectsOfTask#write} has made. */
    static LargeResult of(byte[] result, ClassLoader program, TaskThreads grid) {
        long number = NUMBERS.incrementAndGet();
        var graph = new ByteArrayInputStream(result, ResultHead.BYTES, result.length - ResultHead.BYTES);
        WAITING.put(number, new Waiting(graph, program, grid));
        return new LargeResult(number);
    }

    /** Nobody will read what that grid's tasks have returned. */
    static void forget(TaskThreads grid) {
        WAITING.values().removeIf(waiting -> waiting.grid == grid);
    }

    private @Nullable Object readResolve() throws ObjectStreamException {
        Waiting waiting = WAITING.remove(number);
        if (waiting == null) {
            throw new InvalidObjectException("its grid is closed");
        }
        try {
            return ObjectGraph.read(waiting.bytes, waiting.program, Arrival.TRUSTING);
        } catch (IOException | ClassNotFoundException e) {
            throw new InvalidObjectException(e.toString());
        }
    }
}
