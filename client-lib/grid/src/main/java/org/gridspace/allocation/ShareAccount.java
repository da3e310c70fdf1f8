package org.gridspace.allocation;

/**
 * Compares the slots that an owner or a want gets from a {@link BalancedGroup} with those to which it is entitled.
 * Confined to the allocator's thread.
 */
final class ShareAccount {
    /** The time over which past differences are to be made up. It sets the pace at which workers rotate. */
    private static final double HORIZON_MILLIS = 30_000;

    private static final double HALF_LIFE_MILLIS = 600_000;

    /** The part of the entitlement by which a share may be off without being made up, because each move has a cost. */
    private static final double TOLERANCE = 0.04;

    private double entitled;
    private double received;
    private double arrears;

    /** Adds the difference of the elapsed time to the arrears, and clears the current numbers. */
    void settle(long elapsedMillis) {
        double difference = entitled - received;
        double excess = Math.max(0, Math.abs(difference) - TOLERANCE * entitled);
        arrears *= Math.pow(0.5, elapsedMillis / HALF_LIFE_MILLIS);
        arrears += Math.copySign(excess, difference) * elapsedMillis / HORIZON_MILLIS;
        entitled = 0;
        received = 0;
    }

    void entitle(double slots) {
        entitled += slots;
    }

    void receive(double slots) {
        received += slots;
    }

    /** Returns the number of further slots that would settle the account within the horizon; negative for a surplus. */
    double deficit() {
        return entitled - received + arrears;
    }
}
