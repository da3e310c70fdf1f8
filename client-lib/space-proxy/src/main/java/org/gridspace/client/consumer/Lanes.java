package org.gridspace.client.consumer;

import java.util.LinkedList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The lanes of a consumer, and the actions that any of them can perform. Guarded by the monitor of the {@link ConsumerMachine}. */
final class Lanes {
    final Lane timer;
    final List<? extends Lane> working;

    @SuppressWarnings("JdkObsolete") // stays intact if it cannot grow
    final Queue<Runnable> due = new LinkedList<>();

    Lanes(Lane timer, List<? extends Lane> working) {
        this.timer = timer;
        this.working = working;
    }

    /** Adds an action. The timer's lane performs it if all others are busy. */
    void post(Runnable action) {
        due.add(action);
        timer.wakeIfIdle();
    }

    @Nullable
    Runnable takeDue(Lane lane) {
        lane.sharedAction = due.poll();
        return lane.sharedAction != null ? lane.sharedAction : lane.due.poll();
    }

    void withdraw(@Nullable OpenRequest request) {
        if (request != null && !request.isWithdrawn) {
            post(request::withdraw);
            request.isWithdrawn = true;
        }
    }

    void wakeAll() {
        for (int i = 0; i < working.size(); i++) { // allocates nothing
            working.get(i).wakeIfIdle();
        }
    }
}
