package org.gridspace.verify.history;

/**
 * A listener was told of something.
 *
 * @param at when
 * @param registration the registration's number
 * @param sequence the event's number in it
 * @param item which entry, 0 if the event doesn't say
 * @param visibility whether the entry had become visible, not only available
 */
public record Telling(Moment at, long registration, long sequence, long item, boolean visibility) {}
