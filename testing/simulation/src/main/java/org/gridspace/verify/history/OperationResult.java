package org.gridspace.verify.history;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The result of an operation, as the client saw it. */
public sealed interface OperationResult extends Serializable {
    /** The operation succeeded and returned no value. */
    record Done() implements OperationResult {
        @Override
        public String toString() {
            return "ok";
        }
    }

    /** The numbers of the entries that were found; at least one. */
    record Found(List<Long> ids) implements OperationResult {
        /** Copies the list. */
        public Found {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            return ids.stream().map(id -> "#" + id).collect(Collectors.joining(", "));
        }
    }

    /** No entry matched. */
    record Nothing() implements OperationResult {
        @Override
        public String toString() {
            return "nothing";
        }
    }

    /** The client acquired the lock with the given fencing token. */
    record Granted(long token) implements OperationResult {
        @Override
        public String toString() {
            return "token " + token;
        }
    }

    /**
     * The client reacquired the lock after a wait, with the given fencing token. The wait ended with a signal or timed
     * out.
     */
    record Woken(long token, boolean signalled) implements OperationResult {
        @Override
        public String toString() {
            return (signalled ? "signalled" : "timed out") + ", token " + token;
        }
    }

    /** The listener is registered. The first event has the number {@code sequence + 1}. */
    record Registered(long sequence) implements OperationResult {
        @Override
        public String toString() {
            return "first event " + (sequence + 1);
        }
    }

    /**
     * A step on the shared heap succeeded, and the client has applied the changes of other clients.
     *
     * @param token the fencing token of the monitor that the step acquired; 0 if it acquired none
     * @param signalled whether a signal ended the wait
     * @param epoch the heap's latest change when the space replied
     * @param changes the change number of each step of other clients that the reply reports, by step number
     * @param seenAt the last change that the process now knows; another thread may already have received a later reply
     * @param seen the values of the cells that the process has cached: step numbers, or 0 for an empty cell
     */
    record Shared(
            long token,
            boolean signalled,
            long epoch,
            Map<Long, Long> changes,
            long seenAt,
            Map<SharedField, Long> seen)
            implements OperationResult {
        /** Copies the maps into sorted maps. */
        public Shared {
            changes = Collections.unmodifiableMap(new TreeMap<>(changes));
            seen = Collections.unmodifiableMap(new TreeMap<>(seen));
        }

        @Override
        public String toString() {
            return (token == 0 ? "" : (signalled ? "signalled, " : "") + "token " + token + ", ")
                    + "at " + epoch
                    + (changes.isEmpty() ? "" : ", changes " + changes)
                    + (seen.isEmpty() ? "" : ", sees " + seen + " at " + seenAt);
        }
    }

    /**
     * A step on the garbage-collected heap succeeded.
     *
     * @param found the requested nodes that exist, each with the nodes that it references
     * @param gone the requested nodes that do not exist
     */
    record Kept(Map<Long, List<Long>> found, List<Long> gone) implements OperationResult {
        /** Copies the collections and sorts the map. */
        public Kept {
            found = Collections.unmodifiableMap(new TreeMap<>(found));
            gone = List.copyOf(gone);
        }

        @Override
        public String toString() {
            return (found.isEmpty() ? "ok" : found.toString()) + (gone.isEmpty() ? "" : ", gone " + gone);
        }
    }

    /** The entry that was claimed, or the dead entries. */
    record Attempted(List<EntryState> entries) implements OperationResult {
        /** Copies the list. */
        public Attempted {
            entries = List.copyOf(entries);
        }

        @Override
        public String toString() {
            return entries.toString();
        }
    }

    /** An entry with the number of its failed attempts and, only if it is dead, the reason. */
    record EntryState(long id, int failures, String reason) implements Serializable {
        @Override
        public String toString() {
            return "#" + id + " after " + failures + " failures" + (reason.isEmpty() ? "" : ": " + reason);
        }
    }

    /** The request was refused or never sent, so it certainly had no effect. */
    record NotDone(String reason) implements OperationResult {
        @Override
        public String toString() {
            return "not done: " + reason;
        }
    }

    /** The request may or may not have taken effect, because the client died or lost its session. */
    record Unknown(String reason) implements OperationResult {
        @Override
        public String toString() {
            return "unknown: " + reason;
        }
    }

    /** Returns whether the space confirmed that it executed the request. */
    default boolean isSuccess() {
        return !(this instanceof NotDone) && !(this instanceof Unknown);
    }
}
