package org.gridspace.viewer.sight;

/**
 * Requests that wait for the same, of clients of one name. Immutable.
 *
 * @param number one of them
 * @param count how many there are
 * @param who what the client is called
 * @param wanted what is asked for
 * @param sinceMillis how long the first one has waited; -1 if that isn't known
 * @param leftMillis how long it goes on at most; -1 for ever
 * @param level how it stands: {@code bad}, {@code warn} or {@code ok}; empty if nobody has looked yet
 * @param says why, in a sentence
 */
public record WaitLine(
        long number,
        int count,
        String who,
        String wanted,
        long sinceMillis,
        long leftMillis,
        String level,
        String says) {
    /** Whoever has waited for less has only begun to. */
    public static final long NEW_MILLIS = 2_000;
}
