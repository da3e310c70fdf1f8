package org.gridspace.cli.command.entry;

import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.entry.PackedEntry;
import picocli.CommandLine.Parameters;

/** Base class of the commands, such as {@code count} and {@code remove}, that apply one query to the entries in all states. */
public abstract class QueryCommand extends EntriesCommand {
    @Parameters(
            index = "1",
            paramLabel = "CLASS",
            description = "Entry class or one of its superclasses; java.lang.Object matches every entry.")
    public String className;

    /** Applies the query and prints the result. */
    public abstract void apply(SpaceClient client, Query<?> query);

    public final int run(ConditionChecker.Doubts doubts) throws Exception {
        ConditionArguments wanted = conditions().forTemplate();
        try (GridLookup grid = network.lookup(space, this);
                SpaceClient client = grid.connect(space)) {
            KnownEntryTypes types = KnownEntryTypes.awaitNamed(client, className, 0);
            if (types.named(className).isEmpty()) {
                throw new CommandFailedException(
                        ExitCode.FAILED, "the space has no class " + className + types.hint(className));
            }
            PackedTemplate template =
                    new ConditionChecker(client, types, className, wanted, doubts, this::warn).template();
            apply(client, SpaceClients.query(template, PackedEntry.class, entry -> entry));
            out().flush();
            return ExitCode.DONE.number();
        }
    }
}
