package org.gridspace.verify.processes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.gridspace.verify.client.ClientEvent;
import org.gridspace.verify.history.BrokenSession;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.HistoryRecorder;
import org.gridspace.verify.processes.ClientEventTimeline.TimelineEntry;

/**
 * Merges the events of several client processes into one history. The processes share one monotonic clock. Confined to
 * one thread.
 */
final class HistoryMerger {
    private static final long SESSIONS_PER_CLIENT = 1_000;

    /** Allows for rounding, and for the drift of the space's wall clock from the monotonic clock. */
    private static final long CLOCK_ERROR_MILLIS = 10;

    private final List<TimelineEntry> entries;
    private final Set<Integer> exitedClients;
    private final HistoryRecorder recorder = new HistoryRecorder(this::millis);
    private final Map<Long, ClientEvent.Told> ends = new HashMap<>();
    private final Map<Long, Integer> numbers = new HashMap<>();
    private final Map<Integer, Integer> lastSessions = new HashMap<>();
    private long now;

    HistoryMerger(List<TimelineEntry> entries, Set<Integer> exitedClients) {
        this.entries = new ArrayList<>(entries);
        this.entries.sort(Comparator.comparingLong(TimelineEntry::nanos));
        this.exitedClients = exitedClients;
    }

    private long millis() {
        return TimeUnit.NANOSECONDS.toMillis(now - entries.get(0).nanos());
    }

    History history() {
        recorder.allowClockAhead(CLOCK_ERROR_MILLIS);
        for (TimelineEntry entry : entries) {
            if (entry.event() instanceof ClientEvent.Told told) {
                ends.put(told.operation(), told);
            }
        }
        for (TimelineEntry entry : entries) {
            now = entry.nanos();
            replay(entry);
        }
        exitedClients.forEach(
                client -> broken(client, lastSessions.getOrDefault(client, 1), "the client process exited"));
        return recorder.history();
    }

    private void replay(TimelineEntry entry) {
        if (entry.event() instanceof ClientEvent.Asked asked) {
            int client = entry.client();
            noteSession(client, asked.session());
            numbers.put(asked.operation(), recorder.invoked(client, session(client, asked), asked.action()));
        } else if (entry.event() instanceof ClientEvent.Told told) {
            noteSession(entry.client(), told.session());
            Integer number = numbers.get(told.operation());
            if (number != null) {
                recorder.responded(number, told.result());
            }
        } else {
            recorder.note(entry.note());
        }
    }

    private void noteSession(int client, int session) {
        for (int lost = lastSessions.getOrDefault(client, session); lost < session; lost++) {
            broken(client, lost, "the client lost the session");
        }
        lastSessions.merge(client, session, Math::max);
    }

    private void broken(int client, int session, String reason) {
        recorder.broken(new BrokenSession(client * SESSIONS_PER_CLIENT + session, Long.MAX_VALUE, reason));
    }

    /**
     * Returns the session number for an operation. If the client lost its session during the operation, it is unknown
     * which session replied, so the operation gets a separate session that is also marked as broken.
     */
    private long session(int client, ClientEvent.Asked asked) {
        ClientEvent.Told told = ends.get(asked.operation());
        if (told == null || told.session() == asked.session()) {
            return client * SESSIONS_PER_CLIENT + asked.session();
        }
        recorder.broken(new BrokenSession(
                -asked.operation(), Long.MAX_VALUE, "the client lost the session during the operation"));
        return -asked.operation();
    }
}
