package org.gridspace.worker.share;

/** An amount that halves by itself in a given time. Guarded by its ledger. */
final class Fading {
    private final double halfLifeMillis;
    private double amount;
    private long atMillis;

    Fading(long halfLifeMillis) {
        this.halfLifeMillis = halfLifeMillis;
    }

    /** What is left of it then. A clock that is set back only stops it. */
    double at(long nowMillis) {
        if (nowMillis > atMillis) {
            amount *= Math.pow(0.5, (nowMillis - atMillis) / halfLifeMillis);
        }
        atMillis = nowMillis;
        return amount;
    }

    void add(double more, long nowMillis) {
        amount = at(nowMillis) + more;
    }
}
