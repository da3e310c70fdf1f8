package org.gridspace.server.engine;

import static org.gridspace.server.engine.ReferenceSpace.kept;
import static org.gridspace.server.engine.ReferenceSpace.refused;

import java.util.TreeMap;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Deal;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;

/** Implements the requests of {@link ReferenceSpace} that renew and cancel leases. */
record ReferenceLeases(ReferenceSpace space) {
    CommandOutcome renew(Request.RenewLease renew, Client client) {
        if (renew.leaseMillis() <= 0) {
            return refused(Refusal.BAD_REQUEST);
        }
        long end = space.later(renew.leaseMillis());
        if (renew.kind() == LeaseKind.TRANSACTION) {
            Deal deal = space.deal(client, renew.id());
            if (deal == null) {
                return refused(Refusal.UNKNOWN_TRANSACTION);
            }
            if (deal.foreign != null) {
                return refused(Refusal.UNKNOWN_LEASE);
            }
            deal.end = end;
            deal.lease = renew.leaseMillis();
        } else if (renew.kind() == LeaseKind.ENTRY && entriesWith(renew.id()).containsKey(renew.id())) {
            Item item = entriesWith(renew.id()).get(renew.id());
            if (space.claims.absent.containsKey(item.id) && item.reason.isEmpty() && space.takes.level() >= 7) {
                end = Math.min(item.due, Long.MAX_VALUE - renew.leaseMillis()) + renew.leaseMillis();
            }
            item.end = end;
        } else if (renew.kind() == LeaseKind.REGISTRATION && space.events.all().containsKey(renew.id())) {
            end = space.events.renew(space.events.all().get(renew.id()), end);
        } else if (renew.kind() == LeaseKind.CONTENTS && space.contents.all().containsKey(renew.id())) {
            space.contents.all().get(renew.id()).end = end;
        } else {
            return refused(Refusal.UNKNOWN_LEASE);
        }
        return new CommandOutcome.Granted(end);
    }

    CommandOutcome cancel(Request.CancelLease cancel, Client client) {
        if (cancel.kind() == LeaseKind.TRANSACTION) {
            return space.transactions.abort(cancel, cancel.id(), client);
        }
        TreeMap<Long, Item> items = entriesWith(cancel.id());
        TreeMap<Long, ?> leased = switch (cancel.kind()) {
            case ENTRY, TRANSACTION -> items;
            case REGISTRATION -> space.events.all();
            case CONTENTS -> space.contents.all();
        };
        if (leased == items && items.containsKey(cancel.id())) {
            space.history.note(items.get(cancel.id()), Story.Kind.REMOVED, client.number);
            space.takes.ended(items.get(cancel.id()));
        }
        boolean gone = leased.remove(cancel.id()) == null;
        return gone ? refused(Refusal.UNKNOWN_LEASE) : kept(client, cancel, new CommandOutcome.Done());
    }

    private TreeMap<Long, Item> entriesWith(long id) {
        return space.claims.absent.containsKey(id) ? space.claims.absent : space.items;
    }
}
