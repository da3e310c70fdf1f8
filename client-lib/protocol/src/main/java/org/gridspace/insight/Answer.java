package org.gridspace.insight;

import java.util.List;

/** What a space answers to a {@link Question}. Moments are in milliseconds of the space's clock, 0 for before its host has started. Immutable. */
public sealed interface Answer {
    /**
     * How much there is and happens.
     *
     * @param nowMillis the space's clock
     * @param sinceMillis since when operations are counted
     * @param lastEntry the highest number that an entry has had
     * @param heapUsed bytes in use in the host's process
     * @param heapMost how many there may be before writes are refused
     * @param diskFree bytes that are free where the space is kept
     * @param diskSize how many there are altogether; 0 if the space is in memory only
     * @param clients open sessions
     * @param waits requests that wait
     * @param transactions those that haven't ended
     * @param locks those that somebody holds or waits for
     * @param types one for each type that has had entries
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
        /** Copies the list. */
        public Figures {
            types = List.copyOf(types);
        }
    }

    /**
     * What there is of one type, subtypes not included.
     *
     * @param type its number
     * @param entries how many are there
     * @param held how many of these a transaction keeps from others
     * @param bytes how many their fields have
     * @param written how many have been written
     * @param taken how many have been taken
     * @param read how many have been read
     */
    record TypeFigures(int type, long entries, long held, long bytes, long written, long taken, long read) {}

    /**
     * Entries.
     *
     * @param rows the entries
     * @param reached how far it has looked: where to go on
     * @param end whether there's nothing beyond
     */
    record Page(List<Row> rows, long reached, boolean end) implements Answer {
        /** Copies the list. */
        public Page {
            rows = List.copyOf(rows);
        }
    }

    /** Bytes of one field; none if there is no such entry, field or place in it. */
    record Piece(byte[] bytes) implements Answer {}

    /** Requests that wait, in the order in which they came. */
    record Waiting(List<Wait> waits, boolean end) implements Answer {
        /** Copies the list. */
        public Waiting {
            waits = List.copyOf(waits);
        }
    }

    /**
     * A request that waits.
     *
     * @param number its number
     * @param client whose it is
     * @param takes whether it takes
     * @param onlyHeld whether it waits only for what somebody holds
     * @param most how many entries it wants at most
     * @param transaction under which it looks, 0 for none
     * @param sinceMillis since when
     * @param untilMillis until when; {@link Long#MAX_VALUE} for ever
     * @param wanted any of these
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
     * A template: its type, and what must hold of fields.
     *
     * @param type its type's number
     * @param demands one for each field of which something is demanded, or several
     */
    record Wanted(int type, List<Demand> demands) {
        /** Copies the list. */
        public Wanted {
            demands = List.copyOf(demands);
        }
    }

    /**
     * What a template demands of a field.
     *
     * @param field its name
     * @param comparison how its value is compared
     * @param value with what
     */
    record Demand(String field, Filter.Comparison comparison, Cell value) {}

    /** What was asked about isn't there any more. */
    record Gone() implements Answer {}

    /**
     * Why a request waits: what was found where it looks. The figures are of the entries that were looked at.
     *
     * @param asked the request, or what it would be
     * @param looked how many entries were looked at
     * @param there how many there are of the classes that are meant; some that were looked at may have gone
     * @param fitting entries that match and are there, the first ones: those that it may have, if there are any, then those that somebody keeps from it
     * @param fits how many there are of these
     * @param findings for each demand, in their order, what keeps entries from matching
     * @param nearest entries that miss the fewest demands, the first ones
     * @param misses how many demands these miss
     * @param classes types that may have been meant: of the same name with other fields, or of a name that resembles it
     * @param before how many others came first and take the same
     * @param proof what can be said of all entries, and what each demand comes to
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

    /**
     * How far an explanation goes.
     *
     * @param whole whether every entry that is there was looked at
     * @param settled whether no other entry than those that are known to can match: that may be certain though not all were looked at, as a request that waits has been given what it could have
     * @param free how many of those that match it may have at once
     * @param occurrences for each demand, in their order, what entries have in its field; empty if the space doesn't tell
     * @param missed for each of the nearest, in their order, which demands it misses, a bit each
     */
    record Proof(boolean whole, boolean settled, long free, List<Occurrence> occurrences, List<Long> missed) {
        /** Of spaces that don't tell. */
        public static final Proof NONE = new Proof(false, false, 0, List.of(), List.of());

        /** Copies the lists. */
        public Proof {
            occurrences = List.copyOf(occurrences);
            missed = List.copyOf(missed);
        }
    }

    /**
     * What entries have in a field of which something is demanded.
     *
     * @param met how many have what is demanded
     * @param empty how many have nothing there
     * @param kinds one value of each kind that is there, with how many have that kind, the most frequent first
     */
    record Occurrence(long met, long empty, List<ValueCount> kinds) {
        /** Copies the list. */
        public Occurrence {
            kinds = List.copyOf(kinds);
        }
    }

    /**
     * What a demand comes to.
     *
     * @param missedAlone how many entries would match without it
     * @param otherKind how many entries have a value of another kind there: text instead of a number
     * @param values which values these, or else all, have there: those that resemble the one that is wanted, then the most frequent
     */
    record Finding(long missedAlone, long otherKind, List<ValueCount> values) {
        /** Copies the list. */
        public Finding {
            values = List.copyOf(values);
        }
    }

    /**
     * How many entries have a value.
     *
     * @param resembles whether it's the wanted one but for case, blanks or one or two letters
     */
    record ValueCount(Cell value, long count, boolean resembles) {}

    /** Sessions in the order of their opening; those among them that have ended while transactions of their clients go on. */
    record Clients(List<Client> clients, boolean end) implements Answer {
        /** Copies the list. */
        public Clients {
            clients = List.copyOf(clients);
        }
    }

    /**
     * A client's session.
     *
     * @param client its number
     * @param name what the client calls itself: program, process, machine; empty if it hasn't said
     * @param address from where it's connected, or was last
     * @param connected whether it is
     * @param untilMillis when the session ends unless something is heard of it; if it has ended, since when the client is gone
     * @param waits how many of its requests wait
     * @param transactions how many it has open
     * @param locks how many it holds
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

    /** Transactions in the order of their numbers. */
    record Transactions(List<Transaction> transactions, boolean end) implements Answer {
        /** Copies the list. */
        public Transactions {
            transactions = List.copyOf(transactions);
        }
    }

    /**
     * A transaction.
     *
     * @param transaction its number
     * @param client whose it is, or who acted under it last if it belongs to nobody in particular; 0 if that isn't known
     * @param sinceMillis since when
     * @param untilMillis when it ends by itself
     * @param written how many entries it has written
     * @param taken how many it has taken
     * @param read how many it has read
     * @param entries the first of those that it keeps from others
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

    /** Locks by name. */
    record Locks(List<Lock> locks, boolean end) implements Answer {
        /** Copies the list. */
        public Locks {
            locks = List.copyOf(locks);
        }
    }

    /**
     * A lock.
     *
     * @param name its name
     * @param client who holds it, 0 for nobody
     * @param token under which token
     * @param waiting who waits for it, in the order in which they get it
     * @param signals how many wait for a signal of one of its conditions
     */
    record Lock(String name, long client, long token, List<Long> waiting, int signals) {
        /** Copies the list. */
        public Lock {
            waiting = List.copyOf(waiting);
        }
    }

    /**
     * Heaps of shared objects, those first at which most threads wait, and the largest of them.
     *
     * @param count how many there are
     * @param bytes as how much they count together
     * @param first some of them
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
     * @param name its name, after what kind of thing it is and a colon; empty if it belongs to a job
     * @param objects how many objects and arrays are in it
     * @param bytes as how much it counts
     * @param waits how many threads wait for a monitor or a signal in it
     */
    record Heap(String name, int objects, long bytes, int waits) {}
}
