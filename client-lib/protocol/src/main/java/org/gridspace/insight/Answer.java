package org.gridspace.insight;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of an inspection query ({@link Question}) to a space. Times are in milliseconds of the space's clock; 0
 * means before the answering host started. Immutable.
 */
public sealed interface Answer {
    /**
     * Size and activity statistics of a space.
     *
     * @param nowMillis the current time of the space's clock
     * @param sinceMillis the time since which operations have been counted
     * @param lastEntry the highest entry ID assigned so far
     * @param heapUsed the heap bytes in use in the host's process
     * @param heapMost the heap usage in bytes above which writes are rejected
     * @param diskFree the free bytes on the disk that stores the space
     * @param diskSize the total bytes of that disk; 0 if the space is in memory only
     * @param clients the number of open sessions
     * @param waits the number of blocked requests
     * @param transactions the number of open transactions
     * @param locks the number of locks that are held or waited for
     * @param types the statistics of each type that has ever had entries
     */
    record Figures(
            long nowMillis,
            long sinceMillis,
            long lastEntry,
            long heapUsed,
            long heapMost,
            long diskFree,
            long diskSize,
            int clients,
            int waits,
            int transactions,
            int locks,
            List<TypeFigures> types)
            implements Answer {
        /** The part of {@link #heapMost} from which a space counts as almost full. */
        public static final double ALMOST_FULL_RATIO = 0.9;

        /** Copies the list. */
        public Figures {
            types = List.copyOf(types);
        }
    }

    /**
     * The use of a space's heap and disk, in bytes.
     *
     * @param stored the heap that the space's data takes by its own estimate, without the values that are on disk, and
     *     without the first large entries, which stay in the heap only up to a fixed size
     * @param diskReserve the free space on the fullest replica's disk below which writes are refused; 0 without a disk
     */
    record Room(long stored, long diskReserve) implements Answer {}

    /**
     * Statistics of one entry type, excluding its subtypes.
     *
     * @param type the type ID
     * @param entries the current number of entries
     * @param held the number of these entries that are held by a transaction, delayed or dead
     * @param bytes the total size of their fields
     * @param written the number of entries written
     * @param taken the number of entries taken
     * @param read the number of entries read
     * @param delayed the number of delayed entries
     * @param dead the number of dead entries
     */
    record TypeFigures(
            int type,
            long entries,
            long held,
            long bytes,
            long written,
            long taken,
            long read,
            long delayed,
            long dead) {
        /** Creates the statistics of a type without delayed and dead entries. */
        public TypeFigures(int type, long entries, long held, long bytes, long written, long taken, long read) {
            this(type, entries, held, bytes, written, taken, read, 0, 0);
        }
    }

    /**
     * One page of entries.
     *
     * @param rows the entries
     * @param reached the last entry ID that was scanned, from which the next page continues
     * @param end whether this is the last page
     */
    record Page(List<Row> rows, long reached, boolean end) implements Answer {
        /** Copies the list. */
        public Page {
            rows = List.copyOf(rows);
        }
    }

    /** A range of the bytes of one field; empty if the entry, field or offset does not exist. */
    record FieldChunk(byte[] bytes) implements Answer {}

    /** One page of blocked requests, in order of arrival. */
    record Waiting(List<Wait> waits, boolean end) implements Answer {
        /** Copies the list. */
        public Waiting {
            waits = List.copyOf(waits);
        }
    }

    /**
     * A blocked read or take request.
     *
     * @param number the ID of the blocked request
     * @param client the ID of the requesting client
     * @param takes whether the request is a take
     * @param onlyHeld whether the request waits only for entries that are currently held
     * @param most the maximum number of entries requested
     * @param transaction the request's transaction; 0 for none
     * @param sinceMillis when the request started waiting
     * @param untilMillis when the request times out; {@link Long#MAX_VALUE} for never
     * @param wanted the templates, of which any one must match
     */
    record Wait(
            long number,
            long client,
            boolean takes,
            boolean onlyHeld,
            long most,
            long transaction,
            long sinceMillis,
            long untilMillis,
            List<Wanted> wanted) {
        /** Copies the list. */
        public Wait {
            wanted = List.copyOf(wanted);
        }
    }

    /**
     * A template, described by its type and its field conditions.
     *
     * @param type the type ID
     * @param demands the conditions; a field may have several
     */
    record Wanted(int type, List<Demand> demands) {
        /** Copies the list. */
        public Wanted {
            demands = List.copyOf(demands);
        }
    }

