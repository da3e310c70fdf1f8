package org.gridspace.server.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Deal;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions.Event;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Implements the registrations of {@link ReferenceSpace}. Events are derived by comparing the entries that each
 * registration can access before and after a change.
 */
final class ReferenceEvents {
    private static final long A_DAY = 24 * 60 * 60_000L;

    private final ReferenceSpace space;
    private final TreeMap<Long, Listening> all = new TreeMap<>();
    private final Map<Client, ArrayDeque<Event>> kept = new HashMap<>();
    private final Map<Client, Long> numbers = new HashMap<>();
    private Set<String> before = new HashSet<>();
    private long last;

    /** A registration. */
    static final class Listening {
        final long id;
        final Request.Register request;
        final Client client;
        final @Nullable Deal deal;
        long end;
        long forgotten = Long.MAX_VALUE; // expiry time once the client is gone; extended by renewal
        long told;

        Listening(long id, Request.Register request, Client client, @Nullable Deal deal, long end) {
            this.id = id;
            this.request = request;
            this.client = client;
            this.deal = deal;
            this.end = end;
        }

        long endsAt() {
            return Math.min(end, forgotten);
        }

        boolean sees(Item item) {
            return item.taker == null && (item.writer == null || item.writer == deal);
        }

        boolean mayTake(Item item) {
            return sees(item) && item.readers.stream().allMatch(reader -> reader == deal);
        }
    }

    ReferenceEvents(ReferenceSpace space) {
        this.space = space;
    }

    TreeMap<Long, Listening> all() {
        return all;
    }

    CommandOutcome register(Request.Register request, Client client, @Nullable Deal deal, long end) {
        long bytes = all.values().stream()
                .mapToLong(one -> ReferenceTemplates.bytesOf(one.request.templates()))
                .sum();
        if (all.size() >= space.limits.registrations() || bytes >= space.limits.templateBytes()) {
            return ReferenceSpace.refused(Refusal.LIMIT);
        }
        all.put(++last, new Listening(last, request, client, deal, end));
        return new CommandOutcome.Registered(last, 0, end);
    }

    /** Renews a registration's lease and returns its new expiration time. */
    long renew(Listening one, long end) {
        one.end = end;
        one.forgotten = one.forgotten == Long.MAX_VALUE ? one.forgotten : space.later(A_DAY);
        return one.endsAt();
    }

    /**
     * Handles the end of a session. If {@code staying} is true, its registrations outside transactions remain for a day
     * and replace those left by an earlier session with the same ID.
     */
    void end(Client client, boolean staying) {
        all.values().removeIf(one -> one.client == client && (!staying || one.deal != null));
        if (all.values().stream().anyMatch(one -> one.client == client)) {
            all.values()
                    .removeIf(one -> one.client != client
                            && one.client.id.equals(client.id)
                            && !space.clients.containsValue(one.client));
        }
        all.values().stream().filter(one -> one.client == client).forEach(one -> one.forgotten = space.later(A_DAY));
    }

    /** Records which entries each registration can access before a change. */
    void mark() {
        before = new HashSet<>();
        for (Listening one : all.values()) {
            for (Item item : space.items.values()) {
                if (one.sees(item)) {
                    before.add("sees " + one.id + " " + item.id);
                }
                if (one.mayTake(item)) {
                    before.add("may take " + one.id + " " + item.id);
                }
            }
        }
    }

    /** Generates the events for a change. Called before any blocked request is served. */
    void tell(Set<Long> written) {
        for (Item item : space.items.values()) {
            for (Listening one : all.values()) {
                boolean appears = one.sees(item) && !before.contains("sees " + one.id + " " + item.id);
                boolean available = one.mayTake(item) && !before.contains("may take " + one.id + " " + item.id);
                boolean concerns = switch (one.request.kind()) {
                    case WRITTEN -> appears && written.contains(item.id);
                    case AVAILABLE -> available;
                    case VISIBLE -> appears;
                };
                if (concerns && space.templates.matchesAny(one.request.templates(), item)) {
                    tell(one, item, appears);
                }
            }
        }
    }

    private void tell(Listening one, Item item, boolean appears) {
        boolean bare = one.request.kind() == EventKind.WRITTEN;
        var event = new Event(
                one.client.number,
                numbers.merge(one.client, 1L, Long::sum),
                one.id,
                ++one.told,
                appears,
                bare ? null : ReferenceTemplates.found(item));
        ArrayDeque<Event> events = kept.computeIfAbsent(one.client, ignored -> new ArrayDeque<>());
        events.add(event);
        while (events.size() > space.limits.eventsASession()
                || events.size() > 1 && bytes(events) > space.limits.eventBytesASession()) {
            events.remove();
        }
        if (one.client.attached) {
            space.happen(event);
        }
    }

    private static long bytes(ArrayDeque<Event> events) {
        return events.stream()
                .mapToLong(
                        event -> 32 + (event.entry() == null ? 0 : event.entry().fields().length))
                .sum();
    }

    void tellAgain(Client client) {
        kept.getOrDefault(client, new ArrayDeque<>()).forEach(space::happen);
    }

    void acknowledge(Client client, long upTo) {
        kept.getOrDefault(client, new ArrayDeque<>()).removeIf(event -> event.number() <= upTo);
    }

    List<Long> numbers(long session) {
        List<Long> found = new ArrayList<>();
        kept.forEach((client, events) -> {
            if (client.number == session) {
                events.forEach(event -> found.add(event.number()));
            }
        });
        return found;
    }
}
