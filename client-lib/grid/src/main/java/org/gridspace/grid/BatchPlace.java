package org.gridspace.grid;

/**
 * The elements that a batch of a mapping holds. Immutable.
 *
 * @param index the position of the first element in the source
 * @param isLastAttempt whether an element that throws is not tried again
 * @param drawsNumbers whether an element may depend on the random numbers that those before it have drawn
 */
record BatchPlace(long index, int count, boolean isLastAttempt, boolean drawsNumbers) {}
