package org.gridspace.cli;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gridspace.cli.outcome.SpellingSuggester;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Turns argument parsing errors into one-line messages for the user. */
final class UsageErrorFormatter {
    private UsageErrorFormatter() {}

    /**
     * Returns a one-line message without the command's name. {@code commands} holds the valid command names, for
     * suggestions.
     */
    static String of(ParameterException e, Set<String> commands) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            return unmatched(unmatched, commands);
        }
        if (e instanceof MissingParameterException missing
                && !missing.getMissing().isEmpty()) {
            return "missing "
                    + missing.getMissing().stream()
                            .map(UsageErrorFormatter::name)
                            .collect(Collectors.joining(", "))
                    + seeHelp(e);
        }
        if (e.getArgSpec() != null && e.getCause() instanceof TypeConversionException cause) {
            String name = e.getArgSpec() instanceof OptionSpec option
                    ? option.longestName()
                    : e.getArgSpec().paramLabel();
            return name + ": "
                    + String.valueOf(cause.getMessage())
                            .replaceFirst("^('\\d+') is not an? (int|long)$", "$1 is too large")
                            .replaceFirst("is not an? (int|long)$", "is not an integer")
                            .replaceFirst("is not a double$", "is not a number")
                            .replaceFirst("is not a boolean$", "is neither true nor false");
        }
        return String.valueOf(e.getMessage()).replace("option option", "option");
    }

    private static String seeHelp(ParameterException e) {
        return "; see `" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help`";
    }

    private static String unmatched(UnmatchedArgumentException e, Set<String> commands) {
        CommandLine command = e.getCommandLine();
        String word = e.getUnmatched().get(0);
        if (word.startsWith("-")) {
            var names = new TreeSet<String>();
            command.getCommandSpec().options().forEach(option -> names.addAll(List.of(option.names())));
            String name = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
            return "unknown option '" + name + "'" + didYouMean(name, names).orElse(seeHelp(e));
        }
        if (command.getParent() == null) {
            return unknownCommand(word, commands);
        }
        Set<String> parts = command.getSubcommands().keySet();
        if (!parts.isEmpty()) {
            return "unknown command '" + word + "'; available commands: " + String.join(", ", parts);
        }
        return "unexpected argument '" + word + "'" + seeHelp(e);
    }

    /** Returns a one-line message for an unknown command, with a suggestion if a command has a similar name. */
    static String unknownCommand(String word, Set<String> commands) {
        return "unknown command '" + word + "'"
                + didYouMean(word, commands).orElse("; run `gridspace help` for a list");
    }

    private static Optional<String> didYouMean(String word, Set<String> words) {
        return SpellingSuggester.nearest(word, words).map(nearest -> "; did you mean '" + nearest + "'?");
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? option.longestName() + " " + option.paramLabel()
                : argument.paramLabel();
    }
}
