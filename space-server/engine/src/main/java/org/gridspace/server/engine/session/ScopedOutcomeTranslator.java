package org.gridspace.server.engine.session;

import java.util.Arrays;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.FoundEntry;

/**
 * Translates the IDs in a command's outcome into the private IDs that a scoped session (the restricted session of a
 * task) sees. Outcomes that are returned unchanged either contain no IDs or are never sent to a scoped session.
 */
record ScopedOutcomeTranslator(SessionScope scope) implements CommandOutcome.Visitor<CommandOutcome> {
    @Override
    public CommandOutcome found(CommandOutcome.Found outcome) {
        return new CommandOutcome.Found(entry(outcome.entry()), 0);
    }

    @Override
    public CommandOutcome foundBatch(CommandOutcome.FoundBatch outcome) {
        return new CommandOutcome.FoundBatch(
                outcome.entries().stream().map(this::entry).toList());
    }

    @Override
    public CommandOutcome written(CommandOutcome.Written outcome) {
        return new CommandOutcome.Written(scope.outwardEntry(outcome.entryId()), outcome.expiresAtMillis());
    }

    @Override
    public CommandOutcome writtenBatch(CommandOutcome.WrittenBatch outcome) {
        return new CommandOutcome.WrittenBatch(entries(outcome.entryIds()), outcome.expiresAtMillis());
    }

    @Override
    public CommandOutcome committed(CommandOutcome.Committed outcome) {
        return new CommandOutcome.Committed(entries(outcome.entryIds()));
    }

    @Override
    public CommandOutcome begun(CommandOutcome.Begun outcome) {
        return new CommandOutcome.Begun(scope.outwardTransaction(outcome.transaction()), outcome.expiresAtMillis());
    }

    @Override
    public CommandOutcome settled(CommandOutcome.Settled outcome) {
        return outcome;
    }

    @Override
    public CommandOutcome registered(CommandOutcome.Registered outcome) {
        return outcome;
    }

    @Override
    public CommandOutcome inherited(CommandOutcome.Inherited outcome) {
        return outcome;
    }

    @Override
    public CommandOutcome attempted(CommandOutcome.Attempted outcome) {
        return outcome;
    }

    @Override
    public CommandOutcome contentsPage(CommandOutcome.ContentsPage outcome) {
        return outcome;
    }

    @Override
    public CommandOutcome lockGranted(CommandOutcome.LockGranted outcome) {
        return outcome;
    }

    @Override
    public CommandOutcome done(CommandOutcome.Done outcome) {
        return outcome;
    }

    @Override
    public CommandOutcome nothingFound(CommandOutcome.NothingFound outcome) {
        return outcome;
    }

    @Override
    public CommandOutcome withdrawn(CommandOutcome.Withdrawn outcome) {
        return outcome;
    }

    private FoundEntry entry(FoundEntry entry) {
        return new FoundEntry(
                scope.outwardEntry(entry.entryId()), scope.outwardType(entry.typeId()), entry.fields(), entry.stored());
    }

    private long[] entries(long[] ids) {
        return Arrays.stream(ids).map(scope::outwardEntry).toArray();
    }
}
