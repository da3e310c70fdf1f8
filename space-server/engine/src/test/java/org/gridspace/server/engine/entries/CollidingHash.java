package org.gridspace.server.engine.entries;

/** A hash function that maps everything to the same value, as if an attacker knew its key. */
public final class CollidingHash extends FieldHash {
    public CollidingHash() {
        super(1);
    }

    @Override
    public long ofValue(byte[] value) {
        return 42;
    }

    @Override
    public long of(byte[] fields, long mask) {
        return super.of(fields, mask) == NONE ? NONE : 42;
    }
}
