package org.gridspace.wire;

/**
 * Asks for the text that says who may do what in the space, or replaces it. Answer: {@link Reply.AccessIs}, with the text from now on.
 *
 * @param text the new one, of at most {@link WireLimits#ACCESS_CHARS} characters; empty to leave it as it is
 */
public record AccessRequest(long sequence, String text) implements Request {
    @Override
    public int since() {
        return 3;
    }

    @Override
    public <R> R accept(RequestVisitor<R> visitor) {
        return visitor.access(this);
    }
}
