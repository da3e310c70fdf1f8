package org.gridspace.worker.job;

import java.io.IOException;
import java.util.Optional;
import org.gridspace.client.Query;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.worker.sandbox.Sandbox;

/**
 * A Java installation on which this worker runs tasks, together with its sandbox and the rules for which tasks it
 * accepts. Thread-safe.
 */
public interface TaskJdk {
    /** Returns the policy that decides which users' tasks run on this Java. */
    TaskAdmissionPolicy admission();

    /** Returns the Java feature version, such as 21. */
    int feature();

    /**
     * Returns the lowest target version of the tasks that run on this Java. Tasks compiled for lower versions run on an
     * older Java of this worker.
     */
    int from();

    /** Returns false if this Java is known to be unable to run tasks. */
    boolean isUsable();

    /**
     * Returns the sandbox, opening it first if necessary.
     *
     * @throws IOException if the sandbox cannot be opened; the failure is permanent
     */
    Sandbox sandbox() throws IOException;

    /**
     * Returns the query for the tasks in a queue that this Java can run and that do not avoid the given worker. Returns
     * empty if no task can be accepted.
     */
    default Optional<Query<QueuedTaskEntry>> query(String queue, String worker) {
        return admission().template().map(template -> {
            boolean isOne = from() == feature(); // equality matches faster than a range
            template.queue = queue;
            template.java = isOne ? from() : null;
            Query<QueuedTaskEntry> all = Query.like(template).where("avoids").isNot(worker);
            return isOne ? all : all.where("java").between(from(), feature());
        });
    }

    /** Returns the description of this Java for the worker's registration, or empty if it runs no tasks. */
    default Optional<OfferedJava> offer() {
        return admission()
                .template()
                .filter(any -> isUsable())
                .map(any -> admission().offer(feature()));
    }

    /** The Java that this worker was started with. It runs tasks compiled for its version or an earlier one. */
    record DefaultJdk(TaskAdmissionPolicy admission, Sandbox sandbox) implements TaskJdk {
        @Override
        public int feature() {
            return sandbox.java();
        }

        @Override
        public int from() {
            return QueuedTaskEntry.OLDEST_JAVA;
        }

        @Override
        public boolean isUsable() {
            return true;
        }
    }
}
