package org.gridspace.wire;

import java.util.List;

/**
 * Renews the leases of several transactions, each as {@link Request.RenewLease} does. Reply: {@link Reply.Done}, or the
 * refusal of the first renewal that fails. The other renewals take effect in either case.
 */
public record RenewTransactions(long sequence, List<Renewal> renewals) implements Operation.Rerunnable {
    /** The first protocol version with this request. */
    public static final int SINCE = 5;

    /** Maximum number of renewals in a request. */
    public static final int MAX_RENEWALS = 4_096;

    /** A transaction and its new lease duration from now, which must be at least 1 ms. */
    public record Renewal(long transaction, long leaseMillis) {}

    public RenewTransactions {
        renewals = List.copyOf(renewals);
    }

    @Override
    public int since() {
        return SINCE;
    }

    @Override
    public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
        return handlers.leases().renewTransactions(this, context);
    }
}
