package org.gridspace.server.engine.session;

import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.entries.QuotaUsage;

/**
 * The context of the command that the engine is applying: the current time on the space's clock, the space's feature
 * level, and the receiver of the command's results. These results are events, side effects and the outcomes of blocked
 * requests.
 */
public final class ApplyContext {
    private long nowMillis;
    private long termSinceMillis; // only for inspection
    private int level = FeatureLevel.FIRST;
    private long talliedSinceMillis;
    private Completions completions = (request, outcome) -> {};

    public void begin(long moment, Completions receiver) {
        nowMillis = Math.max(nowMillis, moment);
        completions = receiver;
    }

    public long nowMillis() {
        return nowMillis;
    }

    /** Returns the feature level of the space, which selects the behavior wherever levels differ. */
    public int level() {
        return level;
    }

    /**
     * Returns the time since which all replicas have counted the same writes and takes. Meaningful only at feature
     * levels that replicate these counts.
     */
    public long talliedSinceMillis() {
        return talliedSinceMillis;
    }

    public void talliedSinceMillis(long millis) {
        talliedSinceMillis = millis;
    }

    /** Sets the feature level of the space. */
    public void level(int newLevel) {
        level = newLevel;
    }

    public void complete(BlockedRequest wait, CommandOutcome outcome) {
        completions.completed(wait.parameters().origin(), SessionScope.outward(outcome, wait.session()));
    }

    public void emitEvent(Completions.Event event) {
        completions.onEvent(event);
    }

    public void complete(Command.Origin request, CommandOutcome outcome) {
        completions.completed(request, outcome);
    }

    public void adopt(Completions.Adoption adoption) {
        completions.adopt(adoption);
    }

    public void emitEffect(TransactionEffect effect) {
        completions.onEffect(effect);
    }

    /** Returns the party (grid member) whose quota a session's entries are charged to, or 0 for none. */
    public long partyOf(SessionState session) {
        return level() < QuotaUsage.MIN_FEATURE_LEVEL ? 0 : session.id().party();
    }

    /** Records that a leader's term starts now. */
    public void beginTerm() {
        termSinceMillis = nowMillis;
    }

    /** Returns the start of the latest term that this replica has applied, or 0. Snapshots do not contain it. */
    public long termSinceMillis() {
        return termSinceMillis;
    }
}
