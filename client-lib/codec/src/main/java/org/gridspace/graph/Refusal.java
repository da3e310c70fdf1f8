package org.gridspace.graph;

/** An object that means nothing in another process. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Object refused;

    /** @param advice what to write instead */
    Refusal(Object refused, String advice) {
        super(advice, null, false, false);
        this.refused = refused;
    }

    Object refused() {
        return refused;
    }
}
