package org.gridspace.console.each;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A command or a file name with replacement strings such as <code>{.}</code>. Immutable. */
public final class Template {
    private static final Pattern REPLACEMENT = Pattern.compile("\\{(?:#|(-?\\d{1,9})?(\\.|/|//|/\\.)?)}");
    private static final Pattern UNSUPPORTED = Pattern.compile("\\{%}|\\{-?\\d*=.*?=}", Pattern.DOTALL);

    /** Matches the name of the program, which may be empty, at the start of a command. */
    private static final Pattern PROGRAM = Pattern.compile("\\(*+[^\\s=<>|;&()`]*+");

    /** Separates the arguments that one replacement string stands for. No argument can contain it. */
    private static final String SEPARATOR = "\0";

    private final List<String> words;
    private final boolean quotesWords;
    private final boolean quotesArguments;

    private Template(List<String> words, boolean quotesWords, boolean quotesArguments) {
        Matcher unsupported = UNSUPPORTED.matcher(String.join(" ", words));
        if (unsupported.find()) {
            throw new IllegalArgumentException("the replacement string " + unsupported.group()
                    + " of GNU parallel is not supported; `gridspace help each` lists those that are");
        }
        this.words = List.copyOf(words);
        this.quotesWords = quotesWords;
        this.quotesArguments = quotesArguments;
    }

    /**
     * Returns the template of a command. Arguments are not quoted if they make up the name of the program.
     *
     * @param quotesWords whether each word is text, rather than shell syntax
     * @param takesArguments whether the arguments are appended to a command that has no replacement string
     */
    public static Template ofCommand(List<String> given, boolean quotesWords, boolean takesArguments) {
        List<String> words = new ArrayList<>(given);
        if (takesArguments && !REPLACEMENT.matcher(String.join(" ", words)).find()) {
            words.add("{}");
        }
        return new Template(words, quotesWords, !quotesWords);
    }

    /** Returns the template of a file name. */
    public static Template ofName(String text) {
        return new Template(List.of(text), false, false);
    }

    /** @param number the number of the command, from 1 */
    String expand(List<String> arguments, long number) {
        List<String> expanded = new ArrayList<>();
        for (String word : words) {
            int programEnd = expanded.isEmpty() ? programEnd(word) : 0;
            String text = REPLACEMENT.matcher(word).replaceAll(found -> {
                boolean quotes = quotesArguments && found.start() >= programEnd;
                String value = replace(found, arguments, number, quotes);
                boolean redirects = word.startsWith("<", found.end()) || word.startsWith(">", found.end());
                // The shell takes a number before < or > as a file descriptor.
                boolean isDescriptor = quotes && redirects && value.matches("(?s)(.*\0)?\\d+");
                return Matcher.quoteReplacement(isDescriptor ? value + "''" : value);
            });
            for (String part : text.split(SEPARATOR, -1)) {
                expanded.add(quotesWords ? ShellText.quote(part) : part);
            }
        }
        return String.join(" ", expanded);
    }

    private static int programEnd(String word) {
        Matcher program = PROGRAM.matcher(word);
        return program.lookingAt() ? program.end() : 0;
    }

    /** Returns whether the text is the same for all commands. */
    boolean isConstant() {
        return words.stream().noneMatch(word -> REPLACEMENT.matcher(word).find());
    }

    private static String replace(MatchResult found, List<String> arguments, long number, boolean quotes) {
        return found.group().equals("{#}")
                ? Long.toString(number)
                : select(arguments, found.group(1)).stream()
                        .map(each -> cut(each, String.valueOf(found.group(2))))
                        .map(each -> quotes ? ShellText.quote(each) : each)
                        .collect(Collectors.joining(SEPARATOR));
    }

    private static List<String> select(List<String> arguments, @Nullable String position) {
        int number = position == null ? 0 : Integer.parseInt(position);
        int index = number < 0 ? arguments.size() + number : number - 1;
        return number == 0
                ? arguments
                : index >= 0 && index < arguments.size() ? List.of(arguments.get(index)) : List.of();
    }

    private static String cut(String path, String how) {
        int slash = path.lastIndexOf('/');
        int dot = path.lastIndexOf('.');
        int end = dot > slash ? dot : path.length();
        return switch (how) {
            case "." -> path.substring(0, end);
            case "/" -> path.substring(slash + 1);
            case "/." -> path.substring(slash + 1, end);
            case "//" -> folderOf(path);
            default -> path;
        };
    }

    /** As {@code dirname}. */
    private static String folderOf(String path) {
        int end = path.length();
        for (boolean skipsSlashes : new boolean[] {true, false, true}) {
            while (end > 0 && path.charAt(end - 1) == '/' == skipsSlashes) {
                end--;
            }
        }
        return end > 0 ? path.substring(0, end) : path.startsWith("/") ? "/" : ".";
    }
}
