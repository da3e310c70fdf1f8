package org.gridspace.grid;

/** Keeps failures readable that programs of releases up to feature level 4 have serialized. Now in {@code grid.result}. */
final class RemoteTrace extends Exception {
    private static final long serialVersionUID = 1L;

    @Override
    public String toString() {
        return String.valueOf(getMessage()).stripTrailing();
    }
}
