package org.gridspace.server.engine.entries;

import java.util.List;

/** Something that entries find by its templates: a blocked request or a registration. */
public abstract class Watch {
    private final Pattern[] patterns;
    private final long[] masks;
    private boolean listed;

    protected Watch(List<Pattern> patterns) {
        this.patterns = patterns.toArray(Pattern[]::new);
        this.masks = new long[this.patterns.length];
    }

    /** Its place among all of its sort; the number is its own. */
    public abstract long order();

    /** In which of the queues of a {@link WatchLine} it stands. */
    public abstract int queue();

    public int patternCount() {
        return patterns.length;
    }

    public Pattern pattern(int index) {
        return patterns[index];
    }

    /** The patterns, any of which is enough. */
    public List<Pattern> patterns() {
        return List.of(patterns);
    }

    public long templateBytes() {
        long bytes = 0;
        for (Pattern pattern : patterns) {
            bytes += pattern.bytes();
        }
        return bytes;
    }

    /** Whether an entry is one of those. */
    public boolean matches(TypeNode type, byte[] fields) {
        for (Pattern pattern : patterns) {
            if (pattern.matches(type, fields)) {
                return true;
            }
        }
        return false;
    }

    /** Whether entries can find it. */
    public boolean isListed() {
        return listed;
    }

    void listed(boolean canBeFound) {
        listed = canBeFound;
    }

    /** The shape under which a pattern is listed. */
    public long listedMask(int index) {
        return masks[index];
    }

    void listUnder(int index, long mask) {
        masks[index] = mask;
    }
}
