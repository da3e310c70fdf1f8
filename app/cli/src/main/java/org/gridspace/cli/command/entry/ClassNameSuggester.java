package org.gridspace.cli.command.entry;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.gridspace.cli.outcome.SpellingSuggester;

/**
 * Suggests the entry class that the user probably meant. Handles an omitted package or enclosing class, a dot typed for
 * the dollar sign, a nested class name that the shell removed as an unset {@code $variable}, and typos.
 */
final class ClassNameSuggester {
    /**
     * The matching rules, most likely first. They compare lower-case names in which dollar signs are replaced by dots.
     */
    private static final List<BiPredicate<String, String>> MATCH_RULES = List.of(
            String::equals,
            (typed, name) -> name.endsWith("." + typed),
            (typed, name) -> simple(name).equals(simple(typed)),
            (typed, name) -> name.startsWith(typed + ".") || name.contains("." + typed + "."));

    private ClassNameSuggester() {}

    /** Returns the best match among {@code names}, or empty if none is similar. */
    static Optional<String> nearest(String typed, List<String> names) {
        var plain = new HashMap<String, String>();
        names.stream().sorted().forEach(name -> plain.putIfAbsent(plain(name), name));
        String wanted = plain(typed);
        List<String> sorted = plain.keySet().stream().sorted().toList();
        for (BiPredicate<String, String> likely : MATCH_RULES) {
            for (String name : sorted) {
                if (likely.test(wanted, name)) {
                    return Optional.ofNullable(plain.get(name));
                }
            }
        }
        return similar(wanted, plain);
    }

    private static Optional<String> similar(String wanted, Map<String, String> plain) {
        var simple = new HashMap<String, String>();
        plain.forEach((name, original) -> simple.merge(simple(name), original, (a, b) -> a.compareTo(b) < 0 ? a : b));
        return SpellingSuggester.nearest(wanted, new ArrayList<>(plain.keySet()))
                .map(plain::get)
                .or(() -> SpellingSuggester.nearest(simple(wanted), new ArrayList<>(simple.keySet()))
                        .map(simple::get));
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace('$', '.');
    }

    private static String simple(String plain) {
        return plain.substring(plain.lastIndexOf('.') + 1);
    }
}
