package org.gridspace.discovery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects members of a grid, so that a process need not fetch the whole list. Immutable.
 *
 * @param kind the kind of the members, or null for any
 * @param name the name of the members, or null for any
 * @param ids the IDs of the members, or null for any
 * @param conditions the conditions that the members' attributes meet
 * @param limit the maximum number of members
 * @param isRandom whether a random sample is chosen if more members match, and not the first by kind, name and ID
 */
public record MemberQuery(
        @Nullable String kind,
        @Nullable String name,
        @Nullable Set<UUID> ids,
        Set<Condition> conditions,
        int limit,
        boolean isRandom) {
    /** The name of the tracker's topic that answers these queries. */
    public static final String TOPIC = "members";

    /** Selects all members. */
    public static final MemberQuery ALL = new MemberQuery(null, null, null, Set.of(), Integer.MAX_VALUE, false);

    /** Selects all spaces. */
    public static final MemberQuery SPACES = ofKind(MemberInfo.SPACE);

    /** Selects all workers. */
    public static final MemberQuery WORKERS = ofKind(MemberInfo.WORKER);

    /** Selects the spaces that do not belong to a node. Even a large grid has few of them. */
    public static final MemberQuery STANDALONE_SPACES = SPACES.without(NodeCard.ATTRIBUTE);

    /** Selects the spaces that need workers, and those whose host has not published a demand. */
    public static final MemberQuery SPACES_WITH_DEMAND = SPACES.without(SpaceDemand.ATTRIBUTE, SpaceDemand.NONE.text())
            .without(SpaceDemand.ATTRIBUTE, new SpaceDemand(true, List.of()).text());

    /** The maximum length of all values of {@link #parameters}. */
    private static final int MAX_CHARS = 6_000;

    private static final String WITH = "with-";
    private static final String WITHOUT = "without-";

    /**
     * Requires that a member has, or does not have, an attribute.
     *
     * @param value the value of the attribute, or null for any value
     */
    public record Condition(String attribute, @Nullable String value, boolean isPresent) {
        private static Condition parse(String text, boolean isPresent) {
            String[] parts = text.split("=", 2);
            return new Condition(parts[0], parts.length > 1 ? parts[1] : null, isPresent);
        }

        private String text() {
            return value == null ? attribute : attribute + "=" + value;
        }

        private boolean isMetBy(MemberInfo member) {
            String actual = member.attributes().get(attribute);
            return isPresent == (actual != null && (value == null || value.equals(actual)));
        }
    }

    /**
     * Copies the sets.
     *
     * @throws IllegalArgumentException if the limit is negative
     */
    public MemberQuery {
        ids = ids == null ? null : Set.copyOf(ids);
        conditions = Set.copyOf(conditions);
        if (limit < 0) {
            throw new IllegalArgumentException("the limit of a member query must not be negative, but is " + limit);
        }
    }

    /** Returns a query for all members of a kind. */
    public static MemberQuery ofKind(String kind) {
        return new MemberQuery(kind, null, null, Set.of(), Integer.MAX_VALUE, false);
    }

    /** Restricts this query to the members with a name. */
    public MemberQuery named(String wanted) {
        return new MemberQuery(kind, wanted, ids, conditions, limit, isRandom);
    }

    /** Restricts this query to the members with the given IDs. */
    public MemberQuery withIds(Collection<UUID> wanted) {
        return new MemberQuery(kind, name, Set.copyOf(wanted), conditions, limit, isRandom);
    }

    /** Like {@link #withIds}, for IDs in text form. A text that is not an ID matches no member. */
    public MemberQuery withIdTexts(Collection<String> wanted) {
        return withIds(wanted.stream()
                .filter(text -> text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
                .map(UUID::fromString)
                .toList());
    }

    /** Restricts this query to the members that have an attribute. */
    public MemberQuery with(String attribute) {
        return and(new Condition(attribute, null, true));
    }

    /** Restricts this query to the members that have an attribute with the given value. */
    public MemberQuery with(String attribute, String value) {
        return and(new Condition(attribute, value, true));
    }

    /** Excludes the members that have an attribute. */
    public MemberQuery without(String attribute) {
        return and(new Condition(attribute, null, false));
    }

    /** Excludes the members that have an attribute with the given value. */
    public MemberQuery without(String attribute, String value) {
        return and(new Condition(attribute, value, false));
    }

    private MemberQuery and(Condition more) {
        Set<Condition> all = Stream.concat(conditions.stream(), Stream.of(more)).collect(Collectors.toSet());
        return new MemberQuery(kind, name, ids, all, limit, isRandom);
    }

    /** Limits the result to a random sample. A standard Jini lookup service may return the same sample each time. */
    public MemberQuery sample(int size) {
        return new MemberQuery(kind, name, ids, conditions, size, true);
    }

    /** Limits the result to the first members by kind, name and ID. */
    public MemberQuery first(int count) {
        return new MemberQuery(kind, name, ids, conditions, count, false);
    }

    /** Returns whether a result of this query may lack matching members, so that it proves no absence. */
    public boolean isPartial(Collection<?> result) {
        return result.size() >= limit;
    }

    /** Returns whether a member meets all conditions of this query. */
    public boolean matches(MemberInfo member) {
        return (kind == null || kind.equals(member.kind()))
                && (name == null || name.equals(member.name()))
                && (ids == null || ids.contains(member.id()))
                && conditions.stream().allMatch(condition -> condition.isMetBy(member));
    }

    /** Returns the result of this query among the given members, ordered by kind, name and ID. */
    public List<FoundMember> select(Collection<FoundMember> members) {
        List<FoundMember> matching = new ArrayList<>(members);
        matching.removeIf(member -> !matches(member.info()));
        if (isRandom && matching.size() > limit) {
            Collections.shuffle(matching, ThreadLocalRandom.current());
            matching = matching.subList(0, limit);
        }
        return matching.stream().sorted(Registrations.ORDER).limit(limit).toList();
    }

    /**
     * Returns the form in which this query is sent. A query that is too long asks for all members of its kind instead,
     * so the caller must apply {@link #select} to the answer.
     */
    public Map<String, String> parameters() {
        Map<String, String> all = new HashMap<>();
        if (name != null) {
            all.put("name", name);
        }
        if (ids != null) {
            all.put("ids", ids.stream().map(UUID::toString).collect(Collectors.joining(",")));
        }
        conditions.forEach(each -> all.put((each.isPresent ? WITH : WITHOUT) + all.size(), each.text()));
        if (limit < Integer.MAX_VALUE) {
            all.put(isRandom ? "sample" : "first", Integer.toString(limit));
        }
        if (all.values().stream().mapToInt(String::length).sum() > MAX_CHARS) {
            all.clear();
        }
        if (kind != null) {
            all.put("kind", kind);
        }
        return all;
    }

    /**
     * Parses the result of {@link #parameters}.
     *
     * @throws IllegalArgumentException if a parameter is unknown or malformed
     */
    public static MemberQuery parse(Map<String, String> parameters) {
        String kind = parameters.get("kind");
        MemberQuery query = kind == null ? ALL : ofKind(kind);
        for (Map.Entry<String, String> each : parameters.entrySet()) {
            query = query.withParameter(each.getKey(), each.getValue());
        }
        return query;
    }

    private MemberQuery withParameter(String key, String value) {
        if (key.startsWith(WITH) || key.startsWith(WITHOUT)) {
            return and(Condition.parse(value, key.startsWith(WITH)));
        }
        return switch (key) {
            case "kind" -> this;
            case "name" -> named(value);
            case "ids" -> withIdTexts(Arrays.asList(value.split(",", -1)));
            case "sample" -> sample(Integer.parseInt(value));
            case "first" -> first(Integer.parseInt(value));
            default -> throw new IllegalArgumentException("a member query has an unknown parameter");
        };
    }
}
