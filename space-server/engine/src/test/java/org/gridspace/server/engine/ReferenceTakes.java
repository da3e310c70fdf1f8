package org.gridspace.server.engine;

import java.util.Comparator;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.ReferenceParts.Kept;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.vocabulary.FoundEntry;

/**
 * Tracks the takes that clients of {@link ReferenceSpace} have not acknowledged. From feature level 2 on, the space
 * treats it as unknown whether a disconnected client has received them.
 */
final class ReferenceTakes {
    private final ReferenceSpace space;
    private int level = 1;

    ReferenceTakes(ReferenceSpace space) {
        this.space = space;
    }

    int level() {
        return level;
    }

    void rise(int newLevel) {
        boolean changesMatching = level < FeatureLevel.CONSUMERS && newLevel >= FeatureLevel.CONSUMERS;
        level = Math.max(level, newLevel);
        space.clients.values().stream().filter(client -> !client.attached).forEach(this::hold);
        if (changesMatching) {
            space.waiting.stream()
                    .filter(wait -> wait.isWanted())
                    .sorted(Comparator.comparing(wait -> wait.kind.takes()))
                    .toList()
                    .forEach(space::retry);
        }
    }

    void detach(Client client) {
        client.attached = false;
        hold(client);
    }

    private void hold(Client client) {
        for (Kept kept : client.kept.values()) {
            for (int i = 0; level >= 2 && i < kept.backUntil().length; i++) {
                FoundEntry entry = kept.taken().get(i);
                if (kept.backUntil()[i] > space.now() && !space.items.containsKey(entry.entryId())) {
                    space.put(entry, kept.backUntil()[i]).taker = client.unconfirmed;
                }
            }
        }
    }

    private boolean isHeld(long id, Client client) {
        Item item = space.items.get(id);
        return item != null && item.taker == client.unconfirmed;
    }

    /** Handles the acknowledgement of an outcome, which removes the taken entries permanently. */
    void confirm(Client client, long sequence) {
        Kept kept = client.kept.remove(sequence);
        if (kept != null) {
            kept.taken().stream()
                    .map(FoundEntry::entryId)
                    .filter(id -> isHeld(id, client))
                    .forEach(space.items::remove);
        }
    }

    /** Records the end of an entry that a client may hold, so that the entry is not put back. */
    void ended(Item item) {
        for (Client client : space.clients.values()) {
            for (Kept kept : client.kept.values()) {
                for (int i = 0; item.taker == client.unconfirmed && i < kept.backUntil().length; i++) {
                    boolean same = kept.taken().get(i).entryId() == item.id;
                    kept.backUntil()[i] = same ? 0 : kept.backUntil()[i];
                }
            }
        }
    }

    /** Handles the end of a session, and puts its unacknowledged entries back if {@code givingBack} is true. */
    void end(Client client, boolean givingBack) {
        for (Kept kept : client.kept.values()) {
            for (int i = 0; i < kept.backUntil().length; i++) {
                FoundEntry entry = kept.taken().get(i);
                if (isHeld(entry.entryId(), client)) {
                    space.items.get(entry.entryId()).taker = null;
                    if (!givingBack) {
                        space.items.remove(entry.entryId());
                    } else {
                        space.history.note(space.items.get(entry.entryId()), Story.Kind.ABORTED);
                    }
                } else if (givingBack && kept.backUntil()[i] > space.now()) {
                    space.history.note(space.put(entry, kept.backUntil()[i]), Story.Kind.ABORTED);
                }
            }
        }
    }
}
