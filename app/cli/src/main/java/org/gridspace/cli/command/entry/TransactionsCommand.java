package org.gridspace.cli.command.entry;

import java.util.List;
import org.gridspace.admin.entry.SpaceEditor;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.admin.wait.TransactionSummary;
import org.gridspace.cli.command.Confirmation;
import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.command.OneSpaceCommand;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.common.QuantityFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code gridspace transactions}, which lists the open transactions of a space or aborts one. */
@Command(
        name = "transactions",
        header = "List the open transactions of a space, or abort one.",
        description = {
            "List the open transactions in SPACE, oldest first. For each one, show the client that"
                    + " owns it, when that client was last active, and which entries it holds."
        })
public final class TransactionsCommand extends OneSpaceCommand {
    @Option(
            names = "--abort",
            paramLabel = "TRANSACTION",
            description = "Number of the transaction to abort, or a unique prefix of it. The"
                    + " transaction can belong to any client. The command asks for"
                    + " confirmation. Default: none; only list the transactions.")
    private @Nullable String transactionToAbort;

    @Option(names = "--yes", description = "Abort without asking for confirmation. Default: off.")
    private boolean yes;

    @Override
    public Integer call() throws Exception {
        if (yes && transactionToAbort == null) {
            throw UsageErrors.of("--yes requires --abort TRANSACTION");
        }
        try (GridLookup grid = network.lookup(space, this);
                var poller = new SpacePoller(space, grid.consoleSpaces())) {
            grid.awaitSpace(space);
            List<TransactionSummary> open = poller.transactions();
            if (transactionToAbort == null) {
                print(open);
                return ExitCode.DONE.number();
            }
            TransactionSummary chosen = chosen(transactionToAbort, open);
            if (!yes && !confirmAbort(chosen)) {
                throw new CommandFailedException(
                        ExitCode.FAILED, "nothing was aborted, because the abort was not confirmed");
            }
            new SpaceEditor(poller).abort(Long.parseLong(chosen.transaction()));
            printAborted(chosen);
        }
        return ExitCode.DONE.number();
    }

    private static TransactionSummary chosen(String number, List<TransactionSummary> open) {
        List<TransactionSummary> found = open.stream()
                .filter(each -> each.transaction().startsWith(number))
                .toList();
        return found.stream()
                .filter(each -> found.size() == 1 || each.transaction().equals(number))
                .findFirst()
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.FAILED,
                        found.isEmpty()
                                ? "no open transaction matches " + number + "; omit --abort to list them"
                                : QuantityFormat.count(found.size()) + " transaction numbers start with " + number
                                        + "; specify more digits"));
    }

    private boolean confirmAbort(TransactionSummary chosen) {
        String consequences =
                chosen.holder().description() + " (" + chosen.holder().life() + ") " + chosen.does()
                        + " in this transaction. Aborting returns the entries that it has taken"
                        + " and discards the entries that it has written.";
        return Confirmation.ask("--abort", err(), consequences, "Abort it?");
    }

    private void printAborted(TransactionSummary chosen) {
        if (output.json()) {
            Json.print(out(), Json.object("aborted", chosen.transaction()));
        } else {
            out().println("transaction " + chosen.transaction() + " was aborted");
            out().flush();
        }
    }

    private void print(List<TransactionSummary> open) {
        if (output.json()) {
            Json.print(out(), Json.object("transactions", open));
            return;
        }
        var table = new Table("TRANSACTION", "CLIENT", "SINCE", "LEFT", "KEEPS", "LAST SIGN OF LIFE");
        for (TransactionSummary each : open) {
            table.add(
                    each.transaction(),
                    each.holder().description(),
                    each.sinceMillis() < 0 ? "" : QuantityFormat.time(each.sinceMillis()),
                    QuantityFormat.time(each.leftMillis()),
                    each.entry() == 0 ? "" : each.what(),
                    each.holder().life());
        }
        table.print(out());
    }
}
