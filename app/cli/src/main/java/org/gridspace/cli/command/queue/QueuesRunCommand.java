package org.gridspace.cli.command.queue;

import org.gridspace.admin.action.QueueActions;
import org.gridspace.admin.action.UnknownSubject;
import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.command.OneSpaceCommand;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.client.Schedule;
import org.gridspace.client.SpaceClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace queues run}. */
@Command(
        name = "run",
        header = "Run a schedule once now.",
        description =
                "Make SCHEDULE due now, unless it already is. Its later times stay. A program that has declared the"
                        + " schedule writes its entry, so the command does not wait for that.")
public final class QueuesRunCommand extends OneSpaceCommand {
    @Parameters(index = "1", paramLabel = "SCHEDULE", description = "Name of the schedule, as `queues` lists it.")
    private String schedule;

    @Override
    public Integer call() throws Exception {
        QueuesCommand.refuseArgumentsBefore(spec());
        if (schedule.isEmpty() || schedule.length() > Schedule.MAX_NAME_LENGTH) {
            throw UsageErrors.of("the name of a schedule has 1 to " + Schedule.MAX_NAME_LENGTH + " characters");
        }
        try (GridLookup grid = network.lookup(space, this);
                SpaceClient client = grid.connect(space)) {
            new QueueActions(client).runSchedule(schedule);
        } catch (UnknownSubject e) {
            throw new CommandFailedException(
                    ExitCode.FAILED, "the space has no schedule '" + schedule + "'; `gridspace queues` lists them");
        }
        if (output.json()) {
            Json.print(out(), Json.object("schedule", schedule, "state", "due"));
        } else {
            out().println("the schedule " + schedule + " is due now");
            out().flush();
        }
        return ExitCode.DONE.number();
    }
}
