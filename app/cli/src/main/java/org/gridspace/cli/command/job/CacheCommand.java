package org.gridspace.cli.command.job;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.gridspace.cache.CacheFolder;
import org.gridspace.cache.KeptFolders;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace cache}, which manages the results that programs keep on this machine. */
@Command(
        name = "cache",
        header = "List or clear the caches of results.",
        description = {
            "Manage the results that `run --cache`, `each --cache` and the job option cache keep on this machine.",
            "The action list shows the caches, and clear deletes one. After accept, the next run reuses the results of the previous code although the code has changed; values and settings must still be the same."
        })
public final class CacheCommand extends BaseCommand {
    private enum Action {
        LIST,
        CLEAR,
        ACCEPT
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            description = "One of list, clear and accept. Default: list.")
    private Action action = Action.LIST;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The cache, which is usually named after its job.")
    private String name = "";

    @Override
    public Integer call() throws IOException {
        if (action == Action.LIST) {
            return list();
        } else if (name.isEmpty() || !CacheFolder.named(name).exists()) {
            throw UsageErrors.of((name.isEmpty() ? "missing NAME" : "there is no cache named " + name)
                    + "; `gridspace cache list` shows the caches");
        } else if (action == Action.CLEAR) {
            CacheFolder.named(name).clear();
        } else {
            CacheFolder.named(name).accept();
            out().println("The next run reuses the results of the previous code");
        }
        return ExitCode.DONE.number();
    }

    private int list() {
        var table = new Table("NAME", "SIZE", "LAST USED");
        for (CacheFolder each : CacheFolder.all()) {
            if (!name.isEmpty() && !each.equals(CacheFolder.named(name))) {
                continue;
            }
            KeptFolders.Usage usage = KeptFolders.usageOf(each.path());
            table.add(
                    each.name(),
                    String.format(Locale.ROOT, "%,.1f MiB", usage.bytes() / (double) (1 << 20)),
                    timeOf(usage.used()));
        }
        table.print(out());
        return ExitCode.DONE.number();
    }

    static String timeOf(Instant time) {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).format(time.atZone(ZoneId.systemDefault()));
    }
}
