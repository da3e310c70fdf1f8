package org.gridspace.server.access;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.wire.WireLimits;

/**
 * Lines of "who may what, how much of it, and where". What no line allows is refused, and their order means nothing. Immutable.
 *
 * @param text as it was written, but for its line ends
 */
public record AccessRules(String text, List<Rule> rules) {
    /** Of a space that was given none. */
    public static final AccessRules USUAL = parse("""
            # who        may                                               where
            role admin   everything                                        *
            role host    replicate                                         *
            role worker  read write take notify transactions run-jobs      *
            role user    read write take notify transactions submit-jobs   *
            """);

    private static final String EVERYTHING = "everything";
    private static final String IN_ALL = "in all";

    /**
     * One line.
     *
     * @param who a member's name, {@code role} and a role, or {@code in all}
     * @param spaces names; one that ends with {@code *} stands for all that begin so
     */
    public record Rule(String who, Set<Right> rights, Map<Limit, Long> limits, List<String> spaces) {
        private boolean isFor(Member member, String space) {
            boolean isHis =
                    who.equals(member.name()) || member.roles().stream().anyMatch(role -> who.equals("role " + role));
            return isHis && holdsIn(space);
        }

        private boolean holdsIn(String space) {
            return spaces.stream()
                    .anyMatch(each -> each.endsWith("*")
                            ? space.startsWith(each.substring(0, each.length() - 1))
                            : each.equals(space));
        }
    }

    /** Copies. */
    public AccessRules {
        rules = List.copyOf(rules);
    }

    /**
     * Reads a text.
     *
     * @throws IllegalArgumentException with the first line that is wrong
     */
    public static AccessRules parse(String text) {
        if (text.length() >= WireLimits.ACCESS_CHARS) {
            throw new IllegalArgumentException("it has " + WireLimits.ACCESS_CHARS + " characters or more");
        }
        List<String> lines = text.lines().toList();
        List<Rule> rules = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String said =
                    lines.get(i).split("#", 2)[0].replaceAll("[\\h,]", " ").strip();
            try {
                if (!said.isEmpty()) {
                    rules.add(rule(List.of(said.split("\\s+"))));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        if (rules.stream().allMatch(rule -> rule.rights.isEmpty())) {
            throw new IllegalArgumentException("no line in it allows anything");
        }
        return new AccessRules(String.join("\n", lines) + "\n", rules);
    }

    private static Rule rule(List<String> words) {
        String who = who(words);
        Set<Right> rights = EnumSet.noneOf(Right.class);
        Map<Limit, Long> limits = new EnumMap<>(Limit.class);
        int at = who.contains(" ") ? 2 : 1;
        while (at < words.size() && (rights.addAll(rights(words.get(at))) || Limit.read(words.get(at), limits))) {
            at++;
        }
        List<String> spaces = words.subList(at, words.size());
        if (who.equals(IN_ALL) && !rights.isEmpty()) {
            throw new IllegalArgumentException("'in all' has limits only; rights are a member's or a role's");
        } else if (spaces.stream().anyMatch(word -> word.contains("="))) {
            throw new IllegalArgumentException("limits stand before the spaces, and have no blanks: entries=1000");
        } else if (rights.isEmpty() && limits.isEmpty()
                || spaces.size() > 1
                        && (spaces.contains("*")
                                || spaces.stream()
                                        .anyMatch(word -> !rights(word).isEmpty()))) {
            String word = spaces.isEmpty() ? who : spaces.get(0);
            throw new IllegalArgumentException(
                    rights(word).isEmpty()
                            ? "'" + word + "' is no right: " + Arrays.toString(Right.values()) + " or " + EVERYTHING
                            : "'" + word + "' is given twice");
        } else if (spaces.isEmpty()) {
            throw new IllegalArgumentException("where may " + who + " do that? Name spaces, or * for all");
        }
        return new Rule(who, Collections.unmodifiableSet(rights), Map.copyOf(limits), spaces);
    }

    private static String who(List<String> words) {
        String first = words.get(0).toLowerCase(Locale.ROOT);
        String second = words.size() > 1 ? words.get(1) : "";
        if (IN_ALL.equalsIgnoreCase(first + " " + second)) {
            return IN_ALL;
        }
        return first.equals("role") && !second.isEmpty() ? "role " + Role.of(second) : Member.requireName(first);
    }

    /** What a word stands for; nothing if it's no right. */
    private static Set<Right> rights(String word) {
        return Arrays.stream(Right.values())
                .filter(right -> word.equalsIgnoreCase(EVERYTHING) || word.equalsIgnoreCase(right.toString()))
                .collect(Collectors.toSet());
    }

    /** What is likely a mistake in the text for the space of that name. */
    public List<String> doubts(String space) {
        List<String> doubts = new ArrayList<>();
        for (Rule rule : rules) {
            if (Set.of("host", "worker", "user").contains(rule.who)) {
                doubts.add("'" + rule.who + "' is a member's name here; all of that role are 'role " + rule.who + "'");
            }
        }
        if (rules.stream().noneMatch(rule -> !rule.rights.isEmpty() && rule.holdsIn(space))) {
            doubts.add("no line holds in " + space + ", so nobody may do anything there");
        }
        return doubts;
    }

    /** How much a member may have there: by the lines with its name, else by those of its roles; of several the most generous. */
    public long most(Limit limit, Member member, String space) {
        long byRole = most(limit, rule -> rule.isFor(member, space), limit.usual());
        return most(limit, rule -> rule.who.equals(member.name()) && rule.holdsIn(space), byRole);
    }

    /** How much all members together may have there. */
    public long mostInAll(Limit limit, String space) {
        return most(limit, rule -> rule.who.equals(IN_ALL) && rule.holdsIn(space), limit.usualInAll());
    }

    private long most(Limit limit, Predicate<Rule> counts, long otherwise) {
        return rules.stream()
                .filter(counts)
                .map(rule -> rule.limits.get(limit))
                .filter(Objects::nonNull)
                .max(Long::compare)
                .orElse(otherwise);
    }

    /** What a member may do in the space of that name. Administrators can't shut themselves out. */
    public Set<Right> of(Member member, String space) {
        Set<Right> rights =
                member.roles().contains(Role.ADMIN) ? EnumSet.of(Right.ADMINISTER) : EnumSet.noneOf(Right.class);
        rules.stream().filter(rule -> rule.isFor(member, space)).forEach(rule -> rights.addAll(rule.rights));
        return rights;
    }
}
