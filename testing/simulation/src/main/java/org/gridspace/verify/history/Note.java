package org.gridspace.verify.history;

/**
 * Something that happened around the clients, for the reader of a history.
 *
 * @param at when
 * @param text what
 */
public record Note(Moment at, String text) {}
