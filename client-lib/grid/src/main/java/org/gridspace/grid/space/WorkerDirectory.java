package org.gridspace.grid.space;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;

/** Lists the workers of a grid for a master. Thread-safe. */
@FunctionalInterface
public interface WorkerDirectory {
    /** The workers that are examined before all are. */
    MemberQuery SAMPLE = MemberQuery.WORKERS.sample(16);

    /** Returns the known workers that a query selects. May block for a few seconds. */
    List<MemberInfo> workers(MemberQuery query);

    /**
     * Returns some workers that pass a test, or else all workers, because a sample cannot prove that no worker is
     * suitable.
     *
     * @param suffices a test that a list passes whenever a part of the list does
     */
    default List<MemberInfo> sufficient(Predicate<List<MemberInfo>> suffices) {
        List<MemberInfo> sample = workers(SAMPLE);
        return SAMPLE.isPartial(sample) && !suffices.test(sample) ? workers(MemberQuery.WORKERS) : sample;
    }

    /** Returns a directory of the workers that a supplier lists. */
    static WorkerDirectory of(Supplier<List<MemberInfo>> workers) {
        return query -> workers.get().stream()
                .filter(query::matches)
                .limit(query.limit())
                .toList();
    }

    /** Calls {@code poller} with a directory that is cheap to ask repeatedly until the call returns. */
    default void poll(Consumer<WorkerDirectory> poller) throws InterruptedException {
        poller.accept(this);
    }
}
