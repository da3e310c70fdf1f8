package org.gridspace.server.transaction;

import java.util.function.Consumer;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;

/** Submits transaction commands to the service of a space. Thread-safe. */
@FunctionalInterface
public interface CommandSubmitter {
    /**
     * Submits a command. The receiver gets the outcome on the service's thread, or is never called if the space closes
     * first.
     */
    void submit(TwoPhaseCommitCommand command, Consumer<CommandOutcome> receiver);
}
