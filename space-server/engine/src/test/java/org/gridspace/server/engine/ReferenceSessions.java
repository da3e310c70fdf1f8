package org.gridspace.server.engine;

import static org.gridspace.server.engine.ReferenceSpace.refused;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * Implements the commands of {@link ReferenceSpace} that are not numbered requests: session management, type
 * definitions and the census.
 */
final class ReferenceSessions {
    private final ReferenceSpace space;
    private long lastNumber;

    ReferenceSessions(ReferenceSpace space) {
        this.space = space;
    }

    CommandOutcome apply(Command command) {
        if (command instanceof ServiceCommand.OpenSession open) {
            return open(open);
        } else if (command instanceof ServiceCommand.AttachSession attach) {
            Client client = client(attach.id());
            if (client == null) {
                return refused(Refusal.SESSION_ENDED);
            }
            space.events.acknowledge(client, attach.eventsArrived());
            return attach(client);
        } else if (command instanceof IdempotentCommand.DefineType define) {
            return define(define.type());
        } else if (command instanceof IdempotentCommand.DescribeType describe) {
            int id = describe.typeId();
            boolean known = id >= 0 && id < space.types.size();
            return known ? new CommandOutcome.TypeIs(space.types.get(id)) : refused(Refusal.UNKNOWN_TYPE);
        } else if (command instanceof IdempotentCommand.TakeCensus) {
            return census();
        } else if (command instanceof IdempotentCommand.CutShort cut) {
            return space.claims.cutShort(cut.number());
        } else if (command instanceof ServiceCommand.RaiseLevel raise) {
            space.takes.rise(raise.level());
            return new CommandOutcome.Done();
        } else if (command instanceof ServiceCommand.Tick || command instanceof ServiceCommand.BeginTerm) {
            return new CommandOutcome.Done();
        }
        return ofClient(command);
    }

    private CommandOutcome ofClient(Command command) {
        if (command instanceof IdempotentCommand.DetachSession detach && space.clients.containsKey(detach.session())) {
            Client client = space.clients.get(detach.session());
            if (client.attachment == detach.attachment()) {
                space.takes.detach(client);
            }
            return new CommandOutcome.Done();
        } else if (command instanceof IdempotentCommand.RenewSession renew
                && space.clients.containsKey(renew.session())) {
            space.renew(space.clients.get(renew.session()));
            return new CommandOutcome.Done();
        } else if (command instanceof IdempotentCommand.CloseSession close
                && space.clients.containsKey(close.session())) {
            space.end(space.clients.get(close.session()), false);
            return new CommandOutcome.Done();
        } else if (command instanceof IdempotentCommand.AbandonSession abandon
                && space.clients.containsKey(abandon.session())) {
            space.end(space.clients.get(abandon.session()), true);
            return new CommandOutcome.Done();
        } else if (command instanceof IdempotentCommand.Acknowledge ack && space.clients.containsKey(ack.session())) {
            acknowledge(space.clients.get(ack.session()), ack);
            return new CommandOutcome.Done();
        } else if (command instanceof IdempotentCommand.AcknowledgeEvents ack
                && space.clients.containsKey(ack.session())) {
            space.events.acknowledge(space.clients.get(ack.session()), ack.upTo());
            return new CommandOutcome.Done();
        }
        return refused(Refusal.SESSION_ENDED);
    }

    private CommandOutcome open(ServiceCommand.OpenSession open) {
        if (open.leaseMillis() <= 0) {
            return refused(Refusal.BAD_REQUEST);
        }
        Client known = client(open.id());
        if (known != null) {
            return attach(known);
        }
        if (space.clients.size() >= space.limits.sessions()) {
            return refused(Refusal.LIMIT);
        }
        var client = new Client(++lastNumber, open.id(), open.leaseMillis());
        space.renew(client);
        space.clients.put(client.number, client);
        return new CommandOutcome.SessionOpened(client.number, client.attachment, client.lease);
    }

    private CommandOutcome attach(Client client) {
        space.renew(client);
        client.attached = true;
        client.attachment++;
        space.events.tellAgain(client);
        return new CommandOutcome.SessionOpened(client.number, client.attachment, client.lease);
    }

    private void acknowledge(Client client, IdempotentCommand.Acknowledge ack) {
        client.floor = Math.max(client.floor, ack.floor());
        List.copyOf(client.kept.headMap(client.floor, true).keySet())
                .forEach(sequence -> space.takes.confirm(client, sequence));
        client.finished.headSet(client.floor, true).clear();
        for (long sequence : ack.above()) {
            if (sequence > client.floor && runs(client.finished) < space.limits.receiptsASession()) {
                space.takes.confirm(client, sequence);
                client.finished.add(sequence);
            }
        }
    }

    /** Counts the ranges of consecutive numbers, since a session stores one item per range. */
    private static long runs(Set<Long> numbers) {
        return numbers.stream().filter(number -> !numbers.contains(number - 1)).count();
    }

    private CommandOutcome define(EntryType type) {
        for (int depth = 0; depth <= type.levels().size(); depth++) {
            EntryType above = new EntryType(type.levels().subList(0, depth));
            if (!space.types.contains(above)) {
                space.types.add(above);
            }
        }
        return new CommandOutcome.TypeDefined(space.types.indexOf(type));
    }

    private CommandOutcome census() {
        var counts = new ArrayList<CommandOutcome.TypeCount>();
        for (int type = 1; type < space.types.size(); type++) {
            int wanted = type;
            long count = space.items.values().stream()
                    .filter(item -> item.type == wanted && item.writer == null && item.taker == null)
                    .count();
            counts.add(new CommandOutcome.TypeCount(space.types.get(type), count));
        }
        return new CommandOutcome.Census(counts);
    }

    private @Nullable Client client(SessionId id) {
        return space.clients.values().stream()
                .filter(client -> client.id.equals(id))
                .findFirst()
                .orElse(null);
    }
}
