package org.gridspace.cli.command;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.Write;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.GridException;
import org.gridspace.failure.RequestDenied;
import org.jspecify.annotations.Nullable;

/** Writes the entries of a JSON stream to a space, in order and in batches. Confined to one thread. */
final class EntryLoader {
    private static final int BATCH_ENTRIES = 1_000;
    private static final int BATCH_BYTES = 1 << 20;

    private final SpaceClient space;
    private final EntryAssembler assembler;
    private final WriteTerms terms;
    private final List<Object> batch = new ArrayList<>();
    private long batchBytes;
    private int firstLine;
    private int lastLine;
    private long ofLastLine;
    private long written;
    private long skipped;

    EntryLoader(SpaceClient space, EntryAssembler assembler, WriteTerms terms) {
        this.space = space;
        this.assembler = assembler;
        this.terms = terms;
    }

    /**
     * Returns the number of entries. After a bad line, exactly the entries before it have been written.
     *
     * @param usualClass the class of the lines that have only fields, or null
     */
    long load(InputStream in, @Nullable String usualClass) throws Exception {
        var lines = new JsonLines(new FilterInputStream(in) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (available() == 0) { // the next line may be a long time away
                    flush();
                }
                return super.read(bytes, offset, length);
            }
        });
        try {
            for (Map<?, ?> object = lines.next(); object != null; object = lines.next()) {
                add(assembler.assemble(JsonEntry.of(object, usualClass), terms), lines.line());
            }
        } catch (IllegalArgumentException | IOException | ExecutionException | GridException | OutOfMemoryError e) {
            flush();
            throw failure(
                    e instanceof IllegalArgumentException
                            ? new FailureReport(ExitCode.FAILED, String.valueOf(e.getMessage()))
                            : FailureReport.of(e),
                    lines.line(),
                    lines.line() == lastLine ? ", including " + ofLastLine + " from this line" : "");
        }
        flush();
        return written;
    }

    private void add(Object entry, int line) {
        firstLine = batch.isEmpty() ? line : firstLine;
        batch.add(entry);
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
        try {
            long fresh = send();
            written += fresh;
            skipped += batch.size() - fresh;
        } catch (CompletionException | GridException e) {
            FailureReport report = FailureReport.of(e);
            boolean isRefusal = e instanceof RequestDenied
                    || e.getCause() instanceof RequestRefused
                    || report.exitCode() == ExitCode.DENIED;
            throw failure(report, firstLine, isRefusal ? "" : ", and perhaps the next " + batch.size());
        }
        batch.clear();
        batchBytes = 0;
    }

    /** Writes the batch, and returns the number of entries that were not skipped. */
    private long send() {
        if (batch.stream().noneMatch(Write.class::isInstance)) {
            List<PackedEntry> entries =
                    batch.stream().map(PackedEntry.class::cast).toList();
            List<Long> leases = Collections.nCopies(batch.size(), terms.lease().toMillis());
            return space.writeAllPacked(entries, leases, 0).join().size();
        }
        List<Write> writes = batch.stream()
                .map(each -> each instanceof Write write ? write : terms.writeOf(each))
                .toList();
        return Collections.frequency(SpaceClients.typed(space).writeAll(writes), true);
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
        return written
                + (written == 1 ? " entry was written" : " entries were written")
                + (skipped == 0 ? "" : " and " + skipped + " skipped");
    }
}
