package org.gridspace.verify.simulation;

import java.util.LinkedHashMap;
import java.util.Map;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Moment;
import org.gridspace.verify.history.Result;

/**
 * All replicas are away for up to {@value #MOST_LEASES} leases of a session, and then back, and nothing else goes wrong until every client that lives must have been heard:
 * what it was given stays its own. Nobody waits for an answer for longer than a lease meanwhile.
 */
final class Outage {
    private static final int MOST_LEASES = 4;
    /** As long as it takes to confirm a take. */
    private static final int MOST_AFTER_TAKE_MILLIS = 20;
    /** What it may take to find out who leads, and to notice the end of a connection. */
    private static final long SEARCH_MILLIS = 4_000;

    private final Simulation simulation;
    private final World world;
    private final Faults faults;
    private final long leaseMillis;
    private long fromMillis;
    private long toMillis = Long.MIN_VALUE / 2;
    private boolean isDue;

    Outage(Simulation simulation, Faults faults, long leaseMillis) {
        this.simulation = simulation;
        this.world = simulation.world();
        this.faults = faults;
        this.leaseMillis = leaseMillis;
    }

    /** The next one is due: it begins when somebody has just taken something, and the space may not know yet that he has it. */
    void strike() {
        isDue = true;
    }

    private void begin() {
        if (faults.areResting()) { // another one has begun meanwhile, or everything heals
            return;
        }
        long away = world.between(0, MOST_LEASES * leaseMillis);
        fromMillis = world.nowMillis();
        toMillis = fromMillis + away;
        simulation.recorder().note("all replicas go away for " + away + " ms");
        Map<Client, Long> sessions = new LinkedHashMap<>();
        for (Client client : simulation.awake()) {
            if (client.hasSession() && client.troubledUntilMillis() <= fromMillis) {
                sessions.put(client, client.lastSession());
            }
        }
        faults.takeAway(away, leaseMillis + SEARCH_MILLIS);
        world.inMillis(away, () -> back(sessions));
    }

    /** What has arrived by now is confirmed before the leases that the space gives are over. */
    private void back(Map<Client, Long> sessions) {
        Moment now = simulation.recorder().now();
        world.inMillis(
                leaseMillis + SEARCH_MILLIS,
                () -> sessions.forEach((client, session) -> {
                    if (!client.isDead()) {
                        simulation.recorder().heard(session, now);
                    }
                }));
    }

    /** For how long a client has to live so that all that it was given until now is its own. */
    long remainingMillis() {
        return Math.max(0, toMillis + leaseMillis + SEARCH_MILLIS + 1 - world.nowMillis());
    }

    /**
     * A client has its answer to what it asked then.
     *
     * @throws IllegalStateException if it waited for too long while nobody could answer
     */
    void answered(Client client, long askedMillis, Action question, Result answer) {
        if (isDue && question instanceof Action.Match match && match.takes() && answer instanceof Result.Found) {
            isDue = false;
            world.inMillis(world.between(0, MOST_AFTER_TAKE_MILLIS), this::begin);
        }
        long from = Math.max(Math.max(askedMillis, fromMillis), client.troubledUntilMillis());
        long waited = Math.min(world.nowMillis(), toMillis) - from;
        if (waited > leaseMillis + SEARCH_MILLIS) {
            throw new IllegalStateException("client " + client.number() + " has waited for " + waited
                    + " ms for a space that was away: " + question);
        }
    }
}
