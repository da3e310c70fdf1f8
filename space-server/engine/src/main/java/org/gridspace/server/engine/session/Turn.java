package org.gridspace.server.engine.session;

import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.Effect;
import org.gridspace.server.engine.command.Level;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.entries.Parties;

/** The command being applied: its moment and where the outcomes of others go. */
public final class Turn {
    private long nowMillis;
    private int level = Level.FIRST;
    private long talliedSinceMillis;
    private Completions completions = (request, outcome) -> {};

    public void begin(long moment, Completions receiver) {
        nowMillis = Math.max(nowMillis, moment);
        completions = receiver;
    }

    public long nowMillis() {
        return nowMillis;
    }

    /** The space's level: where outcomes differ between levels, it decides. */
    public int level() {
        return level;
    }

    /** Since when all replicas count the same writes and takes, if they do. */
    public long talliedSinceMillis() {
        return talliedSinceMillis;
    }

    public void talliedSinceMillis(long millis) {
        talliedSinceMillis = millis;
    }

    /** The space has this level from here on. */
    public void level(int newLevel) {
        level = newLevel;
    }

    public void complete(Wait wait, Outcome outcome) {
        completions.completed(wait.demand().origin(), Scope.outward(outcome, wait.session()));
    }

    public void happen(Completions.Event event) {
        completions.happened(event);
    }

    public void complete(Command.Origin request, Outcome outcome) {
        completions.completed(request, outcome);
    }

    public void adopt(Completions.Adoption adoption) {
        completions.adopt(adoption);
    }

    public void toDo(Effect effect) {
        completions.toDo(effect);
    }

    /** To whom a session's entries are counted; 0 for nobody. */
    public long partyOf(Session session) {
        return level() < Parties.KEPT_SINCE ? 0 : session.id().party();
    }
}
