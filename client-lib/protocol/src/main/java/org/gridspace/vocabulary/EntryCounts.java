package org.gridspace.vocabulary;

/**
 * The numbers of matching entries in each state.
 *
 * @param held the entries that a transaction or a claim has taken, without uncommitted writes
 */
public record EntryCounts(long ready, long held, long delayed, long dead) {}
