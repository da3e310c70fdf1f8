package org.gridspace.cli;

import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.cli.command.NodeSettings;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders picocli's model of the commands as the Markdown pages of the reference. */
final class CommandReference {
    private static final Pattern DEFAULT = Pattern.compile("\\s*Default: (.*?)\\.(?=\\s+[A-Z]|$)");
    private static final String GENERATED =
            "<!-- Generated from the help texts: ./gridspace test -Dupdate=true CommandReferenceTest -->\n";

    /** Options that several commands share, identified by the classes that declare them. */
    private record OptionGroup(String title, List<String> declaringClasses) {
        boolean contains(OptionSpec option) {
            return option.userObject() instanceof Member member
                    && declaringClasses.contains(member.getDeclaringClass().getSimpleName());
        }

        String link() {
            return "[%s](#%s-options)".formatted(title.toLowerCase(Locale.ROOT), title.toLowerCase(Locale.ROOT));
        }
    }

    private static final List<OptionGroup> GROUPS = List.of(
            new OptionGroup("Logging", List.of("BaseCommand")),
            new OptionGroup("Output", List.of("OutputOptions")),
            new OptionGroup("Network", List.of("BindOptions")),
            new OptionGroup("Discovery", List.of("NetworkOptions")),
            new OptionGroup("Connection", List.of("ConnectionOptions")),
            new OptionGroup("Local", List.of("LocalGridOptions")),
            new OptionGroup("Launch", List.of("LaunchOptions")),
            new OptionGroup("Access", List.of("AccessOptions")),
            new OptionGroup("Storage", List.of("StorageOptions")),
            new OptionGroup("Worker", List.of("WorkerOptions", "WorkerSharingOptions")));

    /** Commands that test or demonstrate Gridspace, with links to the pages that describe them. */
    private static final Map<String, String> DESCRIBED_ELSEWHERE = Map.of(
            "demo", "[Examples](../../examples/README.md)",
            "bench", "[Performance](performance.md)",
            "verify", "[Verification](../internals/verification.md)");

    /** The length from which a table row is replaced by a link if an earlier command has the same row. */
    private static final int LONG_ROW = 120;

    private CommandReference() {}

    static String commands(CommandLine root) {
        var page = new StringBuilder(GENERATED + """
                # Commands

                This page lists every `gridspace` command with its options. `gridspace help COMMAND` prints the same
                information. [Command-line conventions](command-line.md) describes the exit codes and the syntax of
                durations and sizes. Every command also accepts `--help`. Options that several commands share are
                listed once, under [Common options](#common-options).

                In a source checkout, the launcher has three more commands: `test` runs the [tests](../internals/testing.md),
                `javadoc` builds the [API reference](api.md), and `manual` builds this manual as a site.

                | Command | Purpose |
                |---|---|
                """);
        List<CommandSpec> commands = subcommands(root.getCommandSpec()).toList();
        for (CommandSpec command : commands) {
            page.append("| %s | %s |\n"
                    .formatted(link(command), cell(command.usageMessage().header()[0])));
        }
        page.append(commonOptions(commands));
        Map<String, CommandSpec> printed = new HashMap<>();
        for (CommandSpec command : commands) {
            page.append("\n## " + command.qualifiedName() + "\n");
            String elsewhere = DESCRIBED_ELSEWHERE.get(command.name());
            page.append(
                    elsewhere == null
                            ? introduction(command) + footer(command) + arguments(command, printed)
                            : "\nSee %s. `gridspace help %s` lists the arguments and options.\n"
                                    .formatted(elsewhere, command.name()));
        }
        return page.toString();
    }

    static String nodeSettings(List<OptionSpec> options) {
        return GENERATED + """
                # Node settings

                This page lists every setting of a node. In the settings file, write one `NAME = VALUE` per line. On the
                command line, write `gridspace node --NAME VALUE`, with `true` or `false` for `yes` or `no`. The command
                line takes precedence over the file.
                [Run a node](../operations/node.md) says where the file is and when changes take effect.
                [Command-line conventions](command-line.md#durations-and-sizes) describes durations and sizes.

                | Setting | Value | Description | Default |
                |---|---|---|---|
                """
                + options.stream()
                        .map(option -> "| `%s` | `%s` | %s | %s |\n"
                                .formatted(
                                        option.longestName().substring(2),
                                        option.typeInfo().isBoolean() ? "yes\\|no" : cell(option.paramLabel()),
                                        description(option),
                                        defaultValue(option)))
                        .collect(Collectors.joining());
    }

    /** Returns the default as the help states it, or an empty string if the help states none. */
    static String defaultValue(ArgSpec argument) {
        Matcher stated = DEFAULT.matcher(String.join(" ", argument.description()));
        if (stated.find()) {
            return cell(stated.group(1));
        }
        if (argument.isPositional() && !argument.required()) {
            return "none";
        }
        return argument.required() ? "required" : argument.typeInfo().isBoolean() ? "off" : "";
    }

