package org.gridspace.admin.wait;

import org.gridspace.common.QuantityFormat;

/** A diagnosis sentence about the blocked request itself. */
sealed interface WaitClaim extends DiagnosisClaim {
    /**
     * States how long a request has waited and when it times out.
     *
     * @param forMillis the time waited so far, or -1 if unknown
     * @param leftMillis the time until the timeout, or -1 for none
     * @param isStuck whether the request cannot be served in the current state and has waited for a long time
     */
    record Waited(String client, long forMillis, long leftMillis, boolean isStuck) implements WaitClaim {
        @Override
        public String text() {
            String since =
                    forMillis < 0 ? client + " is waiting" : client + " has waited " + QuantityFormat.time(forMillis);
            if (leftMillis >= 0) {
                return since + " and times out in " + QuantityFormat.time(leftMillis) + ".";
            }
            return since
                    + (isStuck
                            ? " and has no timeout: it will wait until a matching entry is written."
                            : " and has no timeout.");
        }
    }

    /** States that the request accepts a match for any of several templates. */
    record OneOf(int templates) implements WaitClaim {
        @Override
        public String text() {
            return "The request is waiting for a match for any of " + templates
                    + " templates; this diagnosis covers one of them.";
        }
    }
}
