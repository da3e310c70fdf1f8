package org.gridspace.vocabulary.heap;

/**
 * The garbage collection status of a shared heap, sent to a process that references its objects (a holder). The status
 * says which collection is waiting for the process, and how urgently. After receiving the status, the process must
 * watch the heap in order not to miss the next collection. A collection is identified by the heap's epoch (version
 * number) at the start of the collection.
 *
 * @param asked the collection that is waiting for the holder to {@linkplain HeapGcAction.Has report its references}; 0
 *     for none
 * @param isThorough whether a {@link HeapStep} is waiting for free memory, so that the holder should release as much as
 *     it can at any cost
 * @param lastThorough the last completed thorough collection; 0 for none
 */
public record HeapRound(long asked, boolean isThorough, long lastThorough) {}
