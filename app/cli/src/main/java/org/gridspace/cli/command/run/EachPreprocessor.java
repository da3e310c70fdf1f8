package org.gridspace.cli.command.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Puts the options in {@code $PARALLEL} before those of {@code gridspace each}, and its other words before the command. */
final class EachPreprocessor implements IParameterPreprocessor {
    /** An option with a value in the same word, from which picocli would drop white space or an equals sign. */
    private static final Pattern ATTACHED = Pattern.compile("(-[0kqtu]*[CI])(.+)", Pattern.DOTALL);

    @Override
    public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
        String text = Objects.requireNonNullElse(System.getenv("PARALLEL"), "").strip();
        Deque<String> given = new ArrayDeque<>();
        rest.forEach(given::addFirst);
        List<String> options = removeOptions(given, command);
        // Scripts also use this name for a number or a program of their own.
        boolean hasDefaults = text.startsWith("-") && !options.contains("--plain");
        Deque<String> defaults = new ArrayDeque<>(hasDefaults ? split(text, command) : List.of());
        List<String> all = removeOptions(defaults, command);
        Stream.of(options, defaults, given).forEach(all::addAll);
        Collections.reverse(all);
        rest.clear();
        rest.addAll(all);
        return false;
    }

    private static List<String> split(String text, CommandSpec command) {
        try {
            return List.of(LaunchOptions.words(text));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), "$PARALLEL: " + e.getMessage(), e);
        }
    }

    /** Removes and returns the leading words that are options or their values. */
    private static List<String> removeOptions(Deque<String> words, CommandSpec command) {
        List<String> options = new ArrayList<>();
        while (!words.isEmpty() && words.element().matches("(?s)-.+")) {
            String word = words.remove();
            Matcher attached = ATTACHED.matcher(word);
            options.addAll(attached.matches() ? List.of(attached.group(1), attached.group(2)) : List.of(word));
            if (isFollowedByValue(word, command) && !words.isEmpty()) {
                options.add(words.remove());
            }
        }
        return options;
    }

    private static boolean isFollowedByValue(String word, CommandSpec command) {
        OptionSpec first = command.optionsMap().get(word.startsWith("--") ? word : word.substring(0, 2));
        boolean isCluster = !word.startsWith("--") && word.length() > 2;
        return first != null
                && (first.arity().min() > 0
                        ? !isCluster
                        : isCluster && isFollowedByValue("-" + word.substring(2), command));
    }
}
