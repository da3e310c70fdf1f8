package org.gridspace.admin.wait;

import org.gridspace.common.QuantityFormat;
import org.gridspace.common.Texts;
import org.gridspace.insight.Row;

/** A diagnosis sentence about matching entries and the clients or transactions that hold them. */
sealed interface HeldEntryClaim extends DiagnosisClaim {
    /**
     * States that a matching entry is available. {@code count} is the number of matches, or 0 if only one is known for
     * certain.
     */
    record Served(long count, long entry) implements HeldEntryClaim {
        @Override
        public String text() {
            return "The request would be served immediately: "
                    + (count == 0
                            ? "#" + entry + " matches."
                            : QuantityFormat.count(count, "entry matches.", "entries match."));
        }
    }

    /**
     * States that a matching entry is available, but that the waiting client has disconnected and not repeated its
     * request.
     */
    record ClientDisconnected(long entry, String client) implements HeldEntryClaim {
        @Override
        public String text() {
            return "#" + entry + " matches, but " + client + " has disconnected and has not repeated its request.";
        }
    }

    /** Specifies how many of the matching entries a sentence refers to. */
    enum Quantifier {
        ONLY("The only %s that matches"),
        EVERY("Every %s that matches"),
        ONE("One %s that matches");

        private final String words;

        Quantifier(String words) {
            this.words = words;
        }
    }

    /**
     * States that a matching entry is held, or that all matching entries are held in the same way.
     *
     * @param who the holding client, or empty if unknown
     * @param own whether the entry is held by the same transaction as the blocked request
     */
    record Held(Quantifier which, String name, long entry, Row.Keeping keeping, String who, boolean own)
            implements HeldEntryClaim {
        @Override
        public String text() {
            String it = which.words.formatted(name);
            String by = who.isEmpty() ? "" : " of " + who;
            return switch (keeping) {
                case FREE -> it + " is available.";
                case TAKEN ->
                    own
                            ? it + " has already been taken by the same transaction"
                                    + " that is waiting for another one."
                            : it + " is held by a transaction" + by + ".";
                case WRITTEN -> it + " is being written by a transaction" + by + ", which has not committed yet.";
                case UNCONFIRMED -> it + " was taken by " + who + ", which has since disconnected.";
                case READ -> it + " has been read by a transaction" + by + ", so no other client can take it yet.";
                case TOKEN -> it + " represents a held lock and can only be read.";
                case DELAYED -> it + " is delayed.";
                case DEAD -> it + " is dead.";
            };
        }
    }

    /**
     * States how many matching entries are delayed, and when the first of them is due.
     *
     * @param all whether all delayed entries were checked
     */
    record Delayed(long count, boolean all, long entry, long leftMillis) implements HeldEntryClaim {
        @Override
        public String text() {
            return matching(count, all) + " delayed; " + (all && count > 1 ? "the next, #" + entry + "," : "#" + entry)
                    + " is due in " + QuantityFormat.time(leftMillis) + ".";
        }
    }

    /**
     * States how many matching entries are dead, and why one of them is.
     *
     * @param all whether all dead entries were checked
     */
    record Dead(long count, boolean all, long entry, int attempts, String reason) implements HeldEntryClaim {
        private static final int MAX_REASON_CHARS = 200;

        @Override
        public String text() {
            return matching(count, all) + " dead; #" + entry + " failed "
                    + (attempts == 1 ? "once, with" : QuantityFormat.count(attempts) + " times, last with") + " “"
                    + Texts.cleaned(reason, MAX_REASON_CHARS)
                    + (reason.length() > MAX_REASON_CHARS ? "…" : "")
                    + "”.";
        }
    }

    private static String matching(long count, boolean all) {
        return (all ? "" : "At least ") + QuantityFormat.count(count, "matching entry is", "matching entries are");
    }

    /** States when a held entry becomes available again. */
    record Until(long entry, Row.Keeping keeping, long leftMillis) implements HeldEntryClaim {
        @Override
        public String text() {
            String left = leftMillis < 0 ? "" : " or its lease expires (" + QuantityFormat.time(leftMillis) + " left)";
            return switch (keeping) {
                case FREE, DELAYED, DEAD -> "";
                case TAKEN -> "#" + entry + " becomes available again if that transaction aborts" + left + ".";
                case WRITTEN -> "#" + entry + " is not visible to other clients until that transaction commits.";
                case UNCONFIRMED ->
                    leftMillis < 0
                            ? "#" + entry + " becomes available again when that client's session ends."
                            : "#" + entry + " becomes available again unless that client reconnects within "
                                    + QuantityFormat.time(leftMillis) + ".";
                case READ -> "#" + entry + " can be taken when every transaction that has read it has ended.";
                case TOKEN -> "The entry is removed when the lock is released.";
            };
        }
    }
}