    /**
     * A condition that a template places on a field.
     *
     * @param field the field name
     * @param comparison the comparison operator
     * @param value the value to compare with
     */
    record Demand(String field, Filter.Comparison comparison, FieldPreview value) {
        /** Returns the value as the user entered it. For a prefix condition, this restores the string terminator. */
        public FieldPreview wanted() {
            byte[] shown = value.shown();
            return comparison == Filter.Comparison.STARTS_WITH && shown != null && value.isWhole()
                    ? new FieldPreview(shown.length + 1, Arrays.copyOf(shown, shown.length + 1))
                    : value;
        }
    }

    /** The classes that are paused or limited, ordered by name. */
    record Throttles(List<Throttle> all) implements Answer {
        /** Copies the list. */
        public Throttles {
            all = List.copyOf(all);
        }
    }

    /** The pause and the limit of a class name and its subclasses. Without a limit, {@code claims} is 0. */
    record Throttle(String className, boolean isPaused, int claims, long periodMillis) {
        /** The value for neither a pause nor a limit. */
        public static final Throttle NONE = new Throttle("", false, 0, 0);

        /** Returns the setting that allows the fewest claims per time, or {@link #NONE}. */
        public static Throttle lowestLimit(List<Throttle> all) {
            return all.stream()
                    .filter(each -> each.claims > 0)
                    .min(Comparator.comparingDouble(each -> (double) each.claims / each.periodMillis))
                    .orElse(NONE);
        }

        /** Returns the first class name that is paused, or an empty string. */
        public static String pausedClass(List<Throttle> all) {
            return all.stream().filter(Throttle::isPaused).findFirst().orElse(NONE).className;
        }
    }

    /**
     * The accounts of the user's classes that have had entries, a pause or a limit.
     *
     * @param termMillis the start of the leader's term
     * @param hostMillis the time since which the answering host knows when entries were written
     * @param next the value of {@link Question.Accounts#after} for the next page; 0 if this is the last
     * @param largestClass the class, of any kind, that takes the most room; empty if the space has no entries
     * @param largestBytes its size on the disk if that is short, and otherwise in the heap
     */
    record Accounts(
            long nowMillis,
            long termMillis,
            long hostMillis,
            List<AccountFigures> classes,
            int next,
            Shortage shortage,
            String largestClass,
            long largestBytes)
            implements Answer {
        /** Copies the list. */
        public Accounts {
            classes = List.copyOf(classes);
        }

        /** Returns this page, preceded by the classes of an earlier one. */
        public Accounts after(Accounts earlier) {
            List<AccountFigures> all =
                    Stream.concat(earlier.classes.stream(), classes.stream()).toList();
            return new Accounts(nowMillis, termMillis, hostMillis, all, next, shortage, largestClass, largestBytes);
        }
    }

    /**
     * Describes what a space refuses at present for lack of room.
     *
     * @param refusesResults whether it also refuses the results of consumers that are larger than their entries
     * @param state a clause with the figures of the heap or the disk
     */
    record Shortage(boolean refusesWrites, boolean refusesResults, boolean isOfDisk, String state) {
        /** The value for a space that has room. */
        public static final Shortage NONE = new Shortage(false, false, false, "");
    }

    /**
     * One page of dead entries.
     *
     * @param reached the highest entry ID on this page, from which the next page continues
     * @param diedMillis the time of each entry's death, in the order of the groups and their entries
     */
    record Deaths(List<DeadGroup> groups, long reached, boolean end, List<Long> diedMillis) implements Answer {
        /** Copies the lists. */
        public Deaths {
            groups = List.copyOf(groups);
            diedMillis = List.copyOf(diedMillis);
        }
    }

