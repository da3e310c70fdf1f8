package org.gridspace.verify.history;

import java.io.Serializable;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a client asks of a space. A transaction is a number that is unique in the history, 0 for none. */
public sealed interface Action extends Serializable {
    /** Under which transaction. */
    default long transaction() {
        return 0;
    }

    /** Writes entries, all or none. */
    record Write(List<Item> items, long transaction) implements Action {
        /** Copies the list. */
        public Write {
            items = List.copyOf(items);
        }

        @Override
        public String toString() {
            return "write" + list(items) + under(transaction);
        }
    }

    /**
     * Looks for entries.
     *
     * @param takes whether what is found leaves the space
     * @param ifExists whether it waits for locked entries only
     * @param keys entries with one of these keys match
     * @param most how many entries at most
     * @param timeoutMillis how long it waits
     * @param transaction under which transaction
     */
    record Match(boolean takes, boolean ifExists, List<Integer> keys, int most, long timeoutMillis, long transaction)
            implements Action {
        /** Copies the list. */
        public Match {
            keys = List.copyOf(keys);
        }

        @Override
        public String toString() {
            return (takes ? "take" : "read")
                    + (ifExists ? "IfExists" : "")
                    + (most > 1 ? "≤" + most : "")
                    + among(keys)
                    + (timeoutMillis > 0 ? " " + timeoutMillis + " ms" : "")
                    + under(transaction);
        }
    }

    /**
     * Reads a match set to its end.
     *
     * @param keys entries with one of these keys are in it
     * @param most how many entries at most
     * @param atOnce whether one answer has all of them; otherwise they come in pages, each of which is of another moment
     * @param transaction under which transaction
     */
    record Contents(List<Integer> keys, long most, boolean atOnce, long transaction) implements Action {
        /** Copies the list. */
        public Contents {
            keys = List.copyOf(keys);
        }

        @Override
        public String toString() {
            return "contents" + (most == Long.MAX_VALUE ? "" : "≤" + most) + among(keys) + (atOnce ? "" : " in pages")
                    + under(transaction);
        }
    }

    /** Begins a transaction, which lasts at most so long. */
    record Begin(long transaction, long leaseMillis) implements Action {
        @Override
        public String toString() {
            return "begin t" + transaction + " " + leaseMillis + " ms";
        }
    }

    /** Writes the last entries of a transaction and commits it. */
    record Commit(long transaction, List<Item> lastWrites) implements Action {
        /** Copies the list. */
        public Commit {
            lastWrites = List.copyOf(lastWrites);
        }

        @Override
        public String toString() {
            return "commit t" + transaction + (lastWrites.isEmpty() ? "" : " with" + list(lastWrites));
        }
    }

    /** Aborts a transaction. */
    record Abort(long transaction) implements Action {
        @Override
        public String toString() {
            return "abort t" + transaction;
        }
    }

    /** Asks for a lock. Granted with a fencing token. */
    record Lock(String name) implements Action {
        @Override
        public String toString() {
            return "lock " + name;
        }
    }

    /** Gives a lock back. */
    record Unlock(String name, long token) implements Action {
        @Override
        public String toString() {
            return "unlock " + name + " token " + token;
        }
    }

    /**
     * Gives a lock back to wait for a signal, and wants it again afterwards.
     *
     * @param name the lock's name
     * @param token under which it is held
     * @param timeoutMillis how long to wait for the signal
     */
    record Await(String name, long token, long timeoutMillis) implements Action {
        @Override
        public String toString() {
            return "await signal of " + name + " token " + token + " " + timeoutMillis + " ms";
        }
    }

    /** Lets one or all who wait for a signal of a lock go on. */
    record Signal(String name, long token, boolean all) implements Action {
        @Override
        public String toString() {
            return "signal " + (all ? "all of " : "") + name + " token " + token;
        }
    }

    /** Writes an entry in a lock's name. */
    record Guarded(String name, long token, Item item) implements Action {
        @Override
        public String toString() {
            return "write" + list(List.of(item)) + " as " + name + " token " + token;
        }
    }

    /**
     * Registers for events.
     *
     * @param registration its number, unique in the history
     * @param kind of what
     * @param keys entries with one of these keys
     * @param leaseMillis how long, {@link Long#MAX_VALUE} for ever
     */
    record Listen(long registration, EventKind kind, List<Integer> keys, long leaseMillis) implements Action {
        /** Copies the list. */
        public Listen {
            keys = List.copyOf(keys);
        }

        @Override
        public String toString() {
            return "listen r" + registration + " " + kind.name().toLowerCase(Locale.ROOT) + among(keys)
                    + (leaseMillis == Long.MAX_VALUE ? "" : " " + leaseMillis + " ms");
        }
    }

    /**
     * Ends a registration.
     *
     * @param registration its number
     * @param heardUpTo what had happened by that moment of the history has had its time to be told; 0 if nothing is known of that
     */
    record Unlisten(long registration, long heardUpTo) implements Action {
        @Override
        public String toString() {
            return "listen no more r" + registration;
        }
    }

    /**
     * A step in the heap that all clients share. It writes its number into some cells, gives a signal, leaves monitors and waits, all or nothing.
     *
     * @param number unique in the history
     * @param cells what it writes; if nothing, it doesn't change the heap
     * @param epoch up to which change of the heap its process knows it
     * @param held the monitors that its thread is in
     * @param signal a monitor among those, whose waiters get a signal; null if none do
     * @param all whether all of them do
     * @param releases monitors that it leaves
     * @param then what it waits for
     */
    record Share(
            long number,
            List<Cell> cells,
            long epoch,
            List<Monitor> held,
            @Nullable Monitor signal,
            boolean all,
            List<Monitor> releases,
            Pause then)
            implements Action {
        /** Copies the lists. */
        public Share {
            cells = List.copyOf(cells);
            held = List.copyOf(held);
            releases = List.copyOf(releases);
        }

        @Override
        public String toString() {
            return "share s" + number + " from " + epoch
                    + (cells.isEmpty() ? "" : ", set " + joined(cells))
                    + (held.isEmpty() ? "" : ", in " + joined(held))
                    + (signal == null ? "" : ", signal " + (all ? "all of " : "") + "o" + signal.object())
                    + (releases.isEmpty() ? "" : ", leave " + joined(releases))
                    + then;
        }

        private static String joined(List<?> things) {
            return things.stream().map(Object::toString).collect(Collectors.joining(" "));
        }
    }

    /**
     * A holder's step in the heap whose garbage is collected.
     *
     * @param deed what it does
     * @param nodes with which nodes, beside those that it makes
     * @param made the nodes that it makes
     * @param has the objects that its process has from the question to the answer
     */
    record Keep(Deed deed, List<Long> nodes, List<Long> made, List<Long> has) implements Action {
        /** Copies the lists. */
        public Keep {
            nodes = List.copyOf(nodes);
            made = List.copyOf(made);
            has = List.copyOf(has);
        }

        @Override
        public String toString() {
            return deed + (nodes.isEmpty() ? "" : " " + nodes) + (made.isEmpty() ? "" : ", make " + made) + ", has "
                    + has;
        }
    }

    private static String among(List<Integer> keys) {
        return keys.stream().map(key -> "k" + key).collect(Collectors.joining(",", "(", ")"));
    }

    private static String list(List<Item> items) {
        return items.stream()
                .map(item ->
                        "#" + item.id() + " k" + item.key() + (item.isMortal() ? " " + item.leaseMillis() + " ms" : ""))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String under(long transaction) {
        return transaction == 0 ? "" : " in t" + transaction;
    }
}
