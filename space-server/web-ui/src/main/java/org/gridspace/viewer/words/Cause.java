package org.gridspace.viewer.words;

import java.util.List;

/**
 * Why a request waits. Immutable.
 *
 * @param level as in {@link Verdict#level}
 * @param says the cause itself
 * @param more what follows from it, and what would help
 */
record Cause(String level, List<Claim> says, List<Claim> more) {
    Cause {
        says = List.copyOf(says);
        more = List.copyOf(more);
    }

    Cause(String level, Claim says, Claim... more) {
        this(level, List.of(says), List.of(more));
    }
}
