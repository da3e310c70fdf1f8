package org.gridspace.verify.history;

/**
 * A loss of the most recently acknowledged operations. Such a loss is allowed after a power failure with
 * {@code --durability async}.
 *
 * @param since operations that completed before this moment keep their effects
 * @param at the moment of the loss
 */
public record AllowedDataLoss(HistoryTime since, HistoryTime at) {}
