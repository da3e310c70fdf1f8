package org.gridspace.grid.report;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.grid.space.UnusableEntryDetector;
import org.gridspace.grid.state.JobSettings;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.WorkNames;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.travel.LibrarySetting;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.WithheldNames;
import org.jspecify.annotations.Nullable;

/**
 * Collects the output of a job's tasks from the space and shows it in the master. Thread-safe.
 *
 * <p>{@value #PENDING} take requests are always pending, so the lines of long tasks arrive while the tasks run. A
 * task's last output enters the space just before its result, and replies arrive in the order in which the space sent
 * them. When a result has arrived, its output has therefore either arrived too or is still in the space, from where
 * {@link #complete} fetches it. No request is made for a task that printed nothing. Lines are shown by a thread that
 * exits when it is idle.
 */
public final class TaskOutputCollector {
    private static final System.Logger LOG = System.getLogger(TaskOutputCollector.class.getName());
    private static final int PENDING = 4;
    private static final int MAX_CHARACTERS = 1 << 20;
    private static final int SHORT_NAME = 8;
    private static final int MAX_CLEARED = 1_000;
    private static final int MAX_NOTICES = 1_000;
    private static final int MAX_REMEMBERED = 256;
    private static final long RETRY_MILLIS = 500;
    private static final long FETCH_SECONDS = 10;
    private static final long READING_SECONDS = 1;
    private static final long IDLE_SECONDS = 5;

    private final SpaceClient client;
    private final UUID job;
    private final String name;
    private final JobSettings options;
    private final Consumer<String> out;
    private final JobLogWriter log;
    private final Set<PendingMatch<OutputEntry>> pending = ConcurrentHashMap.newKeySet();
    /**
     * For each attempt, a future that completes when its last lines have arrived. Removed when the result has been
     * handled.
     */
    private final Map<Attempt, CompletableFuture<@Nullable Void>> ended = new ConcurrentHashMap<>();

    private final Queue<ReceivedOutput> arrived = new ConcurrentLinkedQueue<>(); // in the order sent by the space
    /** The hash codes of the shown lines about withheld names and changed copies. */
    @GuardedBy("this")
    private final Set<Integer> notices = new HashSet<>();

    /**
     * Identifies the latest entries. If the session expires, as when the program is frozen, the space restores the entries
     * that it has sent in the meantime, although the program still receives them.
     */
    @GuardedBy("itself")
    private final Set<EntryKey> taken = new LinkedHashSet<>();

    /** The ID alone is not enough, because a space that has lost writes reuses IDs. */
    private record EntryKey(long id, @Nullable Integer task, int textHash) {}

    private final IntFunction<@Nullable TaskFuture<?>> futures;
    private final WorkNames names;
    private final ThreadPoolExecutor display;
    private volatile boolean printed;
    private volatile boolean stopped;

    /** One run of a task on one worker. A task may run on several workers. */
    private record Attempt(int number, @Nullable String worker) {}

    /** Output of a task, and the future that stores it for the program. */
    private record ReceivedOutput(
            OutputEntry entry, @Nullable TaskFuture<?> future) {}

