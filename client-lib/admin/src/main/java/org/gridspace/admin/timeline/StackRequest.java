package org.gridspace.admin.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.jini.core.entry.Entry;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.common.Texts;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.LogEntry;

/**
 * Asks once for the stacks of a job's running tasks. Workers add the stacks to the output of their tasks, from where the
 * job's program copies them into the job's log. Confined to one thread.
 */
public final class StackRequest {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_LINES = 5_000;

    private final int request;

    /** The lines of the stacks that have not ended yet, by the task's number and worker. */
    private final Map<String, List<String>> unfinished = new HashMap<>();

    private long nextLine;
    private int received;

    /** The stacks of a task's threads, starting with the task's own thread. */
    public record Stack(int task, String worker, List<String> lines) {}

    private StackRequest(int request) {
        this.request = request;
    }

    /** Returns a request for all running tasks. */
    public static StackRequest ofAll() {
        return new StackRequest(ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE));
    }

    /** Returns a request for the tasks that have run for some time, so that the others do not fill the job's log. */
    public static StackRequest ofSlow(int seconds) {
        int choices = ControlEntry.STACK_REQUESTS_PER_SECOND;
        return new StackRequest(-Math.max(1, Math.min(seconds, MAX_SECONDS)) * choices
                - ThreadLocalRandom.current().nextInt(choices));
    }

    /** Returns whether a line of a job's log answers a request {@link #ofSlow}, and is therefore not shown as output. */
    public static boolean isHidden(String line) {
        int text = line.indexOf(' ', line.indexOf(' ') + 1) + 1;
        return line.startsWith(ControlEntry.STACK_LINE + "-", text);
    }

    /** Passes on the answers until the expected number has arrived, for a few seconds at most, and returns their number. */
    public int send(TypedSpace space, UUID job, int expected, Consumer<Stack> receiver) throws InterruptedException {
        BlockingQueue<Entry> incoming = new LinkedBlockingQueue<>();
        try (TypedSpace.Watch watch =
                space.watch(List.of(Query.of(LogEntry.class).where("job").is(job)), incoming::add)) {
            space.write(ControlEntry.showStacks(job, request), Duration.ofMillis(ControlEntry.STACKS_LEASE_MILLIS));
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            while (received < Math.max(1, expected)
                    && deadline - System.nanoTime() > 0
                    && incoming.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS) instanceof LogEntry log) {
                read(log, receiver);
            }
        }
        return received;
    }

    /** An entry of the output may repeat the lines of the one before it. */
    private void read(LogEntry log, Consumer<Stack> receiver) {
        long number = log.first == null ? nextLine : log.first;
        String mark = " " + ControlEntry.STACK_LINE + request + " ";
        for (String line : String.valueOf(log.text).lines().toList()) {
            int at = number >= 0 && number < nextLine ? -1 : line.indexOf(mark);
            number++;
            if (at > 0) {
                add(
                        Texts.cleaned(line.substring(0, at), at),
                        Texts.cleaned(line.substring(at + mark.length()), line.length()),
                        receiver);
            }
        }
        nextLine = Math.max(nextLine, number);
    }

    private void add(String source, String text, Consumer<Stack> receiver) {
        List<String> lines = unfinished.computeIfAbsent(source, first -> new ArrayList<>());
        String[] parts = source.split(" ", 2);
        if (text.isEmpty() && parts.length == 2 && parts[0].matches("\\d{1,9}")) {
            unfinished.remove(source);
            received++;
            receiver.accept(new Stack(Integer.parseInt(parts[0]), parts[1], lines));
        } else if (!text.isEmpty() && lines.size() < MAX_LINES) {
            lines.add(text);
        }
    }
}
