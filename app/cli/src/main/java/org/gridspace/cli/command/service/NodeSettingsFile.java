package org.gridspace.cli.command.service;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.node.Node;
import org.gridspace.cli.node.NodeConfig;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.SpellingSuggester;
import org.gridspace.disk.TextFileDecoder;
import org.gridspace.disk.UserFolder;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Reads a node's settings file, which consists of {@code name = value} lines that correspond to {@link NodeOptions}.
 * Command-line options override the file. Immutable.
 *
 * @param isNamed whether the user specified the file, in which case it must exist
 * @param given the command-line options with their values
 */
public record NodeSettingsFile(Path file, boolean isNamed, Map<String, List<String>> given) implements Node.Settings {
    private static final int MAX_BYTES = 64 << 10;
    private static final int MAX_SETTINGS = 256;
    private static final Pattern LINE = Pattern.compile("(?:--)?([\\w-]+)\\s*[=:]\\s*(.*)");
    private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1\\s*(#.*)?");
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");

    /** One setting, translated into an option. */
    private record Line(int number, String option, String value) {}

    @Override
    public NodeConfig read() throws IOException {
        List<Line> lines = lines();
        try {
            return plan(lines);
        } catch (CommandFailedException e) {
            String why = String.valueOf(e.getMessage());
            for (int i = lines.size() - 1; i >= 0; i--) {
                List<Line> others = new ArrayList<>(lines);
                Line suspect = others.remove(i);
                if (!why.equals(validationError(others))) {
                    throw errorAtLine(suspect.number, why.replaceAll("(^|[ '])--(?=[a-z])", "$1"));
                }
            }
            throw e;
        }
    }

    private String validationError(List<Line> lines) {
        try {
            plan(lines);
            return "";
        } catch (CommandFailedException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private NodeConfig plan(List<Line> lines) {
        List<String> words = new ArrayList<>();
        given.forEach((option, values) -> values.forEach(value -> words.add(option + "=" + value)));
        lines.stream()
                .filter(line -> !given.containsKey(line.option))
                .forEach(line -> words.add(line.option + "=" + line.value));
        var options = new NodeOptions();
        try {
            new CommandLine(options).parseArgs(words.toArray(String[]::new));
        } catch (ParameterException e) {
            throw UsageErrors.of(
                    e.getArgSpec() instanceof OptionSpec option
                                    && option.auxiliaryTypes().length > 0
                                    && e.getCause() instanceof CommandLine.TypeConversionException cause
                            ? option.longestName() + ": "
                                    + String.valueOf(cause.getMessage())
                                            .replaceFirst("is not an? (int|long)$", "is not an integer")
                            : String.valueOf(e.getMessage()));
        }
        return options.toConfig();
    }

    private List<Line> lines() throws IOException {
        CommandSpec known = CommandSpec.forAnnotatedObject(new NodeOptions());
        List<String> texts = text().lines().map(String::strip).toList();
        List<Line> lines = new ArrayList<>();
        for (int number = 1; number <= texts.size(); number++) {
            String text = texts.get(number - 1);
            if (!text.isEmpty() && !text.startsWith("#")) {
                lines.add(line(number, text, known, lines));
            }
        }
        return lines;
    }

    private String text() throws IOException {
        if (!isNamed && !Files.exists(file)) {
            return "";
        } else if (Files.isDirectory(file)) {
            throw UsageErrors.of(file + " is a directory, not a settings file; specify the file, such as node.conf");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw UsageErrors.of(file + " is too large for a settings file: it has more than 64 KiB");
            }
            return TextFileDecoder.toText(file, bytes);
        }
    }

    private Line line(int number, String text, CommandSpec known, List<Line> before) {
        Matcher parts = LINE.matcher(text);
        if (!parts.matches()) {
            throw errorAtLine(number, "expected NAME = VALUE, such as slots = 2");
        } else if (before.size() == MAX_SETTINGS) {
            throw errorAtLine(number, "too many settings; the maximum is " + MAX_SETTINGS);
        }
        String name = parts.group(1).toLowerCase(Locale.ROOT).replace('_', '-');
        OptionSpec option = known.optionsMap().get("--" + name);
        if (option == null) {
            List<String> names = known.optionsMap().keySet().stream()
                    .map(each -> each.substring(2))
                    .toList();
            throw errorAtLine(
                    number,
                    "unknown setting '" + name + "'"
                            + SpellingSuggester.nearest(name, names)
                                    .map(near -> "; did you mean '" + near + "'?")
                                    .orElse("; run `gridspace help node` for a list"));
        }
        for (Line other : before) {
            if (!option.isMultiValue() && other.option.equals(option.longestName())) {
                throw errorAtLine(number, name + " is already set on line " + other.number);
            }
        }
        Matcher quoted = QUOTED.matcher(parts.group(2));
        String value = quoted.matches()
                ? quoted.group(2)
                : COMMENT.matcher(parts.group(2)).replaceFirst("").strip();
        if (value.isEmpty() || value.chars().anyMatch(Character::isISOControl)) {
            throw errorAtLine(number, name + " has an empty or invalid value");
        }
        return new Line(number, option.longestName(), normalizeValue(number, option, value));
    }

    /**
     * Normalizes a value: converts yes/no/on/off to booleans, resolves paths relative to the settings file, and
     * converts keywords to lower case.
     */
    private String normalizeValue(int number, OptionSpec option, String value) {
        if (option.typeInfo().isBoolean()) {
            return switch (value.toLowerCase(Locale.ROOT)) {
                case "yes", "true", "on" -> "true";
                case "no", "false", "off" -> "false";
                default ->
                    throw errorAtLine(number, option.longestName().substring(2) + " must be yes or no, not " + value);
            };
        } else if (value.matches("\\+?\\d+") && Set.of("--hold", "--idle-after").contains(option.longestName())) {
            return value + "ms"; // the stored settings of earlier releases must keep their meaning
        } else if (option.type() == Path.class) {
            try {
                return (value.startsWith("~/")
                                ? UserFolder.base().resolve(value.substring(2))
                                : file.resolveSibling(value))
                        .toString();
            } catch (IllegalArgumentException e) {
                throw errorAtLine(number, value + " is not a valid path on this system");
            }
        }
        return Set.of("none", "auto", "idle", "always", "lan", "all", "unlimited")
                                .contains(value.toLowerCase(Locale.ROOT))
                        && option.paramLabel().contains("|")
                ? value.toLowerCase(Locale.ROOT)
                : value;
    }

    private CommandFailedException errorAtLine(int number, String why) {
        return UsageErrors.of(file + ":" + number + ": " + why);
    }
}
