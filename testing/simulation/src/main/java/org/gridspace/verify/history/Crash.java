package org.gridspace.verify.history;

/**
 * The space lost what it had acknowledged last, as it may with {@code --durability async} when the power fails.
 *
 * @param since effects of operations that ended before this are still there
 * @param at when it happened
 */
public record Crash(Moment since, Moment at) {}
