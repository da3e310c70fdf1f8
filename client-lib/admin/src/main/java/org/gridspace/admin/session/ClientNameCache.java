package org.gridspace.admin.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.client.SpaceClient;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.jspecify.annotations.Nullable;

/** Caches the names and details of a space's clients. Thread-safe. */
public final class ClientNameCache {
    private static final int MAX_CLIENTS = 10_000;

    private volatile Map<Long, Answer.Client> known = Map.of();

    /** Reloads the clients from the space. */
    public void refresh(SpaceClient space) throws Exception {
        var clients = new HashMap<Long, Answer.Client>();
        long after = 0;
        boolean end = false;
        while (!end && clients.size() < MAX_CLIENTS) {
            Answer.Clients page = Answers.get(space.queries().look(new Question.Clients(after), Answer.Clients.class));
            for (Answer.Client client : page.clients()) {
                clients.put(client.client(), client);
                after = client.client();
            }
            end = page.end();
        }
        known = clients;
    }

    /** Returns the cached clients by process, as of the given space time. */
    public SpaceSessions sessions(UUID space, long nowMillis) {
        Map<Long, Answer.Client> clients = known;
        return new SpaceSessions(space, clients.values(), clients.size() < MAX_CLIENTS, nowMillis);
    }

    /** Returns all cached clients. */
    public List<Answer.Client> all() {
        return List.copyOf(known.values());
    }

    /** Returns the client with the given number, or null if it is unknown. */
    public Answer.@Nullable Client client(long number) {
        return known.get(number);
    }

    /**
     * Returns a client's program name, such as {@code billing} for {@code billing 4711 pike}. Falls back to its address
     * or number, and is never empty.
     */
    public String of(long client) {
        Answer.Client details = known.get(client);
        if (details == null) {
            return "a disconnected client";
        } else if (details.name().isEmpty()) {
            return details.address().isEmpty() ? "client " + client : "a client at " + details.address();
        }
        int blank = details.name().indexOf(' ');
        return blank < 0 ? details.name() : details.name().substring(0, blank);
    }
}
