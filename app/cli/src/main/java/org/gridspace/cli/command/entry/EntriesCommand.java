package org.gridspace.cli.command.entry;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.command.OneSpaceCommand;
import picocli.CommandLine.Parameters;

/** Base class of the commands that select entries with {@code SPACE CLASS [CONDITION...]}. Each declares its own CLASS. */
public abstract class EntriesCommand extends OneSpaceCommand {
    @Parameters(
            index = "2..*",
            paramLabel = "CONDITION",
            description = {ConditionArguments.SYNTAX, FieldArgument.TYPES})
    private List<String> conditions = new ArrayList<>();

    /** Parses the conditions. A malformed one fails the command with exit code 2. */
    public final ConditionArguments conditions() {
        return ConditionArguments.parse(conditions);
    }

    /** Parses the conditions, and reads {@code field==x} as a comparison with the text {@code =x}. */
    final ConditionArguments lenientConditions() {
        return ConditionArguments.parse(conditions.stream()
                .map(each -> each.replaceFirst("^([^=!<>]+)==", "$1=string:="))
                .toList());
    }
}
