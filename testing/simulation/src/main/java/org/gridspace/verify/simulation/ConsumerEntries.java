package org.gridspace.verify.simulation;

import java.util.List;
import org.gridspace.verify.history.ConsumerPlan.Job;
import org.gridspace.verify.history.ConsumerPlan.Kind;

/** The entry classes in a simulation of consumers. */
final class ConsumerEntries {
    /** The class of each queue. */
    static final List<Class<? extends Work>> QUEUES = List.of(Order.class, Mail.class);

    private ConsumerEntries() {}

    /** An entry that stands for a job of the plan. */
    interface Work {
        int number();
    }

    record Order(int number, int part, int group, boolean isReadable, String body) implements Work {
        Order {
            requireReadable(isReadable);
        }
    }

    record Mail(int number, int part, int group, boolean isReadable, String body) implements Work {
        Mail {
            requireReadable(isReadable);
        }
    }

    /** A result. A long text makes it larger than its entry, so that a full space refuses it. */
    record Result(int number, String text) {
        static Result of(Job job) {
            String text = "a text that is longer than all the fields of an entry"
                    + bodyOf(job, job.bytes() * (job.number() % 3) / 2);
            return new Result(job.number(), job.number() % 3 == 0 ? "" : text);
        }
    }

    /** The entry that the schedule writes. */
    record Report(long dueMillis) {}

    /** An entry of the idle class, whose consumer waits for a state that no entry has. */
    record Archived(String state) {}

    /** Returns the entry for a job. An unreadable one must be created outside the simulated programs. */
    static Work of(Job job) {
        boolean isReadable = job.kind() != Kind.UNREADABLE;
        String body = bodyOf(job, job.bytes());
        return job.queue() == 0
                ? new Order(job.number(), job.part(), job.group(), isReadable, body)
                : new Mail(job.number(), job.part(), job.group(), isReadable, body);
    }

    private static String bodyOf(Job job, int bytes) {
        String word = job.number() + " ";
        return word.repeat(bytes / word.length());
    }

    private static void requireReadable(boolean isReadable) {
        if (!isReadable && Thread.currentThread() instanceof SimulatedThread) {
            throw new IllegalArgumentException("the programs cannot read this entry");
        }
    }
}
