package org.gridspace.cli.command.queue;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.command.entry.EntryAssembler;
import org.gridspace.cli.command.entry.JsonEntry;
import org.gridspace.cli.command.entry.JsonLines;
import org.gridspace.cli.command.entry.WriteTerms;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.client.consumer.Verdict;
import org.jspecify.annotations.Nullable;

/** Reviews the verdicts on the command of {@code consume}, and converts its output to entries. Thread-safe. */
final class CommandResults {
    private final WriteTerms terms;
    private final Runnable stopConsumer;
    private volatile boolean hasStarted;
    private volatile @Nullable String startFailure;

    /** @param stopConsumer called on a thread of the consumer if the command cannot start */
    CommandResults(WriteTerms terms, Runnable stopConsumer) {
        this.terms = terms;
        this.stopConsumer = stopConsumer;
    }

    /** Stops the consumer if the command cannot start. Once it has succeeded, the entry is the likelier cause. */
    Verdict review(Verdict verdict, EntryAssembler assembler) {
        if (verdict instanceof Verdict.Handled handled) {
            hasStarted = true;
            Collection<?> results = handled.results();
            return !results.isEmpty() && results.iterator().next() instanceof byte[] output
                    ? entriesOfOutput(output, assembler)
                    : entriesOfAnswer(results, assembler);
        } else if (!hasStarted
                && verdict instanceof Verdict.Failed failed
                && failed.cause() == Verdict.Cause.CANNOT_START) {
            startFailure = failed.reason();
            stopConsumer.run();
            return new Verdict.Postponed("the command cannot start");
        }
        return verdict;
    }

    /** Throws a usage error if the consumer was stopped because the command cannot start. */
    void throwIfCannotStart() {
        if (startFailure != null) {
            throw UsageErrors.of("the command cannot start: " + startFailure
                    + "; check the names of its programs, and a script's #! line and line ends");
        }
    }

    private Verdict entriesOfOutput(byte[] output, EntryAssembler assembler) {
        List<Object> entries = new ArrayList<>();
        JsonLines lines = null;
        try {
            lines = new JsonLines(new ByteArrayInputStream(output));
            for (Map<?, ?> object = lines.next(); object != null; object = lines.next()) {
                entries.add(assembler.assemble(JsonEntry.of(object, null), terms));
            }
            return new Verdict.Handled(entries);
        } catch (Exception e) {
            return translate(e, "line " + (lines == null ? 1 : lines.line()) + " of the command's output");
        }
    }

    private Verdict entriesOfAnswer(Collection<?> objects, EntryAssembler assembler) {
        List<Object> entries = new ArrayList<>();
        try {
            for (Object object : objects) {
                entries.add(assembler.assemble(JsonEntry.of((Map<?, ?>) object, null), terms));
            }
            return new Verdict.Handled(entries);
        } catch (Exception e) {
            return translate(e, "result " + (entries.size() + 1) + " of the command's answer");
        }
    }

    /** A failure that the output has not caused postpones the entry. */
    private static Verdict translate(Exception e, String place) {
        return e instanceof IllegalArgumentException
                ? new Verdict.Failed(place + ": " + e.getMessage())
                : new Verdict.Postponed("cannot look up the classes of the command's output: "
                        + FailureReport.of(e).line());
    }
}
