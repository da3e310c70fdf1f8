package org.gridspace.cli.command.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.console.each.ArgumentSources;
import org.gridspace.console.each.Inputs;
import org.gridspace.console.each.Template;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code gridspace each} that determine the arguments and the standard input of each command. */
final class EachInputOptions {
    private static final Pattern POSIX_CLASS = Pattern.compile("\\[:(\\^?)([a-z]+):]");

    @Option(
            names = {"-q", "--quote"},
            description = "Take each word of COMMAND as text, not as shell syntax. Default: off.")
    private boolean quotes;

    @Option(
            names = {"-0", "--null"},
            description = "End the arguments in files and standard input at null bytes. Default: at line ends.")
    private boolean endsWithNul;

    @Option(
            names = {"-a", "--arg-file", "--argfile"},
            paramLabel = "FILE",
            description = "Read a list of arguments from this file. May be repeated. Default: none.")
    private List<String> files = new ArrayList<>();

    @Option(names = "-I", paramLabel = "TEXT", description = "Use this text in place of {}. Default: {}.")
    private String replacement = "{}";

    @Option(
            names = {"--link", "--xapply"},
            description =
                    "Take one argument from each list at a time, and start shorter lists again. Default: all combinations.")
    private boolean links;

    @Option(
            names = {"-n", "--max-args", "--maxargs"},
            paramLabel = "N",
            description = "Give each command up to N arguments, or with --pipe N lines. Default: 1, or a block.")
    private @Nullable Integer maxArguments;

    @Option(
            names = {"-N", "--max-replace-args", "--maxreplaceargs"},
            paramLabel = "N",
            description = "Like -n, but repeat the word around {} for each argument. Default: 1, or a block.")
    private @Nullable Integer maxReplaced;

    @Option(
            names = {"-C", "--colsep", "--col-sep"},
            paramLabel = "REGEX",
            description =
                    "Split each argument into the columns {1}, {2} and so on. Default: none, or a tab with --header.")
    private @Nullable String columns;

    @Option(
            names = "--header",
            paramLabel = "LINES",
            description =
                    "With the value :, take the first line as the names of the columns, as in {name}. For parts, repeat it, or this many lines, in each. Default: none.")
    private @Nullable String header;

    @Option(
            names = {"--pipe", "--spreadstdin"},
            description =
                    "Cut standard input into parts of whole lines, and give each to a command as its standard input. Default: off.")
    private boolean pipes;

    @Option(
            names = {"--pipepart", "--pipe-part"},
            description =
                    "Cut the file of -a into parts of whole lines, and give each to a command as its standard input. Default: off.")
    private boolean pipesParts;

    @Option(
            names = {"--block", "--block-size", "--blocksize"},
            paramLabel = "SIZE",
            description = "Size of those parts; m is 1,000,000 and M is 1,048,576. Default: 1M.")
    private String block = "1M";

    /**
     * @param lists the end of the command line, from its first separator
     * @param slots the number of commands that run at once
     */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava")
    Inputs read(List<String> lists, int slots) throws IOException {
        if (header != null && !header.matches(":|[1-9]\\d{0,5}")) {
            throw UsageErrors.of("--header " + header + " is not supported; use : or a number of lines");
        } else if (groupSize() < 0 || replacement.isEmpty()) {
            throw UsageErrors.of("-n and -N require a number from 0, and -I requires a text");
        }
        int headerLines = header == null ? 0 : header.equals(":") ? 1 : Integer.parseInt(header);
        if (pipesParts) {
            return Inputs.ofParts(filesToCut(lists), block, slots, headerLines);
        } else if (!pipes) {
            return new ArgumentSources(endsWithNul, links, separator(), header != null, columns != null)
                    .read(files, lists, System.in);
        } else if (!files.isEmpty() || !lists.isEmpty()) {
            throw UsageErrors.of("--pipe with arguments is not supported; to cut a file, use --pipepart");
        }
        return Inputs.ofPipe(System.in, block, isGrouped() ? groupSize() : 0, headerLines);
    }

    private List<String> filesToCut(List<String> lists) {
        List<String> all = new ArrayList<>(files);
        lists.stream().filter(word -> !word.equals("::::")).forEach(all::add);
        if (all.isEmpty() || all.stream().anyMatch(ArgumentSources::isSeparator)) {
            throw UsageErrors.of("--pipepart requires a file after -a, and no other arguments");
        } else if (isGrouped() || header != null && all.size() > 1) {
            throw UsageErrors.of("--pipepart supports neither -n and -N, nor --header for several files; use --pipe");
        }
        return all;
    }

    private @Nullable Pattern separator() {
        if (columns == null) {
            return header == null ? null : Pattern.compile("\t");
        }
        String regex = POSIX_CLASS.matcher(columns).replaceAll(found -> Matcher.quoteReplacement(javaClass(found)));
        try {
            return Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw UsageErrors.of(
                    "--colsep requires a regular expression, not '" + columns + "': " + e.getDescription());
        }
    }

    /** Translates one of Perl's POSIX classes, such as {@code [:alpha:]} or its negation {@code [:^alpha:]}. */
    private static String javaClass(MatchResult posix) {
        String name = posix.group(2);
        String members = switch (name) {
            case "word" -> "\\w";
            case "ascii" -> "\\p{ASCII}";
            case "xdigit" -> "\\p{XDigit}";
            default -> "\\p{" + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1) + "}";
        };
        return "[" + posix.group(1) + members + "]";
    }

    private boolean isGrouped() {
        return maxReplaced != null || maxArguments != null;
    }

    private int groupSize() {
        return maxReplaced != null ? maxReplaced : maxArguments != null ? maxArguments : 1;
    }

    /** Returns the inputs, joined as {@code -n} or {@code -N} asks. */
    Inputs grouped(Inputs inputs, Template command) {
        return pipes || groupSize() == 1 ? inputs : inputs.grouped(groupSize(), command);
    }

    Template command(List<String> words, Inputs inputs) {
        if (words.isEmpty() && (pipes || pipesParts)) {
            throw UsageErrors.of("--pipe and --pipepart require a command");
        }
        return withContext(Template.ofCommand(resolve(words, inputs), quotes, !pipes && !pipesParts));
    }

    /** Rewrites texts so that they contain only the usual replacement strings. */
    List<String> resolve(List<String> texts, Inputs inputs) {
        return texts.stream()
                .map(text -> inputs.withPositions(Template.withReplacement(text, replacement)))
                .toList();
    }

    /** Returns the template of {@code --tagstring}. */
    Template tag(String text, Inputs inputs) {
        return withContext(Template.ofText(resolve(List.of(text), inputs).get(0)));
    }

    private Template withContext(Template template) {
        return maxReplaced == null ? template : template.repeatingContext();
    }
}
