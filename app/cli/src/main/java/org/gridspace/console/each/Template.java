package org.gridspace.console.each;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A command or a file name with replacement strings such as <code>{.}</code>. Immutable. */
public final class Template {
    /** Stands for the job slot until the command starts. No argument can contain a null byte. */
    static final String SLOT = "\0%";

    private static final Pattern REPLACEMENT = Pattern.compile("\\{(?:[#%]|(-?\\d{1,9})?(\\.|/|//|/\\.)?)}");
    private static final Pattern ALL_ARGUMENTS = Pattern.compile("\\{(?:\\.|/|//|/\\.)?}");
    private static final Pattern UNSUPPORTED = Pattern.compile("\\{-?\\d*=.*?=}", Pattern.DOTALL);

    /** Matches the name of the program, which may be empty, at the start of a command. */
    private static final Pattern PROGRAM = Pattern.compile("\\(*+[^\\s=<>|;&()`]*+");

    /** The parts of a word that are repeated for each argument under {@code -N}, and what is between them. */
    private static final Pattern CONTEXT = Pattern.compile("\t?[^ \t]++|[ \t]");

    private static final Pattern WHOLE = Pattern.compile(".++", Pattern.DOTALL);

    /** Separates the arguments that one replacement string stands for. */
    private static final String SEPARATOR = "\0 ";

    /** Follows a brace that starts no replacement string. */
    private static final String LITERAL = "\0!";

    private final List<String> words;
    private final boolean quotesWords;
    private final boolean quotesArguments;
    private final @Nullable Pattern context;

    private Template(List<String> words, boolean quotesWords, boolean quotesArguments, @Nullable Pattern context) {
        Matcher unsupported = UNSUPPORTED.matcher(String.join(" ", words));
        if (unsupported.find()) {
            throw new IllegalArgumentException("the replacement string " + unsupported.group()
                    + " of GNU parallel is not supported; `gridspace help each` lists those that are");
        }
        this.words = List.copyOf(words);
        this.quotesWords = quotesWords;
        this.quotesArguments = quotesArguments;
        this.context = context;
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
        return new Template(words, quotesWords, !quotesWords, null);
    }

    /** Returns the template of a text in which nothing is quoted. */
    public static Template ofText(String text) {
        return new Template(List.of(text), false, false, null);
    }

    /** Returns the template of a file name, in which <code>{}</code> makes one name of each argument. */
    static Template ofName(String text) {
        if (text.contains("{%}")) {
            throw new IllegalArgumentException("{%} is not supported in the name of a transferred file; use {#}");
        }
        return new Template(List.of(text), false, false, WHOLE);
    }

    /** Returns a template in which the text around <code>{}</code> is repeated for each argument. */
    public Template repeatingContext() {
        return new Template(words, quotesWords, quotesArguments, CONTEXT);
    }

    /** Rewrites a text in which another string stands for the argument, so that <code>{}</code> and <code>{1}</code> are text. */
    public static String withReplacement(String text, String replacement) {
        return replacement.equals("{}")
                ? text
                : text.replaceAll("\\{(?=-?\\d*})", "{" + LITERAL).replace(replacement, "{}");
    }

    /** Completes an expanded text. */
    static String inSlot(String text, int slot) {
        return text.replace(SLOT, slot == JobSlots.NONE ? "{%}" : Integer.toString(slot));
    }

    /** @param number the number of the command, from 1 */
    String expand(List<String> arguments, long number) {
        return words(arguments, number).collect(Collectors.joining(" "));
    }

    int bytes(List<String> arguments) {
        return expand(arguments, 1).getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns the number of bytes by which further arguments make the text longer. */
    int addedBytes(List<String> arguments) {
        return bytes(Stream.concat(arguments.stream(), arguments.stream()).toList()) - bytes(arguments);
    }

    Stream<String> words(List<String> arguments, long number) {
        Stream.Builder<String> expanded = Stream.builder();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            int programEnd = i == 0 ? programEnd(word) : 0;
            var text = new StringBuilder();
            for (Matcher part = (context == null ? WHOLE : context).matcher(word); part.find(); ) {
                text.append(repeat(part.group(), programEnd - part.start(), arguments, number));
            }
            if (!quotesWords || !arguments.isEmpty() || !word.equals("{}")) {
                Stream.of(text.toString().replace(LITERAL, "").split(SEPARATOR, -1))
                        .forEach(part -> expanded.add(quotesWords ? ShellText.quote(part) : part));
            }
        }
        return expanded.build();
    }

    private String repeat(String text, int programEnd, List<String> arguments, long number) {
        return context == null
                        || arguments.isEmpty()
                        || !ALL_ARGUMENTS.matcher(text).find()
                ? fill(text, programEnd, arguments, arguments, number)
                : arguments.stream()
                        .map(one -> fill(text, programEnd, arguments, List.of(one), number))
                        .collect(Collectors.joining(SEPARATOR));
    }

    /** @param current the arguments for which a replacement string without a position stands */
    private String fill(String text, int programEnd, List<String> arguments, List<String> current, long number) {
        return REPLACEMENT.matcher(text).replaceAll(found -> {
            boolean quotes = quotesArguments && found.start() >= programEnd;
            String value = replace(found, found.group(1) == null ? current : arguments, number, quotes);
            boolean redirects = text.startsWith("<", found.end()) || text.startsWith(">", found.end());
            // The shell takes a number before < or > as a file descriptor.
            boolean isDescriptor = quotes && redirects && value.matches("(?s)(.*\0 )?\\d+|" + SLOT);
            return Matcher.quoteReplacement(isDescriptor ? value + "''" : value);
        });
    }

    private static int programEnd(String word) {
        Matcher program = PROGRAM.matcher(word);
        return program.lookingAt() ? program.end() : 0;
    }

    /** Returns whether all commands get the given text. */
    boolean isConstant(String text) {
        return words.equals(List.of(text)) && !REPLACEMENT.matcher(text).find();
    }

    private static String replace(MatchResult found, List<String> arguments, long number, boolean quotes) {
        return switch (found.group()) {
            case "{#}" -> Long.toString(number);
            case "{%}" -> SLOT;
            default ->
                select(arguments, found.group(1)).stream()
                        .map(each -> cut(each, String.valueOf(found.group(2))))
                        .map(each -> quotes ? ShellText.quote(each) : each)
                        .collect(Collectors.joining(SEPARATOR));
        };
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
