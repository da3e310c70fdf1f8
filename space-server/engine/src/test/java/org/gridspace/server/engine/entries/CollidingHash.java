package org.gridspace.server.engine.entries;

/** A hash that is the same for everything, as if someone had found the key. */
public final class CollidingHash extends FieldHash {
    public CollidingHash() {
        super(1);
    }

    @Override
    public long of(byte[] fields, long mask) {
        return super.of(fields, mask) == NONE ? NONE : 42;
    }
}
