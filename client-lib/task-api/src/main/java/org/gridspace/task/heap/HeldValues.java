package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the fields whose mutable values a thread may still hold after it has published them. In {@code
 * list.add(counter.incrementAndGet())}, the list is read from its field before a release, and modified after it.
 *
 * <p>Such a value is compared again at the end of its <em>section</em>: when the thread exits its outermost monitor,
 * unlocks, releases a permit, counts down or arrives at a barrier. It is also compared in the next few releases, one of
 * which may pass it on. Comparing all values in every release would take quadratic time. Confined to one thread.
 */
final class HeldValues {
    private static final int RECENT_RELEASES = 8;

    private final Map<Field, Use> recent = new LinkedHashMap<>(); // oldest first
    private final Set<Field> older = new HashSet<>();
    private long releases;
    private long sectionStart;

    /** A field of a shared object. */
    record Field(ObjectNode node, int number) {}

    private record Use(long release, boolean isInMonitor) {}

    /** Returns the fields that a release must compare again. */
    List<Field> due(boolean endsSection) {
        List<Field> due = new ArrayList<>(recent.keySet());
        if (endsSection) {
            due.addAll(older);
        }
        return due;
    }

    /**
     * Records a release.
     *
     * @param used the fields that the thread has used since its last release, and whether it held a monitor each time
     */
    void onRelease(Map<Field, Boolean> used, boolean endsSection) {
        releases++;
        used.forEach((field, isInMonitor) -> {
            older.remove(field);
            recent.remove(field);
            recent.put(field, new Use(releases, isInMonitor));
        });
        if (endsSection) {
            older.clear();
            sectionStart = releases;
        }
        for (Iterator<Map.Entry<Field, Use>> all = recent.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Field, Use> each = all.next();
            Use use = each.getValue();
            if (endsSection && use.isInMonitor || releases - use.release >= RECENT_RELEASES) {
                if (use.release > sectionStart) {
                    older.add(each.getKey());
                }
                all.remove();
            }
        }
    }
}
