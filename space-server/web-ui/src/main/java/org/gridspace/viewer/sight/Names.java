package org.gridspace.viewer.sight;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClient;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.jspecify.annotations.Nullable;

/** What the clients of a space are called. Thread-safe. */
final class Names {
    private static final int MOST = 10_000;

    private volatile Map<Long, Answer.Client> known = Map.of();

    /** Asks again. */
    void refresh(SpaceClient space, long patienceMillis) throws Exception {
        var clients = new HashMap<Long, Answer.Client>();
        long after = 0;
        boolean end = false;
        while (!end && clients.size() < MOST) {
            Answer.Clients page = space.onlooker()
                    .look(new Question.Clients(after), Answer.Clients.class)
                    .get(patienceMillis, TimeUnit.MILLISECONDS);
            for (Answer.Client client : page.clients()) {
                clients.put(client.client(), client);
                after = client.client();
            }
            end = page.end();
        }
        known = clients;
    }

    /** All of them. */
    List<Answer.Client> all() {
        return List.copyOf(known.values());
    }

    /** What is known of one; null for nothing. */
    Answer.@Nullable Client client(long number) {
        return known.get(number);
    }

    /** {@code billing} of {@code billing 4711 pike}; if that's all that is known, where the client is; never empty. */
    String of(long client) {
        Answer.Client its = known.get(client);
        if (its == null) {
            return "a client that has left";
        } else if (its.name().isEmpty()) {
            return its.address().isEmpty() ? "client " + client : "a client at " + its.address();
        }
        int blank = its.name().indexOf(' ');
        return blank < 0 ? its.name() : its.name().substring(0, blank);
    }
}
