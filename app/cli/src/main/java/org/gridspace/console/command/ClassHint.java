package org.gridspace.console.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.gridspace.console.outcome.Suggestion;

/**
 * Finds the class that somebody means who leaves out its package or the class around it, writes a dot for the dollar sign, loses what
 * follows that to the shell, or mistypes it. Static functions.
 */
final class ClassHint {
    /** Likeliest first; all in lower case, with dots alone. */
    private static final List<BiPredicate<String, String>> LIKELY = List.of(
            String::equals,
            (typed, name) -> name.endsWith("." + typed),
            (typed, name) -> simple(name).equals(simple(typed)),
            (typed, name) -> name.startsWith(typed + ".") || name.contains("." + typed + "."));

    private ClassHint() {}

    /** The class among {@code names}; empty if none is near. */
    static Optional<String> nearest(String typed, List<String> names) {
        var plain = new HashMap<String, String>();
        names.stream().sorted().forEach(name -> plain.putIfAbsent(plain(name), name));
        String wanted = plain(typed);
        List<String> sorted = plain.keySet().stream().sorted().toList();
        for (BiPredicate<String, String> likely : LIKELY) {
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
        return Suggestion.nearest(wanted, new ArrayList<>(plain.keySet()))
                .map(plain::get)
                .or(() -> Suggestion.nearest(simple(wanted), new ArrayList<>(simple.keySet()))
                        .map(simple::get));
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace('$', '.');
    }

    private static String simple(String plain) {
        return plain.substring(plain.lastIndexOf('.') + 1);
    }
}
