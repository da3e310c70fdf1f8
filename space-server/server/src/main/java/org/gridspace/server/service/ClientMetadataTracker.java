package org.gridspace.server.service;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.wire.Operation;

/**
 * Tracks the client information that inspection tools show: names, addresses and disconnect times. Also tracks which
 * clients use the transactions that no session owns. A client that uses such a transaction is remembered until the
 * transaction ends, even if its session has ended. Confined to the service's thread.
 */
final class ClientMetadataTracker {
    private static final int CLEANUP_SLACK = 1024;
    private static final ClientInfo UNKNOWN_CLIENT = new ClientInfo("", "", 0);

    private final Long2ObjectOpenHashMap<ClientInfo> clients = new Long2ObjectOpenHashMap<>();
    private final Long2ObjectOpenHashMap<TransactionUse> uses = new Long2ObjectOpenHashMap<>();

    /**
     * Information about one client.
     *
     * @param lostMillis when the client disconnected, or 0 if it is connected or the time is unknown
     */
    private record ClientInfo(String name, String address, long lostMillis) {}

    /** The session that last used a transaction, and the time when the transaction was first used. */
    private record TransactionUse(long session, long sinceMillis) {}

    /** Records that a client has connected from the given address. */
    void connected(long session, String address, SpaceEngine engine) {
        clients.put(session, new ClientInfo(nameOf(session), address, 0));
        if (clients.size() > CLEANUP_SLACK + 2 * engine.sessionCount()) {
            forgetEnded(engine);
            var needed = new LongOpenHashSet();
            uses.values().forEach(use -> needed.add(use.session));
            clients.keySet().removeIf(each -> !engine.hasSession(each) && !needed.contains(each));
        }
    }

    /**
     * Forgets the clients of this host's earlier term as leader. A named client without a connection would otherwise look
     * dead although it is only about to reconnect.
     */
    void beginTerm() {
        clients.clear();
    }

    /** Records the name that a client has reported. */
    void introduced(long session, String name) {
        clients.put(session, new ClientInfo(name, addressOf(session), 0));
    }

    /** Records that a client has disconnected. */
    void lost(long session, long nowMillis) {
        clients.put(session, new ClientInfo(nameOf(session), addressOf(session), nowMillis));
    }

    /** Records the transaction, if any, that an applied command used. */
    void applied(Command command, long nowMillis, SpaceEngine engine) {
        if (engine.transactionCount() > 0 // cheaper than the test against an interface
                && command instanceof Command.OfSession numbered
                && numbered.request().asked() instanceof Operation.Transactional under
                && under.transaction() != 0) {
            act(under.transaction(), command.session(), nowMillis, engine);
        }
    }

    private void act(long transaction, long session, long nowMillis, SpaceEngine engine) {
        TransactionUse known = uses.get(transaction);
        if (known != null && known.session == session || !engine.isShared(transaction)) {
            return;
        }
        uses.put(transaction, new TransactionUse(session, known == null ? nowMillis : known.sinceMillis));
        if (uses.size() > CLEANUP_SLACK + 2 * engine.transactionCount()) {
            forgetEnded(engine);
        }
    }

    private void forgetEnded(SpaceEngine engine) {
        uses.keySet().removeIf(each -> !engine.isShared(each));
    }

    /** Returns the session that last used a transaction that no session owns, or 0 if unknown. */
    long actorUnder(long transaction) {
        TransactionUse use = uses.get(transaction);
        return use == null ? 0 : use.session;
    }

    /** Returns when a transaction that no session owns was first used, or 0 if unknown. */
    long actedSince(long transaction) {
        TransactionUse use = uses.get(transaction);
        return use == null ? 0 : use.sinceMillis;
    }

    String nameOf(long session) {
        return clients.getOrDefault(session, UNKNOWN_CLIENT).name;
    }

    String addressOf(long session) {
        return clients.getOrDefault(session, UNKNOWN_CLIENT).address;
    }

    long lostMillis(long session) {
        return clients.getOrDefault(session, UNKNOWN_CLIENT).lostMillis;
    }
}
