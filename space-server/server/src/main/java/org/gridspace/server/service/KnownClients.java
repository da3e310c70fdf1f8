package org.gridspace.server.service;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.wire.Operation;

/**
 * What is known of clients beside their sessions: what they call themselves, where they are, since when they're gone, and which of them act under transactions that belong to no session. Who has such a
 * transaction open is remembered for as long, also when its session has ended. Confined to the service's thread.
 */
final class KnownClients {
    private static final int SPARE = 1024;
    private static final Who NOBODY = new Who("", "", 0);

    private final Long2ObjectOpenHashMap<Who> clients = new Long2ObjectOpenHashMap<>();
    private final Long2ObjectOpenHashMap<Use> uses = new Long2ObjectOpenHashMap<>();

    /**
     * A client.
     *
     * @param lostMillis since when it's gone; 0 if it's connected, or if that isn't known
     */
    private record Who(String name, String address, long lostMillis) {}

    /** Who acted last under a transaction, and when somebody did first. */
    private record Use(long session, long sinceMillis) {}

    /** A client is connected from there. */
    void connected(long session, String address, SpaceEngine engine) {
        clients.put(session, new Who(nameOf(session), address, 0));
        if (clients.size() > SPARE + 2 * engine.sessionCount()) {
            forgetEnded(engine);
            var needed = new LongOpenHashSet();
            uses.values().forEach(use -> needed.add(use.session));
            clients.keySet().removeIf(each -> !engine.hasSession(each) && !needed.contains(each));
        }
    }

    /** A client says what it calls itself. */
    void introduced(long session, String name) {
        clients.put(session, new Who(name, addressOf(session), 0));
    }

    /** A client's connection has ended. */
    void lost(long session, long nowMillis) {
        clients.put(session, new Who(nameOf(session), addressOf(session), nowMillis));
    }

    /** A command was applied. */
    void applied(Command command, long nowMillis, SpaceEngine engine) {
        if (command instanceof Command.OfSession numbered
                && numbered.request().asked() instanceof Operation.Under under
                && under.transaction() != 0) {
            act(under.transaction(), command.session(), nowMillis, engine);
        }
    }

    private void act(long transaction, long session, long nowMillis, SpaceEngine engine) {
        Use known = uses.get(transaction);
        if (known != null && known.session == session || !engine.isShared(transaction)) {
            return;
        }
        uses.put(transaction, new Use(session, known == null ? nowMillis : known.sinceMillis));
        if (uses.size() > SPARE + 2 * engine.transactionCount()) {
            forgetEnded(engine);
        }
    }

    private void forgetEnded(SpaceEngine engine) {
        uses.keySet().removeIf(each -> !engine.isShared(each));
    }

    /** Whose session acted last under a transaction that belongs to none; 0 if that isn't known. */
    long actorUnder(long transaction) {
        Use use = uses.get(transaction);
        return use == null ? 0 : use.session;
    }

    /** Since when somebody has acted under such a transaction; 0 if that isn't known. */
    long actedSince(long transaction) {
        Use use = uses.get(transaction);
        return use == null ? 0 : use.sinceMillis;
    }

    String nameOf(long session) {
        return clients.getOrDefault(session, NOBODY).name;
    }

    String addressOf(long session) {
        return clients.getOrDefault(session, NOBODY).address;
    }

    long lostMillis(long session) {
        return clients.getOrDefault(session, NOBODY).lostMillis;
    }
}
