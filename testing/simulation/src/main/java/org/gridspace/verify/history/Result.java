package org.gridspace.verify.history;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a client was told. */
public sealed interface Result extends Serializable {
    /** It is so. */
    record Done() implements Result {
        @Override
        public String toString() {
            return "ok";
        }
    }

    /** These entries, by number, at least one. */
    record Found(List<Long> ids) implements Result {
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
    record Nothing() implements Result {
        @Override
        public String toString() {
            return "nothing";
        }
    }

    /** The lock is the client's, with this token. */
    record Granted(long token) implements Result {
        @Override
        public String toString() {
            return "token " + token;
        }
    }

    /** The lock is the client's again, with this token, and whether that is because of a signal. */
    record Woken(long token, boolean signalled) implements Result {
        @Override
        public String toString() {
            return (signalled ? "signalled" : "time is up") + ", token " + token;
        }
    }

    /** The listener will be told; the first event has the number after this one. */
    record Registered(long sequence) implements Result {
        @Override
        public String toString() {
            return "from " + (sequence + 1);
        }
    }

    /**
     * A step in the shared heap is done, and the client has taken in what others have changed.
     *
     * @param token of the monitor that it wanted; 0 if it hasn't got any
     * @param signalled whether a signal ended its wait
     * @param epoch which change was the heap's last when the space answered
     * @param changes which steps of others it was told of, each with the change that it was
     * @param seenAt up to which change the process knows the heap now: another thread may have had a later answer before
     * @param seen what it finds in the cells that it has, without asking: numbers of steps, 0 for nothing
     */
    record Shared(long token, boolean signalled, long epoch, Map<Long, Long> changes, long seenAt, Map<Cell, Long> seen)
            implements Result {
        /** Copies the maps, in order. */
        public Shared {
            changes = Collections.unmodifiableMap(new TreeMap<>(changes));
            seen = Collections.unmodifiableMap(new TreeMap<>(seen));
        }

        @Override
        public String toString() {
            return (token == 0 ? "" : (signalled ? "signalled, " : "") + "token " + token + ", ")
                    + "at " + epoch
                    + (changes.isEmpty() ? "" : ", news " + changes)
                    + (seen.isEmpty() ? "" : ", sees " + seen + " at " + seenAt);
        }
    }

    /**
     * A holder's step is done.
     *
     * @param found the nodes that it looked at and that are there, each with those that it refers to
     * @param gone the others that it looked at
     */
    record Kept(Map<Long, List<Long>> found, List<Long> gone) implements Result {
        /** Copies the collections, in order. */
        public Kept {
            found = Collections.unmodifiableMap(new TreeMap<>(found));
            gone = List.copyOf(gone);
        }

        @Override
        public String toString() {
            return (found.isEmpty() ? "ok" : found.toString()) + (gone.isEmpty() ? "" : ", gone " + gone);
        }
    }

    /** It was refused or never sent: it certainly has no effect. */
    record NotDone(String reason) implements Result {
        @Override
        public String toString() {
            return "not done: " + reason;
        }
    }

    /** Nobody can tell whether it happened: the client died, or lost its session. */
    record Unknown(String reason) implements Result {
        @Override
        public String toString() {
            return "unknown: " + reason;
        }
    }

    /** Whether the space has answered that it did what was asked. */
    default boolean isAnswer() {
        return !(this instanceof NotDone) && !(this instanceof Unknown);
    }
}
