package org.gridspace.access;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.wire.WireLimits;

/**
 * The parsed access rules of a space. Each line grants rights and sets limits for a member or role in the named spaces.
 * Anything that no line allows is denied, and the order of the lines does not matter. Immutable.
 *
 * @param text the source text, with normalized line endings
 */
public record AccessRules(String text, List<Rule> rules) {

    /** Matches a limit in group 1, followed by text in group 2 that looks like the rest of its value. */
    private static final Pattern SPLIT_LIMIT = Pattern.compile(
            "(?<=[\\h\\s,])([a-z]+=[\\d.]+[a-z]*)"
                    + "(,\\d[^\\h,]*" // 1,5g
                    + "|(?<=\\d)[\\h,]+(?:\\d{3}|(?:\\d[\\d.]*)?(?:[kmgtp]i?)(?:b|bytes?)?|b|bytes?" // 10 000, 2 GB
                    + "|(?:kilo|mega|giga|tera|kibi|mebi|gibi|tebi)bytes?|(?:meg|gig|thousand|million|billion)s?)"
                    + "|\\h+(?:per|\\w*/(?:s|sec|second|min|minute|h|hour)?))" // 100 req/s
                    + "(?![^\\h,])",
            Pattern.CASE_INSENSITIVE);

    /** The rules that apply to a space for which none have been set. */
    public static final AccessRules DEFAULT = parse("""
            # who        may                                               where
            role admin   everything                                        *
            role host    replicate                                         *
            role worker  read write take notify transactions run-jobs      *
            role lender  run-jobs                                          *
            role user    read write take notify transactions submit-jobs   *
            """);

    private static final String EVERYTHING = "everything";
    private static final String IN_ALL = "in all";

    /**
     * One line of the access rules.
     *
     * @param who a member name, {@code role} followed by a role, or {@code in all}
     * @param spaces space names; a name that ends with {@code *} matches every space with that prefix
     */
    public record Rule(String who, Set<Right> rights, Map<ResourceLimit, Long> limits, List<String> spaces) {
        private boolean isFor(Member member, String space) {
            boolean matchesMember =
                    who.equals(member.name()) || member.roles().stream().anyMatch(role -> who.equals("role " + role));
            return matchesMember && appliesTo(space);
        }

        private boolean appliesTo(String space) {
            return spaces.stream()
                    .anyMatch(each -> each.endsWith("*")
                            ? space.startsWith(each.substring(0, each.length() - 1))
                            : each.equals(space));
        }
    }

    /** Copies the list of rules. */
    public AccessRules {
        rules = List.copyOf(rules);
    }

    /**
     * Parses rules that are about to be stored. Unlike {@link #parse}, refuses {@linkplain #splitLimits split limits}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message names an invalid line
     */
    public static AccessRules parseNew(String source) {
        List<String> mistakes = splitLimits(source);
        if (!mistakes.isEmpty()) {
            throw new IllegalArgumentException(mistakes.get(0));
        }
        return parse(source);
    }

