package org.gridspace.tracker;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.common.LruMap;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.StoredSpaces;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the {@link StoredSpaces} that have registered, also after their hosts have stopped. One such space is enough
 * to show that the grid has stored data, so only the latest are kept. Confined to the thread of the topics.
 */
final class StoredSpaceTopic implements Topic {
    private static final int MAX_SPACES = 64;

    private final Map<UUID, FoundMember> spaces = new LruMap<>(MAX_SPACES);

    StoredSpaceTopic(MemberView view) {
        view.addListener((before, after) -> {
            if (after != null && MemberQuery.SPACES.matches(after.info()) && StoredSpaces.isStored(after.info())) {
                spaces.put(after.info().id(), after);
            }
        });
    }

    @Override
    public Collection<FoundMember> query(@Nullable Member caller, Map<String, String> parameters) {
        String destroyed = parameters.get(StoredSpaces.DESTROYED);
        if (caller != null && caller.isLender()) {
            throw new IllegalArgumentException("a lender may not list the stored spaces");
        } else if (destroyed != null && (caller == null || caller.roles().contains(Role.ADMIN))) {
            spaces.remove(UUID.fromString(destroyed));
        }
        return List.copyOf(spaces.values());
    }

    @Override
    public void subscribe(Subscriber subscriber, Map<String, String> parameters) {
        throw new IllegalArgumentException("this topic has no subscriptions");
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {}
}
