package org.gridspace.sandbox.runtime;

import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/** Describes where the threads of a job are, without running any of the job's code. Stateless. */
public final class ThreadStacks {
    private static final int MAX_THREADS = 32;
    private static final int MAX_FRAMES = 64;

    private ThreadStacks() {}

    /** Returns the stack of one thread. */
    public static String ofOne(Thread thread) {
        var text = new StringBuilder();
        append(thread, text);
        return text.toString();
    }

    /** Returns the stack of the task's thread, followed by those of the threads that the job has started. */
    static String of(TaskThread task) {
        var text = new StringBuilder();
        append(task, text);
        var others = new Thread[MAX_THREADS];
        for (int i = 0, count = enumerate(task.getThreadGroup(), others); i < count; i++) {
            if (others[i].getClass().getClassLoader() == null) { // A subclass could override what is called.
                append(others[i], text);
            }
        }
        return text.substring(0, Math.min(text.length(), SandboxProcessSettings.MAX_TRACE));
    }

    private static int enumerate(@Nullable ThreadGroup group, Thread[] into) {
        return group == null ? 0 : group.enumerate(into);
    }

    private static void append(Thread thread, StringBuilder text) {
        text.append("Thread \"")
                .append(thread.getName())
                .append("\" ")
                .append(thread.getState())
                .append('\n');
        StackTraceElement[] frames = thread.getStackTrace();
        for (int i = 0; i < frames.length && !frames[i].getClassName().equals(TaskInvocation.class.getName()); i++) {
            if (i == MAX_FRAMES) {
                text.append("\t...\n");
                break;
            }
            text.append("\tat ").append(frames[i]).append('\n');
        }
    }
}
