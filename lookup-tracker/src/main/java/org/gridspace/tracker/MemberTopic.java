package org.gridspace.tracker;

import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/** Answers a {@link MemberQuery} once, or pushes every change of its result. Confined to the thread of the topics. */
final class MemberTopic implements Topic {
    private final MemberView view;
    private final Map<Subscriber, MemberQuery> subscribers = new IdentityHashMap<>();

    MemberTopic(MemberView view) {
        this.view = view;
        view.addListener(this::changed);
    }

    @Override
    public Collection<FoundMember> query(@Nullable Member caller, Map<String, String> parameters) {
        return select(MemberQuery.parse(parameters));
    }

    private List<FoundMember> select(MemberQuery query) {
        Set<UUID> ids = query.ids();
        if (ids != null) {
            return query.select(
                    ids.stream().flatMap(id -> view.get(id).stream()).toList());
        }
        String kind = query.kind();
        return query.select(kind == null ? view.all() : view.ofKind(kind));
    }

    @Override
    public void subscribe(Subscriber subscriber, Map<String, String> parameters) {
        MemberQuery query = MemberQuery.parse(parameters);
        if (query.limit() < Integer.MAX_VALUE) {
            throw new IllegalArgumentException("a subscription to members cannot have a limit");
        }
        subscribers.put(subscriber, query);
        select(query).forEach(subscriber::put);
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        subscribers.remove(subscriber);
    }

    private void changed(@Nullable FoundMember before, @Nullable FoundMember after) {
        subscribers.forEach((subscriber, query) -> {
            if (after != null && query.matches(after.info())) {
                subscriber.put(after);
            } else if (before != null && query.matches(before.info())) {
                subscriber.remove(before.info().id());
            }
        });
    }
}
