package org.gridspace.server.engine.session;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A lock that somebody holds or waits for; otherwise nothing is known of it. Confined to the engine's thread. */
public final class NamedLock {
    private final String name;
    private final LockNames names;
    private final long watcher;
    private final LockLine line = new LockLine();
    private final TreeMap<String, LockLine> conditions = new TreeMap<>();
    private final List<LockHold> lingering = new ArrayList<>(0);
    private @Nullable LockHold holder;

    NamedLock(String name, LockNames names) {
        this(name, names, 0);
    }

    /** No lock that anybody gets, but the line in which a session waits for news of a heap. */
    NamedLock(String name, LockNames names, long watcher) {
        this.name = name;
        this.names = names;
        this.watcher = watcher;
    }

    /** The session that waits for news in its line; 0 if it is a lock. */
    public long watcher() {
        return watcher;
    }

    /** Among which it has its name. */
    public LockNames names() {
        return names;
    }

    public String name() {
        return name;
    }

    /** Who holds it, or null. */
    public @Nullable LockHold holder() {
        return holder;
    }

    public void heldBy(@Nullable LockHold hold) {
        holder = hold;
    }

    /** Holds that are over, but for transactions that can't be undone any more: until then nobody gets the lock. */
    public List<LockHold> lingering() {
        return lingering;
    }

    /** Who waits for the lock. */
    public LockLine line() {
        return line;
    }

    /** Who waits for signals, by condition; no line is empty. */
    public TreeMap<String, LockLine> conditions() {
        return conditions;
    }

    /** Whether whoever wants it may have it now. */
    public boolean isFree() {
        return holder == null && lingering.isEmpty();
    }

    /** Whether it is to be forgotten. */
    public boolean isNothing() {
        return isFree() && line.isEmpty() && conditions.isEmpty();
    }

    /** Puts a wait into the line where it belongs. */
    public void enter(LockWait wait) {
        String condition = wait.condition();
        if (wait.isAwaitingSignal() && condition != null) {
            conditions.computeIfAbsent(condition, ignored -> new LockLine()).add(wait);
        } else {
            line.add(wait);
        }
    }

    /** Takes a wait out of its line. */
    public void leave(LockWait wait) {
        LockLine its = lineOf(wait);
        its.remove(wait);
        if (its != line && its.isEmpty() && wait.condition() != null) {
            conditions.remove(wait.condition());
        }
    }

    /** The line in which a wait stands. */
    public LockLine lineOf(LockWait wait) {
        String condition = wait.condition();
        LockLine its = wait.isAwaitingSignal() && condition != null ? conditions.get(condition) : null;
        return its == null ? line : its;
    }
}
