package org.gridspace.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates the completion script for the fish shell, which picocli does not support. The script has one line per
 * command and option.
 */
final class FishCompletion {
    private FishCompletion() {}

    /** Returns the completion script for {@code root} and its subcommands. */
    static String of(CommandLine root) {
        var lines = new ArrayList<String>();
        String name = root.getCommandName();
        lines.add("complete -c " + name + " -f");
        root.getSubcommands().forEach((word, command) -> {
            CommandSpec spec = command.getCommandSpec();
            lines.add("complete -c " + name + " -n __fish_use_subcommand -a " + word + " -d "
                    + quoted(firstSentence(spec.usageMessage().header())));
            String within = "'__fish_seen_subcommand_from " + word + "'";
            if (takesFiles(spec)) {
                lines.add("complete -c " + name + " -n " + within + " -F");
            }
            command.getSubcommands()
                    .forEach((inner, part) -> lines.add("complete -c " + name + " -n " + within + " -a "
                            + inner + " -d "
                            + quoted(firstSentence(
                                    part.getCommandSpec().usageMessage().header()))));
            spec.options().stream()
                    .filter(option -> !option.hidden())
                    .forEach(option -> lines.add("complete -c " + name + " -n " + within + words(option)));
        });
        return String.join("\n", lines) + "\n";
    }

    private static boolean takesFiles(CommandSpec spec) {
        return spec.positionalParameters().stream()
                .anyMatch(parameter ->
                        parameter.type() == Path.class || parameter.paramLabel().matches(".*(JAR|FILE).*"));
    }

    private static String words(OptionSpec option) {
        var words = new StringBuilder();
        for (String name : option.names()) {
            words.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
        }
        if (option.arity().max() > 0) {
            words.append(option.type() == Path.class ? " -r -F" : " -x");
        }
        return words + " -d " + quoted(firstSentence(option.description()));
    }

    /** Returns the first sentence of a help text, without markup or the final period. */
    private static String firstSentence(String[] texts) {
        String text = texts.length == 0
                ? ""
                : Ansi.OFF.string(texts[0].replaceAll("\\$\\{[^}]*}|%(?=%)", "").replace("%n", " "));
        int end = text.indexOf(". ");
        return end < 0 ? text.replaceAll("\\.$", "") : text.substring(0, end);
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
