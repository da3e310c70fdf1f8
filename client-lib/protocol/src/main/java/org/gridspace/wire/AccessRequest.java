package org.gridspace.wire;

/**
 * Reads or replaces the access rules of a space. Reply: {@link Reply.AccessIs} with the rules that are now in effect.
 *
 * @param text the new rules, at most {@link WireLimits#ACCESS_CHARS} characters; empty to leave them unchanged
 */
public record AccessRequest(long sequence, String text) implements Request {
    @Override
    public <R> R accept(RequestVisitor<R> visitor) {
        return visitor.access(this);
    }
}
