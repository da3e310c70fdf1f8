package org.gridspace.vocabulary;

/**
 * An entry to be written.
 *
 * @param typeId its type
 * @param fields its packed fields
 * @param leaseMillis how long it stays; {@link Long#MAX_VALUE} for ever; in a client's request also 0, for as long as the space likes
 */
public record NewEntry(int typeId, byte[] fields, long leaseMillis) {}
