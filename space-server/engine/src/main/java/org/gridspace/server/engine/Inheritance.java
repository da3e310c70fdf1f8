package org.gridspace.server.engine;

import org.gridspace.server.engine.work.Severance;

/** How another space begins with the entries of this one. Stateless. */
public final class Inheritance {
    private Inheritance() {}

    /**
     * Ends all sessions, with their locks, registrations and takes that weren't acknowledged, and all transactions: nothing is left but entries.
     *
     * @return how many transactions were undone that another manager had been promised
     */
    public static int sever(SpaceEngine engine) {
        return Severance.of(engine.state());
    }
}
