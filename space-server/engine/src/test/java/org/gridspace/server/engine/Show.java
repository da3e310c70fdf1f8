package org.gridspace.server.engine;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;

/** Formats commands and outcomes for failure messages, and compares outcomes by content. */
final class Show {
    private Show() {}

    static String of(Map<Command.Origin, CommandOutcome> completions) {
        var text = new StringBuilder();
        completions.forEach((origin, outcome) ->
                text.append("; ").append(of(origin)).append(" → ").append(of(outcome)));
        return text.toString();
    }

    static String of(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Found found) {
            String held = found.transaction() == 0 ? "" : " held by " + found.transaction();
            return "Found " + found.entryId() + " type " + found.typeId() + held;
        } else if (outcome instanceof CommandOutcome.Committed committed) {
            return "Committed " + Arrays.toString(committed.entryIds());
        } else if (outcome instanceof CommandOutcome.Refused refused) {
            return refused.reason().toString();
        } else if (outcome instanceof CommandOutcome.Census census) {
            var text = new StringBuilder("Census");
            census.counts()
                    .forEach(count -> text.append(" ")
                            .append(count.type().className())
                            .append(" ")
                            .append(count.entries()));
            return text.toString();
        }
        return ofMany(outcome);
    }

    private static String ofMany(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.WrittenBatch written) {
            return "WrittenBatch " + Arrays.toString(written.entryIds()) + Arrays.toString(written.expiresAtMillis());
        } else if (outcome instanceof CommandOutcome.FoundBatch found) {
            return "FoundBatch " + ofEntries(found.entries());
        } else if (outcome instanceof CommandOutcome.Attempted attempted) {
            return attempted.entries().stream()
                    .map(each -> each.entry().entryId() + " held by " + each.transaction() + " after "
                            + each.failedAttempts() + " " + each.reason())
                    .collect(Collectors.joining(", ", "Attempted ", ""));
        } else if (outcome instanceof CommandOutcome.ContentsPage page) {
            String last = page.last() ? " last" : "";
            return "ContentsPage " + page.contents() + " until " + page.expiresAtMillis() + last
                    + ofEntries(page.entries());
        }
        return String.valueOf(outcome);
    }

    private static String ofEntries(List<FoundEntry> entries) {
        return entries.stream().map(entry -> " " + entry.entryId()).collect(Collectors.joining());
    }

    static String of(List<Completions.Event> events) {
        var text = new StringBuilder();
        for (Completions.Event event : events) {
            FoundEntry entry = event.entry();
            text.append(" [session ").append(event.session());
            text.append(" event ")
                    .append(event.number())
                    .append(" registration ")
                    .append(event.registration());
            text.append(" sequence ").append(event.sequenceNumber()).append(event.visibility() ? " visible" : "");
            text.append(entry == null ? "" : " entry " + entry.entryId()).append("]");
        }
        return text.toString();
    }

    static String of(Command command) {
        if (Asked.in(command) instanceof Request.Match match) {
            return of(((Command.OfSession) command).origin()) + " " + match.kind() + under(match.transaction())
                    + of(match.template()) + " wait " + match.timeoutMillis() + " hold " + match.holdMillis();
        } else if (Asked.in(command) instanceof Request.Write write) {
            return of(((Command.OfSession) command).origin()) + " WRITE" + under(write.transaction())
                    + of(write.entry());
        } else if (Asked.in(command) instanceof Request.Commit commit) {
            var entries = new StringBuilder();
            commit.lastWrites().forEach(entry -> entries.append(of(entry)));
            return of(((Command.OfSession) command).origin()) + " COMMIT " + commit.transaction() + entries;
        } else if (command instanceof IdempotentCommand.Acknowledge acknowledge) {
            return acknowledge.session() + " ACK " + acknowledge.floor() + Arrays.toString(acknowledge.above());
        }
        return command instanceof IdempotentCommand.DefineType define
                ? "DEFINE " + define.type().className()
                : ofRare(command);
    }

    private static String ofRare(Command command) {
        if (Asked.in(command) instanceof Request.TakeBatch take) {
            return of(((Command.OfSession) command).origin()) + " TAKE BATCH" + under(take.transaction())
                    + ofTemplates(take.templates()) + " wait " + take.timeoutMillis() + " most " + take.maxEntries();
        } else if (Asked.in(command) instanceof Request.WriteBatch write) {
            return of(((Command.OfSession) command).origin()) + " WRITE BATCH" + under(write.transaction())
                    + write.entries().stream().map(Show::of).toList();
        } else if (Asked.in(command) instanceof ClaimRequest.Claim claim) {
            return of(((Command.OfSession) command).origin()) + " CLAIM" + of(claim.template()) + " wait "
                    + claim.timeoutMillis() + " count " + claim.count() + "+" + claim.ahead() + " " + claim.retry();
        } else if (Asked.in(command) instanceof Request.OpenContents open) {
            return of(((Command.OfSession) command).origin()) + " OPEN" + under(open.transaction())
                    + ofTemplates(open.templates()) + " for " + open.leaseMillis() + " most " + open.maxEntries()
                    + " count " + open.count();
        } else if (Asked.in(command) instanceof Request.Register register) {
            return of(((Command.OfSession) command).origin()) + " REGISTER " + register.kind()
                    + under(register.transaction()) + ofTemplates(register.templates()) + " for "
                    + register.leaseMillis();
        }
        return command.toString();
    }

    private static String ofTemplates(List<EncodedTemplate> templates) {
        return templates.stream().map(Show::of).toList().toString();
    }

    private static String of(EncodedTemplate template) {
        var text = new StringBuilder(" type " + template.typeId() + " " + of(template.fields()));
        for (Condition condition : template.conditions()) {
            text.append(" ").append(condition.field()).append(" ").append(condition.comparison());
            text.append(" ").append(of(condition.value()));
        }
        return text.toString();
    }

    /** Returns whether two outcomes are equivalent, ignoring the message of a refusal. */
    static boolean same(CommandOutcome one, CommandOutcome other) {
        if (one instanceof CommandOutcome.Found mine && other instanceof CommandOutcome.Found its) {
            return mine.entryId() == its.entryId()
                    && mine.typeId() == its.typeId()
                    && mine.transaction() == its.transaction()
                    && Arrays.equals(mine.fields(), its.fields());
        } else if (one instanceof CommandOutcome.Committed mine && other instanceof CommandOutcome.Committed its) {
            return Arrays.equals(mine.entryIds(), its.entryIds());
        } else if (one instanceof CommandOutcome.Refused mine && other instanceof CommandOutcome.Refused its) {
            return mine.reason() == its.reason();
        }
        boolean many = one instanceof CommandOutcome.WrittenBatch
                || one instanceof CommandOutcome.FoundBatch
                || one instanceof CommandOutcome.Attempted
                || one instanceof CommandOutcome.ContentsPage;
        return many ? sameOfMany(one, other) : one.equals(other);
    }

    private static boolean sameOfMany(CommandOutcome one, CommandOutcome other) {
        List<FoundEntry> mine = entries(one);
        List<FoundEntry> its = entries(other);
        boolean same = of(one).equals(of(other)) && mine.size() == its.size();
        for (int i = 0; same && i < mine.size(); i++) {
            same = same(mine.get(i), its.get(i));
        }
        return same;
    }

    private static List<FoundEntry> entries(CommandOutcome outcome) {
        if (ReferenceClaims.withoutAttempts(outcome) instanceof CommandOutcome.FoundBatch found) {
            return found.entries();
        }
        return outcome instanceof CommandOutcome.ContentsPage page ? page.entries() : List.of();
    }

    private static boolean same(FoundEntry mine, FoundEntry its) {
        return mine.entryId() == its.entryId()
                && mine.typeId() == its.typeId()
                && Arrays.equals(mine.fields(), its.fields());
    }

    static boolean same(Completions.Event mine, Completions.Event its) {
        FoundEntry one = mine.entry();
        FoundEntry other = its.entry();
        boolean sameEntry = one == null || other == null ? one == other : same(one, other);
        return sameEntry && of(List.of(mine)).equals(of(List.of(its)));
    }

    private static String of(Command.Origin origin) {
        return origin.session() + "/" + origin.sequence();
    }

    private static String under(long transaction) {
        return transaction == 0 ? "" : " under " + transaction;
    }

    private static String of(NewEntry entry) {
        return " type " + entry.typeId() + " " + of(entry.fields()) + " for " + entry.leaseMillis();
    }

    private static String of(byte[] fields) {
        return new String(fields, StandardCharsets.ISO_8859_1)
                .replaceAll("[^ -~]", ".")
                .replaceAll("(long )+", "l+");
    }
}
