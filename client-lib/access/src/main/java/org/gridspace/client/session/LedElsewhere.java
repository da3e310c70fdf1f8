package org.gridspace.client.session;

/** A replica of the space has answered that it doesn't lead. */
final class LedElsewhere extends NoSession {
    private static final long serialVersionUID = 1L;

    private final boolean isKnown;

    /** {@code isKnown} says whether it knew who does. */
    LedElsewhere(boolean isKnown) {
        super(isKnown ? "another replica leads the space" : "no replica leads the space at present");
        this.isKnown = isKnown;
    }

    boolean isKnown() {
        return isKnown;
    }
}
