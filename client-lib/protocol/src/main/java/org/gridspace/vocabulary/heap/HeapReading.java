package org.gridspace.vocabulary.heap;

/**
 * A request for one segment of a shared object or array (a node) that is too large for {@link HeapNews}. Equal requests
 * have equal results, so a worker sends one request for all its tasks. The request is rejected if the node has changed
 * in the meantime.
 *
 * @param heap the heap ID
 * @param node the node ID
 * @param version the expected version, from {@link HeapNews.Told}
 * @param since returns only the parts that changed after this epoch; 0 for all parts
 * @param from the first slot index or byte offset
 */
public record HeapReading(HeapId heap, long node, long version, long since, int from) {}
