package org.gridspace.console.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.codec.ValueText;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.console.output.Table;
import org.gridspace.viewer.sight.Entries;
import org.gridspace.viewer.sight.SpaceSight;
import org.gridspace.viewer.sight.WaitLine;
import org.gridspace.viewer.words.Amounts;
import org.gridspace.viewer.words.Verdict;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace why}: why a take waits, or would. */
@Command(
        name = "why",
        mixinStandardHelpOptions = true,
        header = "Says why a take waits, or would.",
        description = {
            "Says why a take of CLASS with these fields would wait, and shows the entries that come closest. Without CLASS: who waits in SPACE, and why."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class WhyCommand extends GridCommand {
    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "SPACE", description = "The space's name.")
    private String space;

    @Parameters(index = "1", arity = "0..1", paramLabel = "CLASS", description = "The entry class, or a superclass.")
    private @Nullable String className;

    @Parameters(
            index = "2..*",
            paramLabel = "field=[type:]value",
            description = {
                "A field that must have this value. Without a type the value has that of the field.",
                FieldText.TYPES
            })
    private List<String> fields = new ArrayList<>();

    @Option(names = "--read", description = "Ask about a read: it may have what others have read, too.")
    private boolean read;

    @Override
    public Integer call() throws Exception {
        try (GridLookup grid = network.lookup(err());
                var sight = new SpaceSight(space, grid.sighted())) {
            grid.awaitSpace(space);
            sight.space();
            sight.refresh();
            if (className == null) {
                var waits = sight.allWaits();
                if (waits.isEmpty()) {
                    sight.requireSeen();
                }
                printWaits(waits);
            } else {
                var entries = new Entries(sight);
                List<Entries.Typed> typed =
                        fields.stream().map(WhyCommand::typed).toList();
                printVerdict(Answer.of(entries.filter(className, typed)
                        .thenCompose(filter -> SpaceSight.asked(() -> sight.why(filter, !read)))));
            }
        }
        return ExitCode.DONE.number();
    }

    private static Entries.Typed typed(String argument) {
        int equals = argument.indexOf('=');
        if (equals <= 0) {
            throw Misuse.of("'" + argument + "' is not of the form field=value or field=type:value");
        }
        String field = argument.substring(0, equals);
        String value = argument.substring(equals + 1);
        int colon = value.indexOf(':');
        return colon > 0 && isTyped(value.substring(0, colon), value.substring(colon + 1))
                ? new Entries.Typed(field, "is", value.substring(0, colon), value.substring(colon + 1))
                : new Entries.Typed(field, "is", "", value);
    }

    /** Whether what stands before a colon is a type; where only similar to a type's name, it may be text as well. */
    private static boolean isTyped(String type, String value) {
        if (ValueText.className(type).isPresent()) {
            return true;
        }
        try {
            return ValueText.typeMeant(type).isPresent() && ValueText.parse(type, value).length > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void printVerdict(Verdict verdict) {
        PrintWriter out = out();
        if (output.json()) {
            Json.print(out, verdict);
            return;
        }
        out.println(verdict.says());
        if (!verdict.more().isEmpty()) {
            out.println(verdict.more());
        }
        if (!verdict.nearest().isEmpty()) {
            out.println();
            var header = new ArrayList<>(List.of("NUMBER"));
            header.addAll(verdict.fields());
            var table = new Table(header.toArray(String[]::new));
            for (Verdict.Near near : verdict.nearest()) {
                var line = new ArrayList<>(List.of(near.entry() == 0 ? "asked for" : Long.toString(near.entry())));
                for (String cell : near.cells()) {
                    line.add(cell.isEmpty() ? near.entry() == 0 ? "any" : "-" : cell);
                }
                table.add(line.toArray(String[]::new));
            }
            table.print(out);
        }
        out.flush();
    }

    private static String says(WaitLine wait) {
        boolean isNew = wait.sinceMillis() >= 0 && wait.sinceMillis() < WaitLine.NEW_MILLIS;
        return !wait.says().isEmpty()
                ? wait.says()
                : isNew ? "It has only begun to wait." : "Too many wait for different things to look at them all.";
    }

    private void printWaits(List<WaitLine> waits) {
        PrintWriter out = out();
        if (output.json()) {
            Json.print(out, Json.object("waits", waits));
            return;
        }
        if (waits.isEmpty()) {
            out.println("Nobody waits.");
        }
        for (WaitLine wait : waits) {
            out.println(wait.who() + (wait.count() > 1 ? " (" + Amounts.count(wait.count()) + " times)" : "") + ": "
                    + wait.wanted()
                    + (wait.sinceMillis() < 0 ? "" : ", for " + Amounts.time(wait.sinceMillis())));
            out.println("  " + says(wait));
        }
        out.flush();
    }
}
