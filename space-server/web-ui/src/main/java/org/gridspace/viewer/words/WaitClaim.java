package org.gridspace.viewer.words;

/** What is known of a request that waits. */
sealed interface WaitClaim extends Claim {
    /**
     * How long it has waited, and goes on.
     *
     * @param forMillis since it began; -1 if that isn't known
     * @param leftMillis until it ends by itself; -1 for never
     * @param inVain whether it can't be served as things are, and has waited for long
     */
    record Waited(String client, long forMillis, long leftMillis, boolean inVain) implements WaitClaim {
        @Override
        public String words() {
            String since = forMillis < 0 ? client + " waits" : client + " has waited " + Amounts.time(forMillis);
            if (leftMillis >= 0) {
                return since + " and goes on for at most " + Amounts.time(leftMillis) + ".";
            }
            return since
                    + (inVain
                            ? ", and has no timeout: it will wait until somebody writes one."
                            : " and has no timeout.");
        }
    }

    /** It would have an entry that matches any of several templates. */
    record OneOf(int templates) implements WaitClaim {
        @Override
        public String words() {
            return "It waits for a match of any of " + templates + " templates; this is about one of them.";
        }
    }
}
