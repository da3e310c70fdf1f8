package org.gridspace.admin.session;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.BinaryOperator;
import org.gridspace.client.session.ClientName;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Tells from the sessions of a space whether a process is connected to it. The operating system closes the connections
 * of a killed process, so this shows a death long before any lease expires. Immutable.
 *
 * <p>A new leader knows the name of a client only after that client has reconnected. A name without a connection
 * therefore proves that the connection broke under the present leader. A missing name proves nothing as long as there
 * is a nameless session with blocked requests, which masters and workers have.
 */
public final class SpaceSessions {
    private static final Comparator<Answer.Client> LIVELINESS =
            Comparator.comparing(Answer.Client::connected).thenComparingLong(Answer.Client::untilMillis);

    private final Map<Process, Answer.Client> byProcess = new HashMap<>();
    private final Map<Long, Process> processes = new HashMap<>();
    private final UUID space;
    private final boolean isEveryoneNamed;
    private final long nowMillis;

    /** The state of a process, as its sessions show it. */
    public enum Presence {
        /** It has a connection. */
        CONNECTED,
        /** It has a session, but has lost its connection without closing that session. */
        DISCONNECTED,
        /** It has no session. */
        ABSENT,
        /** The sessions do not show its state. */
        UNKNOWN;

        public boolean isGone() {
            return this == DISCONNECTED || this == ABSENT;
        }
    }

    /** Identifies a process as in the name of its sessions. */
    public record Process(String id, String machine) {
        /** A session's name contains only the beginning of a long host name. */
        private static final int MAX_MACHINE_CHARS = 100;

        public Process {
            machine = machine.substring(0, Math.min(machine.length(), MAX_MACHINE_CHARS));
        }

        public static Process of(String clientName) {
            ClientName.Parsed name = ClientName.Parsed.parse(clientName);
            return new Process(name.process(), name.machine());
        }
    }

    /**
     * @param isComplete whether these are all clients of the space
     * @param nowMillis the space time
     */
    public SpaceSessions(UUID space, Collection<Answer.Client> clients, boolean isComplete, long nowMillis) {
        this.space = space;
        this.nowMillis = nowMillis;
        this.isEveryoneNamed =
                isComplete && clients.stream().noneMatch(client -> client.name().isEmpty() && client.waits() > 0);
        for (Answer.Client client : clients) {
            if (!client.name().isEmpty()) {
                Process process = Process.of(client.name());
                processes.put(client.client(), process);
                byProcess.merge(process, client, BinaryOperator.maxBy(LIVELINESS));
            }
        }
    }

    public Presence of(Process process) {
        Answer.Client client = byProcess.get(process);
        if (process.id.isEmpty()) {
            return Presence.UNKNOWN;
        } else if (client != null) {
            return client.connected() ? Presence.CONNECTED : Presence.DISCONNECTED;
        }
        return isEveryoneNamed ? Presence.ABSENT : Presence.UNKNOWN;
    }

    public UUID space() {
        return space;
    }

    public long nowMillis() {
        return nowMillis;
    }

    /** Returns the space time at which the session of a process expires unless it is renewed, or 0 if it has none. */
    public long untilMillis(Process process) {
        Answer.Client client = byProcess.get(process);
        return client == null ? 0 : client.untilMillis();
    }

    /** Returns the process that has the given session, or null if it is unknown. */
    @Nullable
    public Process holder(long client) {
        return processes.get(client);
    }
}
