package org.gridspace.worker;

import java.io.IOException;
import java.util.Optional;
import org.gridspace.client.Query;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.TaskJava;
import org.gridspace.worker.sandbox.Sandbox;

/** A Java that children of this worker run on: which tasks it may have, and the sandbox that it is in. Thread-safe. */
interface ChildJava {
    /** Whose tasks run there. */
    Admission admission();

    /** Its feature version. */
    int feature();

    /** The oldest feature version that tasks are compiled for which run there; an earlier Java of this worker has the others. */
    int from();

    /** Whether tasks may run on it, as far as is known. */
    boolean isUsable();

    /**
     * The sandbox, which may have to be opened now.
     *
     * @throws IOException if it can't be, and won't be later
     */
    Sandbox sandbox() throws IOException;

    /** What to ask a space for whose programs' class paths travel; empty if none can be admitted, or this Java has turned out to be of no use. */
    default Optional<Query<LaterTaskEntry>> query() {
        return query(TaskJava.WITH_PROGRAM);
    }

    /** The same of masters of the release before, beside tasks that every worker can run. */
    default Optional<Query<LaterTaskEntry>> earlierQuery() {
        return query(0);
    }

    private Optional<Query<LaterTaskEntry>> query(int more) {
        return isUsable()
                ? admission().template().map(template -> {
                    boolean isOne = from() == feature(); // which is quicker to look for than some
                    Query<LaterTaskEntry> all = Query.like(LaterTaskEntry.of(template, isOne ? more + from() : null));
                    return isOne ? all : all.where("java").between(more + from(), more + feature());
                })
                : Optional.empty();
    }

    /** What the worker's registration says of it; empty if it runs nothing. */
    default Optional<OfferedJava> offer() {
        return query().map(any -> admission().offer(feature()));
    }

    /** The one that this worker was started with: it runs what is compiled for it or for an earlier one. */
    record Usual(Admission admission, Sandbox sandbox) implements ChildJava {
        @Override
        public int feature() {
            return sandbox.java();
        }

        @Override
        public int from() {
            return LaterTaskEntry.USUAL;
        }

        @Override
        public boolean isUsable() {
            return true;
        }
    }
}
