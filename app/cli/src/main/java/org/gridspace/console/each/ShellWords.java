package org.gridspace.console.each;

import java.io.File;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.disk.UserFolder;

/** Finds the texts in a command that may name files. A text too many is harmless, so all readings count. Stateless. */
final class ShellWords {
    /** A word of the shell, as far as it can be told without running one. */
    private static final Pattern WORD =
            Pattern.compile("(?:'[^']*+'|\"[^\"]*+\"|\\\\.|[^\\s'\"\\\\;|&<>()`])++", Pattern.DOTALL);

    private static final Pattern QUOTED = Pattern.compile("'([^']*+)'|\"([^\"]*+)\"|\\\\(.)", Pattern.DOTALL);
    private static final Pattern QUOTE = Pattern.compile("\\\\*+['\"]");
    private static final Pattern SEPARATOR = Pattern.compile("[\\s,:=@]++");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*+");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([A-Za-z_]\\w*+)}?");

    /** A variable with a default, a range of numbers or letters, or a list in braces. */
    private static final Pattern CHOICE = Pattern.compile("\\$\\{(\\w++):?[-=+?]([^{}]*+)}"
            + "|\\{(\\d{1,9})\\.\\.(\\d{1,9})(?:\\.\\.\\d++)?}|\\{([a-zA-Z])\\.\\.([a-zA-Z])}|\\{([^{},]*+,[^{}]*+)}");

    /** The keywords that are also usual names of folders, each after the text that makes it a keyword. */
    private static final Pattern KEYWORD = Pattern.compile(
            "(\\b(?:for|select|case) ++\\S++\\s++(?=in)|[;&\\n][ \\t]*+(?=done))(?:in|done)(?![^\\s;|&<>)])");

    private static final Pattern BRACED = Pattern.compile("\\$\\{(\\w++)}");
    private static final int MAX_READINGS = 10_000;

    private ShellWords() {}

    /** Returns all that may be the name of a variable. Arithmetic and programs such as awk need no dollar sign. */
    static Stream<String> namesIn(String line) {
        return NAME.matcher(line).results().map(MatchResult::group).filter(name -> !name.equals("_"));
    }

    /** Returns the words, also those inside quotes, and the values in those that look like {@code --input=FILE}. */
    static Stream<String> of(String line) {
        String text = KEYWORD.matcher(line).replaceAll("$1");
        return Stream.concat(
                        expand(wordsOf(text)), expand(QUOTE.splitAsStream(text)).filter(ShellWords::isNoFolder))
                .distinct();
    }

    private static Stream<String> expand(Stream<String> words) {
        return words.distinct()
                .flatMap(word -> addReadings(word, new LinkedHashSet<>()).stream())
                .flatMap(word -> Stream.of(word, word.substring(word.indexOf('=') + 1)))
                .flatMap(word -> Stream.of(word, withValues(VARIABLE, word)))
                .flatMap(word -> Stream.concat(
                        Stream.of(word), SEPARATOR.splitAsStream(word).filter(ShellWords::isNoFolder)))
                .map(word -> word.startsWith("~/") ? UserFolder.base() + word.substring(1) : word);
    }

    /** A mere part of a word, as in {@code PATH=/opt/bin:/usr/bin}, should not make the cache read a whole folder. */
    private static boolean isNoFolder(String name) {
        return !new File(name).isDirectory();
    }

    /** Another shell, or a command substitution, may take a quoted text as a command. */
    private static Stream<String> wordsOf(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).flatMap(word -> {
            String plain = QUOTED.matcher(word).replaceAll("$1$2$3");
            return plain.equals(word) ? Stream.of(word) : Stream.concat(Stream.of(plain), wordsOf(plain));
        });
    }

    private static String withValues(Pattern variable, String word) {
        return variable.matcher(word).replaceAll(found -> Matcher.quoteReplacement(valueOf(found.group(1))));
    }

    private static String valueOf(String variable) {
        return Objects.requireNonNullElse(System.getenv(variable), "");
    }

    private static Set<String> addReadings(String word, Set<String> found) {
        if (found.size() < MAX_READINGS && found.add(word)) {
            String text = withValues(BRACED, word);
            Matcher choice = CHOICE.matcher(text);
            if (choice.find()) {
                String start = text.substring(0, choice.start());
                String end = text.substring(choice.end());
                alternativesOf(choice).limit(MAX_READINGS).forEach(each -> addReadings(start + each + end, found));
            }
        }
        return found;
    }

    private static Stream<String> alternativesOf(MatchResult choice) {
        if (choice.group(1) != null) {
            return Stream.of(choice.group(2), valueOf(choice.group(1)));
        } else if (choice.group(3) != null) {
            int width = Math.min(choice.group(3).length(), choice.group(4).length());
            return between(Integer.parseInt(choice.group(3)), Integer.parseInt(choice.group(4)))
                    .mapToObj(Integer::toString)
                    .map(digits -> "0".repeat(Math.max(0, width - digits.length())) + digits);
        } else if (choice.group(5) != null) {
            return between(choice.group(5).charAt(0), choice.group(6).charAt(0)).mapToObj(Character::toString);
        }
        return Stream.of(choice.group(7).split(",", -1));
    }

    private static IntStream between(int one, int other) {
        return IntStream.rangeClosed(Math.min(one, other), Math.max(one, other));
    }
}