    /** The IDs of dead entries with the same reason, in ascending order. */
    record DeadGroup(String reason, List<Long> entries) {
        /** Copies the list. */
        public DeadGroup {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The histories of entries.
     *
     * @param stories the histories, newest entry first
     * @param hasOlder whether older entries match too
     * @param sinceMillis the time after which every event is known, 0 if that is the creation of the space, or {@link
     *     #OFF}
     * @param nowMillis the current time of the space's clock
     * @param showsRemoved whether the values of removed entries were shown and matched
     */
    record History(List<Story> stories, boolean hasOlder, long sinceMillis, long nowMillis, boolean showsRemoved)
            implements Answer {
        /** The start of the history on a host that keeps none. */
        public static final long OFF = Long.MAX_VALUE;

        /** Copies the list. */
        public History {
            stories = List.copyOf(stories);
        }
    }

    /**
     * Describes how one class is being consumed.
     *
     * @param commitAgeMillis the time since a claim was last committed, or {@link Long#MAX_VALUE} if no commit is known
     * @param retryCommitAgeMillis the same for claims of entries that had failed before
     * @param secondFailerAgeMillis the same for the latest failure of any session but the one that has failed last
     * @param consumers the number of sessions that wait for such entries, have recently asked for one, or may be holding one
     * @param ready the number of available entries
     * @param held the number of entries that are claimed or otherwise locked
     */
    record Consumption(
            long commitAgeMillis,
            long retryCommitAgeMillis,
            long secondFailerAgeMillis,
            int consumers,
            long ready,
            long held)
            implements Answer {}

    /**
     * The entries on disk that a request would move into the heap, because it compares their large values.
     *
     * @param fields names the compared fields with their class; empty if there are no such entries
     * @param bytes the size of those entries
     * @param isRefused whether the space would now refuse the request, because they do not fit
     */
    record Load(String fields, long bytes, boolean isRefused) implements Answer {}

    /** The current time of the space's clock. */
    record Time(long nowMillis) implements Answer {}

    /** Reports that the subject of the query no longer exists. */
    record Gone() implements Answer {}

    /**
     * Explains why a request is blocked, based on a scan of the entries of its type. Counts refer to the scanned
     * entries.
     *
     * @param asked the actual or hypothetical request
     * @param looked the number of entries scanned
     * @param there the current number of entries of the requested classes; some scanned entries may have been removed
     *     since
     * @param fitting the first matching entries: any that are available to the request, followed by held ones,
     *     delayed ones by due time, and dead ones. The first delayed and the first dead entry are always included
     * @param fits the total number of matching entries
     * @param findings for each condition, in order, why entries fail it
     * @param nearest the first of the entries that fail the fewest conditions
     * @param misses the number of conditions that the nearest entries fail
     * @param classes types that the client may have meant: those with the same name but different fields, or with a
     *     similar name
     * @param before the number of earlier requests that are waiting to take the same entries
     * @param proof how conclusive the scan is, and statistics for each condition
     */
    record Explanation(
            Wait asked,
            long looked,
            long there,
            List<Row> fitting,
            long fits,
            List<Finding> findings,
            List<Row> nearest,
            int misses,
            List<TypeFigures> classes,
            int before,
            Proof proof)
            implements Answer {
        /** Copies the lists. */
        public Explanation {
            fitting = List.copyOf(fitting);
            findings = List.copyOf(findings);
            nearest = List.copyOf(nearest);
            classes = List.copyOf(classes);
        }
    }

    /** The reasons why a claim waits although a match is ready. The ordinal is sent, and has two bits. */
    enum Obstacle {
        NONE,
        GROUP,
        LIMIT,
        PAUSE
    }

    /**
     * Describes how conclusive an explanation is.
     *
     * @param whole whether all entries were scanned
     * @param settled whether it is certain that no further entries match; this can hold after a partial scan, because a
     *     blocked request has already received any entry available to it
     * @param free the number of matching entries that are immediately available to the request
     * @param occurrences for each condition, in order, statistics of the values in its field; empty if the space does
     *     not report them
     * @param missed for each of the nearest entries, in order, a bit mask of the conditions that it fails
     * @param delayed the number of matching entries that are delayed
     * @param dead the number of matching entries that are dead
     * @param obstacle why the request, if it is a claim, gets none of the matches that are ready
     */
    record Proof(
            boolean whole,
            boolean settled,
            long free,
            List<Occurrence> occurrences,
            List<Long> missed,
            long delayed,
            long dead,
            Obstacle obstacle) {
        /** The value for spaces that do not report this information. */
        public static final Proof NONE = new Proof(false, false, 0, List.of(), List.of(), 0, 0);

        /** Copies the lists. */
        public Proof {
            occurrences = List.copyOf(occurrences);
            missed = List.copyOf(missed);
        }

        /** Creates the proof for a request without an obstacle. */
        public Proof(
                boolean whole,
                boolean settled,
                long free,
                List<Occurrence> occurrences,
                List<Long> missed,
                long delayed,
                long dead) {
            this(whole, settled, free, occurrences, missed, delayed, dead, Obstacle.NONE);
        }
    }

    /**
     * Statistics of the values in a field on which a template places a condition.
     *
     * @param met the number of entries that satisfy the condition
     * @param empty the number of entries in which the field is null
     * @param kinds a sample value and an entry count for each kind of value found, most frequent first
     */
    record Occurrence(long met, long empty, List<ValueCount> kinds) {
        /** Copies the list. */
        public Occurrence {
            kinds = List.copyOf(kinds);
        }
    }

    /**
     * Describes why entries fail one condition. The values are taken from the entries that fail only this condition or,
     * if there are none, from all entries that fail it.
     *
     * @param missedAlone the number of entries that would match without this condition
     * @param otherKind the number of entries with a different kind of value in the field, such as text instead of a
     *     number
     * @param values the values found in the field: first those similar to the requested value, then the most frequent
     */
    record Finding(long missedAlone, long otherKind, List<ValueCount> values) {
        /** Copies the list. */
        public Finding {
            values = List.copyOf(values);
        }
    }

    /**
     * A field value and the number of entries that have it.
     *
     * @param resembles whether the value differs from the requested one only in case, whitespace or one or two letters
     */
    record ValueCount(FieldPreview value, long count, boolean resembles) {}

    /**
     * One page of sessions, in the order in which they were opened. Includes ended sessions whose clients still have
     * open transactions.
     */
    record Clients(List<Client> clients, boolean end) implements Answer {
        /** Copies the list. */
        public Clients {
            clients = List.copyOf(clients);
        }
    }

    /**
     * The session of one client.
     *
     * @param client the client ID
     * @param name the name that the client reported (program, process and machine); empty if it reported none
     * @param address the current or last remote address
     * @param connected whether the client is connected
     * @param untilMillis when the session expires unless it is renewed; for an ended session, when the client
     *     disappeared
     * @param waits the number of its blocked requests
     * @param transactions the number of its open transactions
     * @param locks the number of locks that it holds
     */
    record Client(
            long client,
            String name,
            String address,
            boolean connected,
            long untilMillis,
            int waits,
            int transactions,
            int locks) {}

    /** One page of transactions, ordered by ID. */
    record Transactions(List<Transaction> transactions, boolean end) implements Answer {
        /** Copies the list. */
        public Transactions {
            transactions = List.copyOf(transactions);
        }
    }

    /**
     * An open transaction.
     *
     * @param transaction the transaction ID
     * @param client the owning client or, for a transaction without an owner, the client that used it last; 0 if
     *     unknown
     * @param sinceMillis when the transaction started
     * @param untilMillis when its lease expires; for a claim, the lease of its session
     * @param written the number of entries written under it
     * @param taken the number of entries taken under it
     * @param read the number of entries read under it
     * @param entries the IDs of the first entries that it holds
     */
    record Transaction(
            long transaction,
            long client,
            long sinceMillis,
            long untilMillis,
            int written,
            int taken,
            int read,
            List<Long> entries) {
        /** Copies the list. */
        public Transaction {
            entries = List.copyOf(entries);
        }
    }

    /** One page of locks, ordered by name. */
    record Locks(List<Lock> locks, boolean end) implements Answer {
        /** Copies the list. */
        public Locks {
            locks = List.copyOf(locks);
        }
    }

    /**
     * A lock that is held or waited for.
     *
     * @param name the lock name
     * @param client the client that holds the lock; 0 for none
     * @param token the fencing token of the current owner
     * @param waiting the waiting clients, in the order in which they will acquire the lock
     * @param signals the number of waiters on the lock's conditions
     */
    record Lock(String name, long client, long token, List<Long> waiting, int signals) {
        /** Copies the list. */
        public Lock {
            waiting = List.copyOf(waiting);
        }
    }

    /**
     * A summary of the heaps of shared objects.
     *
     * @param count the total number of heaps
     * @param bytes their total accounted size
     * @param first a selection of heaps: first those with the most waiting threads, then the largest
     */
    record Heaps(int count, long bytes, List<Heap> first) implements Answer {
        /** Copies the list. */
        public Heaps {
            first = List.copyOf(first);
        }
    }

    /**
     * A heap of shared objects.
     *
     * @param name the heap name, prefixed with its kind and a colon; empty if the heap belongs to a job
     * @param objects the number of objects and arrays in the heap
     * @param bytes its accounted size
     * @param waits the number of threads that are waiting for a monitor or a signal in the heap
     */
    record Heap(String name, int objects, long bytes, int waits) {}
}
