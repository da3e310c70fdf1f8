package org.gridspace.local.memorymodel.program;

import java.util.ArrayList;
import java.util.List;

/**
 * The threads of a program that is being generated. Steps are added in the order of one possible execution, and a step
 * waits only for steps that were added before it or with it. The program therefore has no deadlock.
 */
final class DraftProgram {
    private final SynchronizerPicker synchronizers;
    private final List<DraftThread> all = new ArrayList<>(List.of(new DraftThread(0, Start.MAIN, null)));
    private final List<DraftThread> running = new ArrayList<>(all);

    DraftProgram(SynchronizerPicker synchronizers) {
        this.synchronizers = synchronizers;
    }

    DraftThread main() {
        return all.get(0);
    }

    List<DraftThread> all() {
        return List.copyOf(all);
    }

    List<DraftThread> running() {
        return List.copyOf(running);
    }

    void fork(DraftThread parent, Start start) {
        var child = new DraftThread(all.size(), start, parent);
        if (start != Start.PROGRAM) {
            child.known.or(parent.known);
        }
        parent.steps.add(new Step.Fork(child.id));
        all.add(child);
        running.add(child);
    }

    /** Ends a thread after its children, and lets its parent wait for it. */
    void join(DraftThread thread) {
        joinChildren(thread);
        if (thread.start == Start.PROGRAM) {
            synchronizers.signal(thread, thread.parent);
        }
        thread.parent.steps.add(new Step.Join(thread.id));
        thread.parent.known.or(thread.known);
        running.remove(thread);
    }

    void joinChildren(DraftThread parent) {
        running().stream().filter(each -> each.parent == parent).forEach(this::join);
    }
}
