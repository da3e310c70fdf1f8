package org.gridspace.grid;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.job.LogEntry;
import org.gridspace.vocabulary.Moment;
import org.jspecify.annotations.Nullable;

/**
 * Leaves what a job's tasks have printed in the space, for people who ask there: the last mebibyte of it. Lines are gathered, and small entries are replaced by larger ones, so that
 * a task that prints costs no request. Thread-safe; what the space refuses is missing there, and nowhere else.
 */
final class JobLog {
    /** An entry gets no more lines once it has so many characters, and a line isn't longer. */
    static final int PART = 16 << 10;
    /** More characters are neither kept in the space nor gathered for it. */
    static final int MOST = 1 << 20;

    private final @Nullable SpaceClient client;
    private final UUID job;
    private final long leaseMillis;
    private final Deque<String> gathered = new ArrayDeque<>(); // guarded by this, as all below
    private final Deque<Part> kept = new ArrayDeque<>();
    private int charactersGathered;
    private int charactersKept;
    private long next; // the number of the next line
    private Moment renewed = Moment.now();

    /** Lines from a certain one on, as they stand in the space. */
    private record Part(long first, long end, String text, CompletableFuture<SpaceLease> lease) {}

    /** @param client null if nobody is to ask */
    JobLog(@Nullable SpaceClient client, UUID job, long leaseMillis) {
        this.client = client;
        this.job = job;
        this.leaseMillis = leaseMillis;
    }

    /** A task has printed these lines; each gets the heading. */
    synchronized void add(String heading, String text) {
        if (client == null) {
            return;
        }
        text.lines().forEach(line -> {
            String whole = heading + (line.length() > PART ? line.substring(0, PART) + " …" : line) + "\n";
            gathered.add(whole);
            next++;
            charactersGathered += whole.length();
        });
        while (charactersGathered > MOST && gathered.size() > 1) {
            charactersGathered -= gathered.remove().length();
        }
    }

    /** Whether something has been printed that isn't in the space, or there's something to renew. */
    synchronized boolean isDue(Moment now) {
        return !gathered.isEmpty() || !kept.isEmpty() && now.nanosSince(renewed) > leaseMillis * 1_000_000 / 3;
    }

    /** Whether anything was ever printed. */
    synchronized boolean isUsed() {
        return next > 0;
    }

    /** Brings what was gathered into the space. Answers what has to be done before the process may end. */
    synchronized CompletableFuture<?> flush(Moment now) {
        List<CompletableFuture<?>> written = new ArrayList<>();
        while (client != null && !gathered.isEmpty()) {
            written.add(write(client));
        }
        if (now.nanosSince(renewed) > leaseMillis * 1_000_000 / 3) {
            renewed = now;
            kept.forEach(part -> part.lease.thenAccept(lease -> lease.renewAsync(leaseMillis)));
        }
        return CompletableFuture.allOf(written.toArray(CompletableFuture[]::new));
    }

    /** Writes one entry: the last one with more lines, or a new one. */
    private CompletableFuture<?> write(SpaceClient to) {
        long first = next - gathered.size();
        Part last = kept.peekLast();
        boolean goesOn = last != null && last.end == first && last.text.length() < PART;
        var text = new StringBuilder(goesOn ? last.text : "");
        while (!gathered.isEmpty() && text.length() < PART) {
            String line = gathered.remove();
            charactersGathered -= line.length();
            text.append(line);
        }
        LogEntry entry = LogEntry.template(job);
        entry.first = goesOn ? last.first : first;
        entry.text = text.toString();
        CompletableFuture<SpaceLease> lease = to.write(entry, leaseMillis);
        if (goesOn) {
            kept.removeLast();
            charactersKept -= last.text.length();
            lease.thenRun(() -> last.lease.thenAccept(SpaceLease::cancelAsync));
        }
        kept.add(new Part(entry.first, next - gathered.size(), entry.text, lease));
        charactersKept += text.length();
        while (charactersKept > MOST && kept.size() > 1) {
            Part oldest = kept.remove();
            charactersKept -= oldest.text.length();
            oldest.lease.thenAccept(SpaceLease::cancelAsync);
        }
        return lease;
    }
}