    private static Stream<CommandSpec> subcommands(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden() && !DESCRIBED_ELSEWHERE.containsKey(parent.name()))
                .flatMap(command -> Stream.concat(Stream.of(command), subcommands(command)));
    }

    private static String commonOptions(List<CommandSpec> commands) {
        var section = new StringBuilder("\n## Common options\n\nEach command below names the groups that it takes.\n");
        List<String> nodeSettings = rows(NodeSettings.options().stream());
        for (OptionGroup group : GROUPS) {
            List<List<String>> variants = commands.stream()
                    .map(command -> rows(options(command).filter(group::contains)))
                    .filter(rows -> !rows.isEmpty())
                    .distinct()
                    .toList();
            if (variants.size() != 1) {
                throw new IllegalStateException("Expected one list of %s options for all commands, but found %s"
                        .formatted(group.title(), variants));
            }
            List<String> rows = variants.get(0);
            section.append("\n### " + group.title() + " options\n")
                    .append(nodeSettings.containsAll(rows) ? asNodeSettings(rows) : table(rows));
        }
        return section.toString();
    }

    private static String asNodeSettings(List<String> rows) {
        return rows.stream()
                .map(row -> row.replaceFirst("(?s).*?(--[\\w-]+).*", "`$1`"))
                .collect(Collectors.joining(
                        ", ", "\nSee the [node settings](node-settings.md) of the same names: ", ".\n"));
    }

    private static String introduction(CommandSpec command) {
        var section = new StringBuilder();
        for (String paragraph : command.usageMessage().description()) {
            boolean isOutput = paragraph.startsWith("READY ");
            section.append(isOutput ? "\n    " + paragraph.strip() + "\n" : "\n" + markdown(paragraph) + "\n");
        }
        return section.toString();
    }

    /** Renders the command's footer, except for the list of examples, which only the help creates. */
    private static String footer(CommandSpec command) {
        if (command.usageMessage().footer().length == 0) {
            return "";
        }
        String footer = (command.usageMessage().footerHeading()
                        + String.join("\n", command.usageMessage().footer()))
                .replace("%n", "\n")
                .replace("%%", "%")
                .stripTrailing()
                .replaceFirst("^\n+", "");
        return "\n```text\n" + footer + "\n```\n";
    }

    /** Renders the command's arguments. {@code printed} maps the rows so far to their first commands. */
    private static String arguments(CommandSpec command, Map<String, CommandSpec> printed) {
        List<String> rows = new ArrayList<>();
        command.positionalParameters().forEach(each -> rows.add(row(each.paramLabel(), each)));
        rows.addAll(rows(options(command).filter(option -> GROUPS.stream().noneMatch(g -> g.contains(option)))));
        rows.replaceAll(row -> {
            CommandSpec earlier = printed.putIfAbsent(row, command);
            return earlier == null || row.length() < LONG_ROW
                    ? row
                    : row.replaceFirst(" \\| .* \\| ", " | As for " + link(earlier) + ". | ");
        });
        String groups = GROUPS.stream()
                .filter(group -> options(command).anyMatch(group::contains))
                .map(OptionGroup::link)
                .collect(Collectors.joining(", "));
        return (rows.isEmpty() ? "" : table(rows))
                + (groups.isEmpty() ? "" : "\nCommon options: " + groups + ".\n")
                + (settingsOf(command).isEmpty()
                        ? ""
                        : "\nEvery [node setting](node-settings.md) is also an option: `--NAME VALUE`.\n");
    }

    /** Returns the command's visible options, except the node settings, which have their own page. */
    private static Stream<OptionSpec> options(CommandSpec command) {
        List<OptionSpec> settings = settingsOf(command);
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .filter(option -> !settings.contains(option));
    }

    private static List<OptionSpec> settingsOf(CommandSpec command) {
        CommandSpec settings = command.mixins().get("node");
        return settings == null ? List.of() : settings.options();
    }

    private static List<String> rows(Stream<OptionSpec> options) {
        return options.map(option -> row(usage(option), option)).toList();
    }

    private static String table(List<String> rows) {
        return "\n| Argument or option | Description | Default |\n|---|---|---|\n" + String.join("", rows);
    }

    private static String link(CommandSpec command) {
        String name = command.qualifiedName();
        return "[`%s`](#%s)".formatted(name, name.replace(' ', '-'));
    }

    private static String usage(OptionSpec option) {
        return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
    }

    private static String row(String usage, ArgSpec argument) {
        return "| `%s` | %s | %s |\n"
                .formatted(usage.replace("|", "\\|"), description(argument), defaultValue(argument));
    }

    private static String description(ArgSpec argument) {
        return cell(DEFAULT.matcher(String.join(" ", argument.description())).replaceFirst(""));
    }

    private static String cell(String text) {
        return markdown(text).replace("|", "\\|");
    }

    private static String markdown(String help) {
        return help.replace("%n", " ")
                .replace("%%", "%")
                .replace("<", "&lt;")
                .replaceAll("\\s+", " ")
                .strip();
    }
}
