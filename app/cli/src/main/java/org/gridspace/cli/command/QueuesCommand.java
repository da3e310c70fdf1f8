package org.gridspace.cli.command;

import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.common.DurationParser;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.ClaimRequest.Throttle;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code gridspace queues}, whose subcommands change how the entries of a class are claimed. */
@Command(
        name = "queues",
        mixinStandardHelpOptions = true,
        header = "Pause, resume or limit the consumers of a class.",
        description = "The setting binds all consumers of the class and its subclasses, and stays in the space.",
        subcommands = {QueuesCommand.Pause.class, QueuesCommand.Resume.class, QueuesCommand.Limit.class})
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class QueuesCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: pause, resume or limit");
    }

    /** Base class of the subcommands. */
    abstract static class Change extends BaseCommand {
        @Mixin
        private LookupOptions network;

        @Mixin
        private OutputOptions output;

        @Parameters(index = "0", paramLabel = "SPACE", description = "Name of the space.")
        private String space;

        @Parameters(index = "1", paramLabel = "CLASS", description = "Entry class or one of its superclasses.")
        private String className;

        /** @param state the words that describe the class afterwards */
        final int apply(Throttle.Kind kind, int claims, long periodMillis, String state) throws Exception {
            try (GridLookup grid = network.lookup(space, this);
                    SpaceClient client = grid.connect(space)) {
                KnownEntryTypes types = KnownEntryTypes.awaitNamed(client, className, 0);
                if (types.named(className).contains(EntryType.ANY)) {
                    throw UsageErrors.of(className + " is not an entry class; name one such as com.acme.Order");
                } else if (types.named(className).isEmpty()) {
                    throw new CommandFailedException(
                            ExitCode.FAILED, "the space has no class " + className + types.hint(className));
                }
                SpaceClients.throttle(client, className, kind, claims, periodMillis);
            }
            out().println(
                            output.json()
                                    ? Json.text(Json.object("class", className, "state", state))
                                    : className + " is " + state);
            out().flush();
            return ExitCode.DONE.number();
        }
    }

    /** Implements {@code gridspace queues pause}. */
    @Command(
            name = "pause",
            mixinStandardHelpOptions = true,
            header = "Stop the claims of a class.",
            description = "Entries that have been claimed are still handled. Writes, reads and plain takes go on.")
    public static final class Pause extends Change {
        @Override
        public Integer call() throws Exception {
            return apply(Throttle.Kind.PAUSE, 0, 0, "paused");
        }
    }

    /** Implements {@code gridspace queues resume}. */
    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            header = "End the pause of a class.",
            description = "The limit of the class stays.")
    public static final class Resume extends Change {
        @Override
        public Integer call() throws Exception {
            return apply(Throttle.Kind.RESUME, 0, 0, "resumed");
        }
    }

    /** Implements {@code gridspace queues limit}. */
    @Command(
            name = "limit",
            mixinStandardHelpOptions = true,
            header = "Limit the claims of a class per time.",
            description = "The limit holds for all consumers together. Each attempt is a claim.")
    public static final class Limit extends Change {
        private static final Pattern RATE = Pattern.compile("(\\d{1,9}) */ *(\\d?)(.+)");

        @Parameters(index = "2", paramLabel = "RATE", description = "Claims per time, such as 5/s or 100/1m, or none.")
        private String rate;

        @Override
        public Integer call() throws Exception {
            if (rate.equalsIgnoreCase("none")) {
                return apply(Throttle.Kind.LIMIT, 0, 0, "not limited");
            }
            Matcher parts = RATE.matcher(rate.strip());
            if (!parts.matches()) {
                throw UsageErrors.of("'" + rate + "' is no rate; write it as 5/s, 100/1m or none");
            }
            int claims = Integer.parseInt(parts.group(1));
            String period = (parts.group(2).isEmpty() ? "1" : parts.group(2)) + parts.group(3);
            long periodMillis =
                    UsageErrors.validate(() -> DurationParser.parse(period)).toMillis();
            if (claims == 0 || !Throttle.isValid(claims, periodMillis)) {
                throw UsageErrors.of("a limit must allow 1 to " + Throttle.MAX_CLAIMS
                        + " claims in a period of 1ms to 366d; `queues pause` allows none");
            }
            return apply(Throttle.Kind.LIMIT, claims, periodMillis, "limited to " + claims + " per " + period);
        }
    }
}
