package org.gridspace.cli.command.entry;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.EntryUnusable;

/** Prints entries as JSON Lines, and reports those that have no such form. Confined to one thread. */
public final class EntryExport {
    private static final int MAX_WARNINGS = 10;

    private final BaseCommand command;
    private final Map<String, Set<EntryType>> versions = new HashMap<>();
    private long omitted;

    public EntryExport(BaseCommand command) {
        this.command = command;
    }

    /** Returns whether the output has accepted the whole entry. */
    public boolean printAndFlush(PackedEntry entry) {
        long omittedBefore = omitted;
        if (!command.out().checkError()) {
            print(entry);
        }
        return !command.out().checkError() && omitted == omittedBefore; // checkError flushes
    }

    public void print(PackedEntry entry) {
        Set<EntryType> seen = versions.computeIfAbsent(entry.type().className(), name -> new HashSet<>());
        seen.add(entry.type().isOpen() ? EntryType.ANY : entry.type()); // the open versions count as one
        try {
            command.out()
                    .print(Json.escaped(new String(EntryJson.line(entry, seen.size() > 1), StandardCharsets.UTF_8)));
        } catch (EntryUnusable e) {
            if (++omitted <= MAX_WARNINGS) {
                command.warn(Texts.cleaned(String.valueOf(e.getMessage()), DeathCertificate.MAX_LINE));
            }
        }
    }

    /** Fails the command if an entry was omitted. */
    public void finish() {
        command.out().flush();
        if (omitted > 0) {
            throw new CommandFailedException(
                    ExitCode.FAILED, "the output lacks " + omitted + " of the matching entries");
        }
    }
}
