package org.gridspace.server.engine.work;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;

/**
 * Dispatches the commands that carry calls and responses from remote transaction managers and participants. These
 * commands do not belong to a session.
 */
final class TwoPhaseCommitDispatcher implements TwoPhaseCommitCommand.Visitor<CommandOutcome> {
    private final ExternalTransactionParticipant externalParticipant;
    private final TransactionCoordinator coordinator;

    TwoPhaseCommitDispatcher(TransactionRequestHandler transactions) {
        externalParticipant = transactions.externalParticipant();
        coordinator = transactions.coordinator();
    }

    @Override
    public CommandOutcome prepareForeign(TwoPhaseCommitCommand.PrepareForeign command) {
        return externalParticipant.prepare(command);
    }

    @Override
    public CommandOutcome endForeign(TwoPhaseCommitCommand.EndForeign command) {
        return externalParticipant.end(command);
    }

    @Override
    public CommandOutcome managerIs(TwoPhaseCommitCommand.ManagerIs command) {
        externalParticipant.identified(command);
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome joined(TwoPhaseCommitCommand.Joined command) {
        externalParticipant.joined(command.transaction());
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome enlistFailed(TwoPhaseCommitCommand.EnlistFailed command) {
        externalParticipant.failed(command);
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome answered(TwoPhaseCommitCommand.Answered command) {
        externalParticipant.answered(command);
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome memberIs(TwoPhaseCommitCommand.MemberIs command) {
        coordinator.examined(command);
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome memberRefused(TwoPhaseCommitCommand.MemberRefused command) {
        coordinator.refused(command);
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome voted(TwoPhaseCommitCommand.Voted command) {
        coordinator.voted(command);
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome told(TwoPhaseCommitCommand.Told command) {
        coordinator.told(command);
        return new CommandOutcome.Done();
    }
}
