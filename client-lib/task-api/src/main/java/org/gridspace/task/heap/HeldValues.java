package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Remembers the fields whose mutable values a thread may still hold after it has published them. In {@code
 * list.add(counter.incrementAndGet())}, the list is read from its field before a release, and modified after it.
 *
 * <p>Such a value is compared again at the end of its <em>section</em>. For a value that was read in a monitor, that is the
 * exit from the outermost one. For any other, it is when the thread unlocks, releases a permit, counts down, arrives at a
 * barrier or ends its task. The value is also compared in the next few releases, one of which may pass it on. Comparing
 * all values in every release would take quadratic time. Confined to one thread.
 */
final class HeldValues {
    private static final int RECENT_RELEASES = 8;

    private final Map<Field, Use> recent = new LinkedHashMap<>(); // oldest first
    /** The fields that are no longer recent, by object. A thread may never end its section, so they keep no object alive. */
    private final Map<ObjectNode, Set<Integer>> ofMonitor = new WeakHashMap<>();

    private final Map<ObjectNode, Set<Integer>> others = new WeakHashMap<>();
    private long releases;
    private long othersStart;

    /** A field of a shared object. */
    record Field(ObjectNode node, int number) {}

    private record Use(long release, boolean isInMonitor) {}

    /**
     * Returns the fields that a release must compare again.
     *
     * @param isInMonitor whether the thread holds a shared object's monitor, which is then the only section that can end
     */
    List<Field> due(boolean endsSection, boolean isInMonitor) {
        List<Field> due = new ArrayList<>(recent.keySet());
        if (endsSection) {
            addTo(due, ofMonitor);
            addTo(due, isInMonitor ? Map.of() : others);
        }
        return due.size() > 1 ? due.stream().distinct().toList() : due;
    }

    private static void addTo(List<Field> due, Map<ObjectNode, Set<Integer>> fields) {
        if (!fields.isEmpty()) {
            fields.forEach((node, numbers) -> numbers.forEach(number -> due.add(new Field(node, number))));
        }
    }

    /**
     * Records a release.
     *
     * @param used the fields that the thread has used since its last release, and whether it held a monitor each time
     */
    void onRelease(Map<Field, Boolean> used, boolean endsSection, boolean isInMonitor) {
        releases++;
        used.forEach((field, wasInMonitor) -> {
            Use before = recent.remove(field);
            recent.put(field, new Use(releases, wasInMonitor && (before == null || before.isInMonitor)));
        });
        if (endsSection && !ofMonitor.isEmpty()) {
            ofMonitor.clear();
        }
        if (endsSection && !isInMonitor) {
            others.clear();
            othersStart = releases;
        }
        for (Iterator<Map.Entry<Field, Use>> all = recent.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Field, Use> each = all.next();
            Use use = each.getValue();
            if (endsSection && use.isInMonitor) {
                all.remove();
            } else if (releases - use.release >= RECENT_RELEASES) {
                if (use.isInMonitor || use.release > othersStart) {
                    (use.isInMonitor ? ofMonitor : others)
                            .computeIfAbsent(each.getKey().node, node -> new HashSet<>())
                            .add(each.getKey().number);
                }
                all.remove();
            }
        }
    }
}
