package org.gridspace.verify.history;

import java.util.List;
import java.util.Map;

/**
 * What clients did and saw.
 *
 * @param operations by invocation
 * @param brokenSessions sessions that didn't end in good order, by number
 * @param heard until which order the space certainly knows what arrived in a session, by session: its client was within reach for long enough after that
 * @param scopes sessions that may touch entries of one key only, by number
 * @param crashes when acknowledged effects were lost, and were allowed to be
 * @param tellings what listeners were told, in that order
 * @param notes what happened around the clients
 * @param earlyMillis how much earlier than by the history's clock leases may end: the space's clock may be ahead
 * @param lateMillis how much later than by the history's clock leases may end: the space's clock may fall behind
 * @param quietMillis when all that could put off the end of a transaction was over for long enough
 */
public record History(
        List<Operation> operations,
        Map<Long, SessionEnd> brokenSessions,
        Map<Long, Long> heard,
        Map<Long, Scope> scopes,
        List<Crash> crashes,
        List<Telling> tellings,
        List<Note> notes,
        long earlyMillis,
        long lateMillis,
        long quietMillis) {
    /** Copies the collections. */
    public History {
        operations = List.copyOf(operations);
        brokenSessions = Map.copyOf(brokenSessions);
        heard = Map.copyOf(heard);
        scopes = Map.copyOf(scopes);
        crashes = List.copyOf(crashes);
        tellings = List.copyOf(tellings);
        notes = List.copyOf(notes);
    }

    /** The same with other operations. */
    public History with(List<Operation> others) {
        return new History(
                others, brokenSessions, heard, scopes, crashes, tellings, notes, earlyMillis, lateMillis, quietMillis);
    }
}
