package org.gridspace.cli.command;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.console.each.CommandOutcome;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.failure.GridUnavailable;
import org.jspecify.annotations.Nullable;

/** Converts what a command of {@code consume} has returned to entries, or to the exception that fails its attempt. Thread-safe. */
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

    List<Object> entriesOf(CommandOutcome outcome, EntryAssembler assembler) {
        if (outcome instanceof CommandOutcome.Failure failure) {
            throw failure(failure);
        }
        hasStarted = true;
        if (outcome instanceof StreamAnswer.Failed failed) {
            throw new EntryUnusable(failed.reason(), null);
        }
        return outcome instanceof StreamAnswer.Results answer
                ? entriesOfAnswer(answer, assembler)
                : entriesOfOutput(((CommandOutcome.Output) outcome).bytes(), assembler);
    }

    /** Stops the consumer if the command cannot start. Once it has succeeded, the entry is the likelier cause. */
    private RuntimeException failure(CommandOutcome.Failure failure) {
        if (hasStarted || !failure.cannotStart()) {
            return new EntryUnusable(failure.reason(), null);
        }
        startFailure = failure.reason();
        stopConsumer.run();
        return new GridUnavailable("the command cannot start", null); // postpones the entry
    }

    /** Throws a usage error if the consumer was stopped because the command cannot start. */
    void throwIfCannotStart() {
        if (startFailure != null) {
            throw UsageErrors.of("the command cannot start: " + startFailure
                    + "; check the names of its programs, and a script's #! line and line ends");
        }
    }

    private List<Object> entriesOfOutput(byte[] output, EntryAssembler assembler) {
        List<Object> entries = new ArrayList<>();
        JsonLines lines = null;
        try {
            lines = new JsonLines(new ByteArrayInputStream(output));
            for (Map<?, ?> object = lines.next(); object != null; object = lines.next()) {
                entries.add(assembler.assemble(JsonEntry.of(object, null), terms));
            }
            return entries;
        } catch (Exception e) {
            throw translate(e, "line " + (lines == null ? 1 : lines.line()) + " of the command's output");
        }
    }

    private List<Object> entriesOfAnswer(StreamAnswer.Results answer, EntryAssembler assembler) {
        List<Object> entries = new ArrayList<>();
        try {
            for (Map<?, ?> object : answer.entries()) {
                entries.add(assembler.assemble(JsonEntry.of(object, null), terms));
            }
            return entries;
        } catch (Exception e) {
            throw translate(e, "result " + (entries.size() + 1) + " of the command's answer");
        }
    }

    /** A failure that the output has not caused postpones the entry. */
    private static RuntimeException translate(Exception e, String place) {
        return e instanceof IllegalArgumentException || e instanceof CharConversionException
                ? new EntryUnusable(place + ": " + e.getMessage(), e)
                : new GridUnavailable(
                        "cannot look up the classes of the command's output: "
                                + FailureReport.of(e).line(),
                        e);
    }
}
