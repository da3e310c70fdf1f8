package org.gridspace.cli.command.entry;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.Write;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.GridException;
import org.gridspace.failure.RequestDenied;
import org.jspecify.annotations.Nullable;

/** Writes the entries of a JSON stream to a space, in order and in batches. Confined to one thread. */
final class EntryLoader {
    private static final int BATCH_ENTRIES = 1_000;
    private static final int BATCH_BYTES = 1 << 20;

    /** The heap for entries that are read ahead, so that a new class gets types that suit many lines. */
    private static final long AHEAD_BYTES =
            Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

    private static final int AHEAD_ENTRIES = 10_000;

    private final SpaceClient space;
    private final EntryAssembler assembler;
    private final WriteTerms terms;
    private final @Nullable PrintWriter confirmations;
    private final List<Numbered<JsonEntry>> ahead = new ArrayList<>();
    private final List<Numbered<Object>> batch = new ArrayList<>();
    private long aheadBytes;
    private long batchBytes;
    private long passed;
    private int lastLine;
    private long ofLastLine;
    private long written;
    private long skipped;

    private record Numbered<T>(T entry, int line) {}

    /** @param confirmations receives a line for each entry that the space has stored or skipped; null for none */
    EntryLoader(SpaceClient space, EntryAssembler assembler, WriteTerms terms, @Nullable PrintWriter confirmations) {
        this.space = space;
        this.assembler = assembler;
        this.terms = terms;
        this.confirmations = confirmations;
    }

    /**
     * Returns the number of entries. After a bad line, exactly the entries before it have been written.
     *
     * @param usualClass the class of the lines that have only fields, or null
     * @param toPass the number of entries at the start that are not written
     */
    long load(InputStream in, @Nullable String usualClass, long toPass) throws IOException {
        var lines = new JsonLines(new FilterInputStream(in) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (available() == 0) { // the next line may be a long time away
                    drain();
                }
                return super.read(bytes, offset, length);
            }
        });
        try {
            for (Map<?, ?> object = lines.next(); object != null; object = lines.next()) {
                if (passed < toPass) {
                    passed++;
                    continue;
                }
                ahead.add(new Numbered<>(JsonEntry.of(object, usualClass), lines.line()));
                aheadBytes += lines.heapBytes();
                if (ahead.size() == AHEAD_ENTRIES || aheadBytes >= AHEAD_BYTES) {
                    drain();
                }
            }
        } catch (IllegalArgumentException | IOException | OutOfMemoryError e) {
            drain();
            throw badLine(
                    lines.hasStarted() || !(e instanceof IllegalArgumentException)
                            ? e
                            : new IllegalArgumentException(
                                    "the input is not JSON Lines, which would start with {;"
                                            + " convert CSV and other formats to one JSON object per line, and save it as UTF-8"),
                    lines.line());
        }
        drain();
        return written;
    }

    /** Writes all entries that have been read. */
    @SuppressWarnings("checkstyle:IllegalCatch") // the entries before the failed one must be written in any case
    private void drain() {
        List<Numbered<JsonEntry>> read = List.copyOf(ahead);
        List<JsonEntry> entries = read.stream().map(Numbered::entry).toList();
        ahead.clear();
        aheadBytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            Object entry;
            try {
                entry = assembler.assemble(entries.get(i), terms, entries.subList(i + 1, entries.size()));
            } catch (Exception | OutOfMemoryError e) {
                flush();
                throw badLine(e, read.get(i).line());
            }
            add(entry, read.get(i).line());
        }
        flush();
    }

    private CommandFailedException badLine(Throwable cause, int line) {
        long done = passed + written + skipped;
        return failure(
                cause instanceof IllegalArgumentException
                        ? new FailureReport(ExitCode.FAILED, String.valueOf(cause.getMessage()))
                        : FailureReport.of(cause),
                line,
                (line == lastLine ? ", including " + ofLastLine + " from this line" : "")
                        + (done == 0 ? "" : "; to continue after them, repeat the command with --skip " + done));
    }

    private void add(Object entry, int line) {
        batch.add(new Numbered<>(entry, line));
        ofLastLine = line == lastLine ? ofLastLine + 1 : 1;
        lastLine = line;
        batchBytes += ((PackedEntry) (entry instanceof Write write ? write.entry() : entry)).fields().length;
        if (batch.size() == BATCH_ENTRIES || batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    private void flush() {
        if (batch.isEmpty()) {
            return;
        }
        List<Boolean> outcomes;
        try {
            outcomes = send();
        } catch (CompletionException | GridException | IllegalArgumentException | OutOfMemoryError e) {
            FailureReport report = FailureReport.of(e);
            boolean isRefusal = e instanceof RequestDenied
                    || e.getCause() instanceof RequestRefused
                    || report.exitCode() == ExitCode.DENIED;
            throw failure(report, batch.get(0).line(), isRefusal ? "" : ", and perhaps the next " + batch.size());
        }
        written += Collections.frequency(outcomes, true);
        skipped += Collections.frequency(outcomes, false);
        if (confirmations != null) {
            confirm(outcomes, confirmations);
        }
        batch.clear();
        batchBytes = 0;
    }

    private void confirm(List<Boolean> outcomes, PrintWriter out) {
        for (int i = 0; i < outcomes.size(); i++) {
            out.print("{\"line\":" + batch.get(i).line() + ",\"written\":" + outcomes.get(i) + "}\n");
        }
        if (out.checkError()) { // which flushes
            throw failure(
                    new FailureReport(ExitCode.FAILED, "cannot print the confirmation"),
                    batch.get(0).line(),
                    "");
        }
    }

    /** Writes the batch, and returns for each entry whether it was stored rather than skipped. */
    private List<Boolean> send() {
        List<Object> all = batch.stream().map(Numbered::entry).toList();
        if (all.stream().noneMatch(Write.class::isInstance)) {
            List<PackedEntry> entries =
                    all.stream().map(PackedEntry.class::cast).toList();
            List<Long> leases = Collections.nCopies(batch.size(), terms.lease().toMillis());
            return Collections.nCopies(
                    space.writeAllPacked(entries, leases, 0).join().size(), true);
        }
        List<Write> writes = all.stream()
                .map(each -> each instanceof Write write ? write : terms.writeOf(each))
                .toList();
        return SpaceClients.typed(space).writeAll(writes);
    }

    /** Returns the number of entries whose key had already been written. */
    long skipped() {
        return skipped;
    }

    private CommandFailedException failure(FailureReport report, int line, String doubt) {
        return new CommandFailedException(
                report.exitCode(),
                "line " + line + ": " + report.line() + ". " + summary() + " before the error" + doubt);
    }

    String summary() {
        return QuantityFormat.count(written, "entry was written", "entries were written")
                + (skipped == 0 ? "" : " and " + skipped + " skipped");
    }
}
