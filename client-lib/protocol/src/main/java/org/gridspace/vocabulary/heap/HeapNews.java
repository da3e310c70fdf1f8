package org.gridspace.vocabulary.heap;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link HeapStep}: the changes that other sessions have made, and the outcome of any wait. It reflects
 * the heap at the end of the step, after all waiting.
 *
 * @param token the fencing token of the acquired monitor; 0 if none was requested or the wait timed out
 * @param signalled whether a signal ended the wait
 * @param epoch the number of the heap's latest change
 * @param all whether too many nodes changed to list them, so that the process must treat all its copies as stale
 * @param nodes the nodes that other sessions changed since the step's {@code epoch}, and the requested nodes; small
 *     changes include their contents
 * @param recalls the monitors held by this session that others are waiting for
 * @param round the garbage collection status; null unless a collection is waiting for this process, has missed this
 *     process, or was requested by this process
 */
public record HeapNews(
        long token,
        boolean signalled,
        long epoch,
        boolean all,
        List<Node> nodes,
        List<HeapStep.Monitor> recalls,
        @Nullable HeapRound round) {

    /** Creates a result without a garbage collection status. */
    public HeapNews(
            long token, boolean signalled, long epoch, boolean all, List<Node> nodes, List<HeapStep.Monitor> recalls) {
        this(token, signalled, epoch, all, nodes, recalls, null);
    }

    /** Copies the lists. */
    public HeapNews {
        nodes = List.copyOf(nodes);
        recalls = List.copyOf(recalls);
    }

    /** A node that has changed or was requested. */
    public sealed interface Node {
        /** Returns the node ID. */
        long node();

        /** Returns the epoch of the node's latest change. */
        long version();
    }

    /**
     * Reports that a node has changed, without its contents, so that any local copy is stale. A process requests the
     * contents when it needs them, using {@link HeapReading} if they exceed {@link HeapLimits#INLINE_BYTES}.
     *
     * @param node the node ID
     * @param version the epoch of its latest change
     * @param bytes its approximate size
     */
    public record Told(long node, long version, long bytes) implements Node {}

    /**
     * The complete contents of a node.
     *
     * @param node the node ID
     * @param version the epoch of its latest change
     * @param kind the kind of node
     * @param type its Java type
     * @param length the number of slots, or of bytes for a block
     * @param parts the contents; anything that no part specifies is empty or zero
     */
    public record Whole(long node, long version, HeapKind kind, String type, int length, List<HeapPart> parts)
            implements Node {
        /** Copies the list. */
        public Whole {
            parts = List.copyOf(parts);
        }
    }

    /**
     * The parts of a node that changed since a given version, possibly with some unchanged parts.
     *
     * @param node the node ID
     * @param version the epoch of its latest change
     * @param since the oldest version of a local copy to which these parts can be applied
     * @param length the number of slots, or of bytes for a block
     * @param parts the current contents of the changed parts
     */
    public record Changed(long node, long version, long since, int length, List<HeapPart> parts) implements Node {
        /** Copies the list. */
        public Changed {
            parts = List.copyOf(parts);
        }
    }

    /** Reports that a node never existed or has been removed. Its {@code version} is 0. */
    public record Gone(long node) implements Node {
        @Override
        public long version() {
            return 0;
        }
    }
}
