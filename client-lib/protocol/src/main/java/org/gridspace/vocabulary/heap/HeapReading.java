package org.gridspace.vocabulary.heap;

/**
 * Reads a stretch of a node too large for {@link HeapNews}. Everybody who asks the same gets the same, so a worker asks once for all of its tasks. Refused if
 * the node has changed meanwhile.
 *
 * @param heap which heap
 * @param node which node
 * @param version as of which change, by {@link HeapNews.Told}
 * @param since only what is different since that change; 0 for all
 * @param from from which slot, or byte, on
 */
public record HeapReading(HeapId heap, long node, long version, long since, int from) {}