    /**
     * Creates the collector for one job.
     *
     * @param futures returns the future of an unfinished task by its number
     * @param out prints the lines, above the progress bar if there is one
     * @param log stores the lines for inspection clients
     */
    public TaskOutputCollector(
            SpaceClient client,
            UUID job,
            String name,
            JobSettings options,
            IntFunction<@Nullable TaskFuture<?>> futures,
            WorkNames names,
            Consumer<String> out,
            JobLogWriter log) {
        this.futures = futures;
        this.names = names;
        this.client = client;
        this.job = job;
        this.name = Texts.cleaned(name, DeathCertificate.MAX_LINE);
        this.options = options;
        this.out = out;
        this.log = log;
        this.display = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.named("gridspace-output-" + name));
        display.allowCoreThreadTimeOut(true);
    }

    /** Starts collecting output, if it is wanted. Called once, before the first task is sent. */
    public void start() {
        if (!options.sendsOutput()) {
            return;
        }
        for (int i = 0; i < PENDING; i++) {
            requestOutput();
        }
    }

    private void requestOutput() {
        if (stopped) {
            return;
        }
        PendingMatch<OutputEntry> match = client.take(OutputEntry.template(job), Long.MAX_VALUE);
        pending.add(match);
        match.future().whenComplete((found, failure) -> onTakeCompleted(match, found, failure));
        if (stopped) {
            match.withdraw();
        }
    }

    /**
     * Handles the reply to a take and starts the next take.
     *
     * @param found the reply, or null if the request failed
     */
    private void onTakeCompleted(
            PendingMatch<OutputEntry> match, @Nullable Optional<OutputEntry> found, @Nullable Throwable failure) {
        pending.remove(match);
        if (found != null && found.isPresent()) {
            OutputEntry entry = found.get();
            arrived(entry, match.entryId(), entry.number == null ? null : futures.apply(entry.number));
            display.execute(() -> {
                show();
                requestOutput();
            });
        } else if (UnusableEntryDetector.caused(failure)) {
            display.execute(this::requestOutput);
        } else if (!stopped && !client.isClosed()) {
            CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, display)
                    .execute(this::requestOutput);
        }
    }

    /** Queues received output for display. Called in the order of the replies. */
    private void arrived(OutputEntry entry, long id, @Nullable TaskFuture<?> future) {
        synchronized (taken) {
            if (!taken.add(new EntryKey(id, entry.number, Objects.hashCode(entry.text)))) {
                return;
            } else if (taken.size() > MAX_REMEMBERED) {
                taken.remove(taken.iterator().next());
            }
        }
        printed = true;
        arrived.add(new ReceivedOutput(entry, future));
        if (entry.number != null && Boolean.TRUE.equals(entry.last)) {
            ended(new Attempt(entry.number, entry.worker)).complete(null);
        }
    }

    /** Blocks until all output of the task that produced the result has been shown. */
    public void complete(ResultEntry result, TaskFuture<?> future) {
        if (!options.sendsOutput() || result.number == null || result.lastOutput == null) {
            return;
        }
        var attempt = new Attempt(result.number, result.worker);
        CompletableFuture<@Nullable Void> last = ended(attempt);
        boolean more = true;
        while (more && !last.isDone()) {
            more = fetch(result.number, future);
        }
        await(last);
        ended.remove(attempt);
        show();
    }

    private CompletableFuture<@Nullable Void> ended(Attempt attempt) {
        return ended.computeIfAbsent(attempt, key -> new CompletableFuture<>());
    }

    /** Stops tracking the output of a result that was not accepted. */
    public void discard(ResultEntry result) {
        if (result.number != null) {
            ended.remove(new Attempt(result.number, result.worker));
        }
    }

    /**
     * Waits briefly for a task's last lines when none are left in the space. They are either in a reply that another
     * thread is reading, or were lost with their host.
     */
    private static void await(CompletableFuture<@Nullable Void> last) {
        try {
            last.get(READING_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "The last output lines of a task were lost", e);
        }
    }

    /**
     * Fetches one of a task's remaining output entries from the space. Returns false if there is none or the space does
     * not respond.
     */
    private boolean fetch(int number, TaskFuture<?> future) {
        try {
            PendingMatch<OutputEntry> match = client.take(OutputEntry.template(job, number), 0);
            return match.future()
                    .thenApply(found -> {
                        found.ifPresent(entry -> arrived(entry, match.entryId(), future));
                        return found.isPresent();
                    })
                    .get(FETCH_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot fetch the output of task " + number + " of job " + name, e);
            return UnusableEntryDetector.caused(e);
        }
    }

    @SuppressWarnings("GuardedBy") // the lambda runs at once, under the lock
    private synchronized void show() {
        for (ReceivedOutput next = arrived.poll(); next != null; next = arrived.poll()) {
            Long leftOut = next.entry().leftOut;
            if (leftOut != null && leftOut < 0) {
                if (next.future() != null) {
                    names.onSlow(next.future(), ~leftOut);
                }
                continue;
            }
            String text = text(next.entry());
            if (next.future() != null) {
                next.future()
                        .printed(
                                text.contains(ControlEntry.STACK_LINE)
                                        ? text.replaceAll("(?m)^" + ControlEntry.STACK_LINE + ".*\n", "")
                                        : text);
            }
            String worker = Texts.cleaned(String.valueOf(next.entry().worker), SHORT_NAME);
            log.add(next.entry().number + " " + worker + " ", text);
            if (options.showsOutput()) {
                String heading = "[" + name + " " + next.entry().number + " @" + worker + "] ";
                out.accept(text.lines()
                        .filter(line -> !isRepeatedNotice(line) && !line.startsWith(ControlEntry.STACK_LINE))
                        .map(line -> heading + line + "\n")
                        .collect(Collectors.joining()));
            }
        }
    }

    /** Returns whether another sandbox process has already reported the same difference from threads. */
    @GuardedBy("this")
    private boolean isRepeatedNotice(String line) {
        return (line.startsWith(WithheldNames.NOTICE)
                        || line.startsWith(ProgramEnvironment.NOT_APPLIED)
                        || line.startsWith(ProgramEnvironment.SANDBOX_NOTICE)
                        || line.startsWith(LibrarySetting.WARNING))
                && (notices.size() < MAX_NOTICES ? !notices.add(line.hashCode()) : notices.contains(line.hashCode()));
    }

    /**
     * Returns the untrusted text of an entry without terminal control characters, followed by a note if output was
     * omitted.
     */
    private static String text(OutputEntry entry) {
        String text = entry.text == null ? "" : entry.text;
        long leftOut = (entry.leftOut == null ? 0 : entry.leftOut) + Math.max(0, text.length() - MAX_CHARACTERS);
        String clean = Texts.cleanedLines(text, MAX_CHARACTERS);
        if (leftOut <= 0) {
            return clean;
        }
        String between = clean.isEmpty() || clean.endsWith("\n") ? "" : "\n";
        return clean + between + String.format("(%,d more bytes of output were omitted)\n", leftOut);
    }

    /** Stops collecting and removes the job's unread output from the space. */
    public void stop() {
        stopped = true;
        pending.forEach(PendingMatch::withdraw);
        if (printed) {
            client.clear(OutputEntry.template(job), MAX_CLEARED);
        }
    }
}
