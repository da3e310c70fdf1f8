package org.gridspace.vocabulary.heap;

/**
 * What a holder is told of the collection of garbage. Who is told anything has to wait for news from then on, or he is missed by the next one. Each collection is called by the change with which it begins.
 *
 * @param asked the collection that waits to hear what he {@linkplain HeapCustody.Has has}; 0 for none
 * @param isThorough whether somebody waits for room, so that it's worth any trouble to have less
 * @param lastThorough the last thorough one that is over; 0 for none
 */
public record HeapRound(long asked, boolean isThorough, long lastThorough) {}
