package org.gridspace.viewer.words;

import org.gridspace.insight.Row;

/** Who keeps entries that match from somebody. */
sealed interface KeepingClaim extends Claim {
    /** So many entries match, and one may be had at once; 0 for at least one. */
    record Served(long count, long entry) implements KeepingClaim {
        @Override
        public String words() {
            return "It is served at once: "
                    + (count == 0
                            ? "#" + entry + " matches."
                            : Amounts.count(count, "entry matches.", "entries match."));
        }
    }

    /** An entry matches and nobody keeps it, but the client that waits was cut off and hasn't asked again. */
    record Left(long entry, String client) implements KeepingClaim {
        @Override
        public String words() {
            return "#" + entry + " matches, but " + client + " was cut off and hasn’t asked again since.";
        }
    }

    /** How many of the entries that match a sentence is about. */
    enum Which {
        ONLY("The only %s that matches"),
        EVERY("Every %s that matches"),
        ONE("One %s that matches");

        private final String words;

        Which(String words) {
            this.words = words;
        }
    }

    /**
     * An entry that matches is kept from who wants it, or all are in the same way.
     *
     * @param who the client that does, if it's known
     * @param own whether it's the transaction for which more is wanted
     */
    record Kept(Which which, String name, long entry, Row.Keeping keeping, String who, boolean own)
            implements KeepingClaim {
        @Override
        public String words() {
            String it = which.words.formatted(name);
            String by = who.isEmpty() ? "" : " of " + who;
            return switch (keeping) {
                case FREE -> it + " is free.";
                case TAKEN ->
                    own
                            ? it + " has been taken already, by the transaction that wants another one."
                            : it + " is held by a transaction" + by + ".";
                case WRITTEN -> it + " is being written by a transaction" + by + ", which hasn't committed.";
                case UNCONFIRMED -> it + " was taken by " + who + ", which has been cut off since.";
                case READ -> it + " has been read by a transaction" + by + ", so nobody else may take it yet.";
                case TOKEN -> it + " shows that a lock is held, and can only be read.";
            };
        }
    }

    /** When an entry that is kept is free again. */
    record Until(long entry, Row.Keeping keeping, long leftMillis) implements KeepingClaim {
        @Override
        public String words() {
            String left =
                    leftMillis < 0 ? "" : ", or if its lease ends, of which " + Amounts.time(leftMillis) + " are left";
            return switch (keeping) {
                case FREE -> "";
                case TAKEN -> "It has taken #" + entry + ", which is free again if it aborts" + left + ".";
                case WRITTEN -> "Nobody else sees #" + entry + " before it does.";
                case UNCONFIRMED ->
                    leftMillis < 0
                            ? "#" + entry + " is free again when its session ends."
                            : "If nothing is heard of it for " + Amounts.time(leftMillis) + ", #" + entry
                                    + " is free again.";
                case READ -> "#" + entry + " can be taken when every transaction that has read it has ended.";
                case TOKEN -> "Tokens of locks go when the lock is released.";
            };
        }
    }
}
