package org.gridspace.parcel;

import java.util.function.UnaryOperator;
import org.gridspace.task.Subtasks;

/** Whether the worker sends subtasks as this says; that of the first release knows nothing of it. */
final class Onward {
    private Onward() {}

    static boolean isPossible() {
        try {
            return Subtasks.arePacked();
        } catch (NoClassDefFoundError e) {
            return false;
        }
    }

    static void pack(UnaryOperator<byte[]> how) {
        if (isPossible()) {
            Subtasks.packWith(how);
        }
    }
}