    /**
     * Describes each line in which a part of a limit is read as a space name, as in {@code bytes=2 GB}. Releases up to
     * feature level 5 have stored such lines, and these keep their meaning.
     */
    public static List<String> splitLimits(String text) {
        List<String> mistakes = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher split = SPLIT_LIMIT.matcher(lines.get(i).split("#", 2)[0]);
            if (split.find()) {
                String rest = split.group(2).replaceAll("[\\h,]", "");
                mistakes.add("line " + (i + 1) + ": '" + split.group() + "' reads as '" + split.group(1)
                        + "' in a space named '" + rest + "'. Write a limit without spaces or commas, such as"
                        + " bytes=1.5GB or entries=2m. If you mean that space, write '" + rest + "*'");
            }
        }
        return mistakes;
    }

    /**
     * Parses stored access rules.
     *
     * @throws IllegalArgumentException if the text is invalid; the message names the first invalid line
     */
    public static AccessRules parse(String text) {
        if (text.length() >= WireLimits.ACCESS_CHARS) {
            throw new IllegalArgumentException(
                    "the access rules must be shorter than " + WireLimits.ACCESS_CHARS + " characters");
        }
        List<String> lines = text.lines().toList();
        List<Rule> rules = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String content =
                    lines.get(i).split("#", 2)[0].replaceAll("[\\h,]", " ").strip();
            try {
                if (!content.isEmpty()) {
                    rules.add(rule(List.of(content.split("\\s+"))));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        if (rules.stream().allMatch(rule -> rule.rights.isEmpty())) {
            throw new IllegalArgumentException(
                    "no line of the access rules grants a right; add one such as: role admin everything *");
        }
        return new AccessRules(String.join("\n", lines) + "\n", rules);
    }

    private static Rule rule(List<String> words) {
        String who = who(words);
        Set<Right> rights = EnumSet.noneOf(Right.class);
        Map<ResourceLimit, Long> limits = new EnumMap<>(ResourceLimit.class);
        int at = who.contains(" ") ? 2 : 1;
        while (at < words.size()
                && (rights.addAll(rights(words.get(at))) || ResourceLimit.read(words.get(at), limits))) {
            at++;
        }
        List<String> spaces = words.subList(at, words.size());
        if (who.equals(IN_ALL) && !rights.isEmpty()) {
            throw new IllegalArgumentException("'in all' can only set limits; grant rights to a member or a role");
        } else if (spaces.stream().anyMatch(word -> word.contains("="))) {
            throw new IllegalArgumentException(
                    "limits must come before the space names and contain no" + " whitespace, for example entries=1000");
        } else if (rights.isEmpty() && limits.isEmpty()
                || spaces.size() > 1
                        && (spaces.contains("*")
                                || spaces.stream()
                                        .anyMatch(word -> !rights(word).isEmpty()))) {
            String word = spaces.isEmpty() ? who : spaces.get(0);
            throw new IllegalArgumentException(
                    rights(word).isEmpty()
                            ? "'" + word + "' is not a right; expected one of " + Arrays.toString(Right.values())
                                    + " or " + EVERYTHING
                            : "'" + word + "' is given twice; remove one");
        } else if (spaces.isEmpty()) {
            throw new IllegalArgumentException(
                    "the rule for " + who + " names no space; add space names, or * for all spaces");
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

    /** Returns the rights that a word stands for, or an empty set if the word does not name a right. */
    private static Set<Right> rights(String word) {
        return Arrays.stream(Right.values())
                .filter(right -> word.equalsIgnoreCase(EVERYTHING) || word.equalsIgnoreCase(right.toString()))
                .collect(Collectors.toSet());
    }

    /** Returns whether a line names {@link Right#READ_JOBS}, which hosts of the level 8 release cannot parse. */
    public boolean namesReadJobs() {
        return rules.stream()
                .anyMatch(rule -> rule.rights.contains(Right.READ_JOBS) && rule.rights.size() < Right.values().length);
    }

    /** Returns warnings about likely mistakes in these rules when they are applied to the given space. */
    public List<String> warnings(String space) {
        List<String> warnings = new ArrayList<>();
        for (Rule rule : rules) {
            if (Set.of("host", "worker", "lender", "user").contains(rule.who)) {
                warnings.add("'" + rule.who
                        + "' is read as a member name here; to match all members with that role, write 'role "
                        + rule.who + "'");
            }
        }
        if (rules.stream().noneMatch(rule -> !rule.rights.isEmpty() && rule.appliesTo(space))) {
            warnings.add("no line grants a right in " + space + ", so all access to that space is denied");
        }
        return warnings;
    }

    /**
     * Returns a member's limit in a space. Lines that name the member take precedence over lines for its roles. If
     * several lines apply, the highest limit wins.
     */
    public long limitFor(ResourceLimit limit, Member member, String space) {
        long byRole = limitFor(limit, rule -> rule.isFor(member, space), limit.memberDefault(member));
        return limitFor(limit, rule -> rule.who.equals(member.name()) && rule.appliesTo(space), byRole);
    }

    /** Returns the limit for all members together in a space. */
    public long totalLimit(ResourceLimit limit, String space) {
        return limitFor(limit, rule -> rule.who.equals(IN_ALL) && rule.appliesTo(space), limit.totalDefault());
    }

    private long limitFor(ResourceLimit limit, Predicate<Rule> counts, long otherwise) {
        return rules.stream()
                .filter(counts)
                .map(rule -> rule.limits.get(limit))
                .filter(Objects::nonNull)
                .max(Long::compare)
                .orElse(otherwise);
    }

    /**
     * Returns a member's rights in a space. Administrators always have {@link Right#ADMINISTER}, so that they cannot
     * lock themselves out.
     */
    public Set<Right> of(Member member, String space) {
        Set<Right> rights =
                member.roles().contains(Role.ADMIN) ? EnumSet.of(Right.ADMINISTER) : EnumSet.noneOf(Right.class);
        rules.stream().filter(rule -> rule.isFor(member, space)).forEach(rule -> rights.addAll(rule.rights));
        return rights;
    }
}
