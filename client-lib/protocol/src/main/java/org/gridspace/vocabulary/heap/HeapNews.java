package org.gridspace.vocabulary.heap;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What comes of a step, as of its end: after all waiting.
 *
 * @param token under which the session has the monitor that it wanted; 0 if it wanted none, or the time was up
 * @param signalled whether a signal ended the wait for one
 * @param epoch the heap's last change
 * @param all whether so much has changed since that nothing is told one by one: whatever the process has may have changed
 * @param nodes what other sessions have changed since the step's {@code epoch}, and what was wanted. Contents come along for small changes
 * @param recalls monitors of the session that others wait for
 * @param round for a holder who is wanted by a collection, was missed by one, or has asked for one; else null
 */
public record HeapNews(
        long token,
        boolean signalled,
        long epoch,
        boolean all,
        List<Node> nodes,
        List<HeapStep.Monitor> recalls,
        @Nullable HeapRound round) {

    /** Without a word about collections. */
    public HeapNews(
            long token, boolean signalled, long epoch, boolean all, List<Node> nodes, List<HeapStep.Monitor> recalls) {
        this(token, signalled, epoch, all, nodes, recalls, null);
    }

    /** Copies the lists. */
    public HeapNews {
        nodes = List.copyOf(nodes);
        recalls = List.copyOf(recalls);
    }

    /** A node that has changed, or was wanted. */
    public sealed interface Node {
        /** Its number. */
        long node();

        /** Its last change. */
        long version();
    }

    /**
     * Its contents aren't here: what a process has of it is old. Whoever wants them asks for them; those of more than {@link HeapLimits#INLINE_BYTES} by {@link
     * HeapReading}.
     *
     * @param node its number
     * @param version its last change
     * @param bytes how large it is, about
     */
    public record Told(long node, long version, long bytes) implements Node {}

    /**
     * All of it.
     *
     * @param node its number
     * @param version its last change
     * @param kind what it is
     * @param type what it is called
     * @param length how many slots, or bytes, it has
     * @param parts what is in it; what no part speaks of is empty, or zeros
     */
    public record Whole(long node, long version, HeapKind kind, String type, int length, List<HeapPart> parts)
            implements Node {
        /** Copies the list. */
        public Whole {
            parts = List.copyOf(parts);
        }
    }

    /**
     * Whatever is different since a version, and maybe more.
     *
     * @param node its number
     * @param version its last change
     * @param since for whoever has it as of this change or a later one
     * @param length how many slots, or bytes, it has
     * @param parts what is in them now
     */
    public record Changed(long node, long version, long since, int length, List<HeapPart> parts) implements Node {
        /** Copies the list. */
        public Changed {
            parts = List.copyOf(parts);
        }
    }

    /** It isn't there, and what was wanted never was or has gone; {@code version} is 0. */
    public record Gone(long node) implements Node {
        @Override
        public long version() {
            return 0;
        }
    }
}
