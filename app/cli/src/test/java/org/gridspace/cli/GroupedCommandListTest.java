package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupedCommandListTest {
    @Test
    void groups_always_containEveryCommandExactlyOnce() {
        Set<String> commands = GridspaceCommand.commandLine("").getSubcommands().keySet();
        List<String> grouped = GroupedCommandList.GROUPS.stream()
                .flatMap(group -> group.commands().stream())
                .toList();
        assertThat(grouped).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(commands);
    }

    @Test
    void help_withoutCommand_listsEachCommandUnderItsHeading() {
        List<String> expected = new ArrayList<>();
        for (GroupedCommandList.Group group : GroupedCommandList.GROUPS) {
            expected.add("");
            expected.add(group.heading() + ":");
            expected.addAll(group.commands());
        }
        String help = Ran.gridspace("help").out();
        List<String> withoutSummaries = help.lines()
                .map(line -> line.replaceFirst("^  ([a-z]+) +[A-Z].*", "$1"))
                .toList();
        assertThat(withoutSummaries).containsSequence(expected).doesNotContain("Commands:");
        assertThat(Ran.gridspace("--help").out()).isEqualTo(help);
    }

    @Test
    void help_ofACommandWithSubcommands_isNotGrouped() {
        assertThat(Ran.gridspace("keys", "--help").out())
                .contains("Commands:", "  revoke")
                .doesNotContain("Getting started:");
    }
}
