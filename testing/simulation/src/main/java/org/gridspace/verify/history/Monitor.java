package org.gridspace.verify.history;

import java.io.Serializable;

/**
 * The monitor of a shared object that a thread is in.
 *
 * @param object whose
 * @param token under which it is held
 */
public record Monitor(int object, long token) implements Serializable {
    @Override
    public String toString() {
        return "o" + object + " token " + token;
    }
}
