package org.gridspace.cli;

import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Renders the command list of {@code gridspace help}, grouped by purpose. */
final class GroupedCommandList {
    /** The groups in display order. Every top-level command must be in exactly one group. */
    static final List<Group> GROUPS = List.of(
            new Group("Getting started", List.of("demo", "new", "help", "completion")),
            new Group(
                    "Running programs",
                    List.of("run", "each", "jobs", "logs", "stack", "report", "cancel", "cache", "replay")),
            new Group(
                    "Running a grid",
                    List.of(
                            "node",
                            "tracker",
                            "space",
                            "worker",
                            "workers",
                            "peers",
                            "doctor",
                            "shares",
                            "replicas",
                            "backup",
                            "destroy")),
            new Group("Securing a grid", List.of("keys", "join", "access", "policy")),
            new Group(
                    "Reading and writing entries",
                    List.of("read", "take", "write", "watch", "consume", "count", "remove", "dead", "queues")),
            new Group("Inspecting a space", List.of("ls", "stats", "why", "history", "transactions", "console")),
            new Group("Testing Gridspace itself", List.of("bench", "verify")));

    private static final int INDENT = 2;

    /** A heading and the names of the commands that are listed under it. */
    record Group(String heading, List<String> commands) {}

    private GroupedCommandList() {}

    /** Replaces the flat command list in the help of {@code root}. The help of its subcommands is not affected. */
    static void install(CommandLine root) {
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, GroupedCommandList::render);
    }

    private static String render(Help help) {
        var text = new StringBuilder();
        for (Group group : GROUPS) {
            text.append(help.createHeading("%n" + group.heading() + ":%n"));
            text.append(renderCommands(help, group));
        }
        return text.toString();
    }

    /** Renders one row per command. The name column has the same width in all groups. */
    private static String renderCommands(Help help, Group group) {
        Map<String, CommandLine> commands = help.commandSpec().subcommands();
        int nameWidth = INDENT
                + commands.keySet().stream().mapToInt(String::length).max().orElse(0);
        int summaryWidth = help.commandSpec().usageMessage().width() - nameWidth;
        TextTable table = TextTable.forColumns(
                help.colorScheme(),
                new Column(nameWidth, INDENT, Column.Overflow.SPAN),
                new Column(summaryWidth, INDENT, Column.Overflow.WRAP));
        for (String name : group.commands()) {
            CommandLine command = commands.get(name);
            if (command != null) {
                String summary =
                        String.join(" ", command.getCommandSpec().usageMessage().header());
                table.addRowValues(
                        help.colorScheme().commandText(name), help.colorScheme().text(summary));
            }
        }
        return table.toString();
    }
}
