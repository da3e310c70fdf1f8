package org.gridspace.tracker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records of all members that are registered with a tracker, however they have registered. Confined to the
 * thread of the {@linkplain Topic topics}.
 */
final class MemberView {
    private final Map<UUID, FoundMember> members = new LinkedHashMap<>();
    private final Map<String, Map<UUID, FoundMember>> byKind = new HashMap<>();
    private final List<Listener> listeners = new ArrayList<>();

    /** Receives each change after it has been applied. */
    interface Listener {
        /** Reports two different records with the same ID. The first is null for an addition, the second for a removal. */
        void changed(@Nullable FoundMember before, @Nullable FoundMember after);
    }

    void addListener(Listener listener) {
        listeners.add(listener);
    }

    /** Returns a live, unmodifiable collection of all records. */
    Collection<FoundMember> all() {
        return Collections.unmodifiableCollection(members.values());
    }

    /** Returns the records of one kind. The collection is valid until the next change. */
    Collection<FoundMember> ofKind(String kind) {
        return Collections.unmodifiableCollection(
                byKind.getOrDefault(kind, Map.of()).values());
    }

    Optional<FoundMember> get(UUID id) {
        return Optional.ofNullable(members.get(id));
    }

    /** Adds a record, or replaces the one with the same ID. An equal record changes nothing. */
    void put(FoundMember member) {
        FoundMember before = members.put(member.info().id(), member);
        if (member.equals(before)) {
            return;
        }
        if (before != null && !before.info().kind().equals(member.info().kind())) {
            removeFromKind(before);
        }
        byKind.computeIfAbsent(member.info().kind(), kind -> new LinkedHashMap<>())
                .put(member.info().id(), member);
        listeners.forEach(listener -> listener.changed(before, member));
    }

    void remove(UUID id) {
        FoundMember before = members.remove(id);
        if (before != null) {
            removeFromKind(before);
            listeners.forEach(listener -> listener.changed(before, null));
        }
    }

    private void removeFromKind(FoundMember member) {
        byKind.computeIfPresent(member.info().kind(), (kind, ofKind) -> {
            ofKind.remove(member.info().id());
            return ofKind.isEmpty() ? null : ofKind;
        });
    }
}
