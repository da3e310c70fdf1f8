package org.gridspace.server.engine.work;

import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.entries.Checks;
import org.gridspace.server.engine.entries.Contents;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.session.Sessions;
import org.gridspace.server.engine.session.Transactions;
import org.gridspace.server.engine.session.Turn;
import org.gridspace.server.engine.session.Waits;

/** All that a space consists of, put together: an engine works with it, an image is taken of it and restored into it. */
public final class SpaceState {
    private final Turn turn;
    private final EngineLimits limits;
    private final TypeTree types;
    private final Contents contents;
    private final Waits waits;
    private final Transactions transactions;
    private final Sessions sessions;
    private final Matching matching;
    private final Registrations registrations;
    private final MatchSets matchSets;
    private final Scopes scopes;
    private final Locks locks;
    private final Heaps heaps;
    private final HeldTakes takes;
    private final Endings endings;
    private final TransactionWork transactionWork;
    private final Checks checks;
    private String access = "";

    /** An empty space. */
    public SpaceState(FieldHash hash, EngineLimits limits, Polling polling) {
        this.limits = limits;
        turn = new Turn();
        types = new TypeTree(limits.types());
        contents = new Contents(types, hash);
        waits = new Waits(contents.newWatches(), limits);
        transactions = new Transactions(limits.transactions());
        sessions = new Sessions(limits);
        locks = new Locks(turn);
        heaps = new Heaps(turn, locks);
        matching = new Matching(contents, waits, transactions, turn, limits);
        registrations = new Registrations(contents, turn, limits);
        matchSets = new MatchSets(contents, matching, turn, limits);
        scopes = new Scopes(sessions, transactions, contents, types, limits);
        takes = new HeldTakes(contents, matching, turn);
        endings = new Endings(
                contents,
                waits,
                transactions,
                sessions,
                matching,
                registrations,
                matchSets,
                scopes,
                locks,
                heaps,
                takes,
                turn);
        checks = new Checks(types, hash, limits, turn::level);
        transactionWork = new TransactionWork(contents, transactions, sessions, endings, checks, turn, polling);
    }

    /** The command that is being applied. */
    public Turn turn() {
        return turn;
    }

    /** The text that says who may do what; empty if the space was given none. */
    public String access() {
        return access;
    }

    /** Replaces that text. */
    public void access(String text) {
        access = text;
    }

    /** How much there may be. */
    public EngineLimits limits() {
        return limits;
    }

    /** What sessions took that no client is attached to. */
    public HeldTakes takes() {
        return takes;
    }

    /** The types that are known. */
    public TypeTree types() {
        return types;
    }

    /** The entries. */
    public Contents contents() {
        return contents;
    }

    /** The blocked requests. */
    public Waits waits() {
        return waits;
    }

    /** The transactions that have not ended. */
    public Transactions transactions() {
        return transactions;
    }

    /** The open sessions. */
    public Sessions sessions() {
        return sessions;
    }

    /** How requests and entries come together. */
    public Matching matching() {
        return matching;
    }

    /** Who wants to hear of entries. */
    public Registrations registrations() {
        return registrations;
    }

    /** What is read page by page. */
    public MatchSets matchSets() {
        return matchSets;
    }

    /** What scoped sessions have in common. */
    public Scopes scopes() {
        return scopes;
    }

    /** The locks that somebody holds or waits for. */
    public Locks locks() {
        return locks;
    }

    /** The heaps of shared objects. */
    public Heaps heaps() {
        return heaps;
    }

    /** How all of this ends. */
    public Endings endings() {
        return endings;
    }

    /** What is done about transactions as a whole. */
    public TransactionWork transactionWork() {
        return transactionWork;
    }

    /** What makes sense of what clients send. */
    public Checks checks() {
        return checks;
    }
}
