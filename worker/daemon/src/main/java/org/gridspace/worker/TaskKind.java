package org.gridspace.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import net.jini.core.entry.Entry;
import org.gridspace.client.Query;
import org.gridspace.job.GrantedTaskEntry;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.TaskEntry;

/**
 * Tasks that one question to a space finds. Immutable.
 *
 * @param java on which they run
 * @param wanted what to ask for just now; empty for nothing
 * @param asTask what such an entry says of its task
 * @param <E> their entries
 */
record TaskKind<E extends Entry>(ChildJava java, Supplier<Optional<Query<E>>> wanted, Function<E, TaskEntry> asTask) {
    /** Those of today's masters. */
    static TaskKind<LaterTaskEntry> usual(ChildJava java) {
        return new TaskKind<>(java, java::query, LaterTaskEntry::asTask);
    }

    /** Tasks for other Javas, and those of masters of the release before. */
    static List<TaskKind<?>> rarer(ChildJava most, List<? extends ChildJava> others) {
        List<TaskKind<?>> kinds = new ArrayList<>();
        kinds.add(new TaskKind<>(most, () -> most.admission().template().map(Query::like), Function.identity()));
        kinds.add(new TaskKind<>(most, most::earlierQuery, LaterTaskEntry::asTask));
        for (ChildJava other : others) {
            kinds.add(usual(other));
            kinds.add(new TaskKind<>(other, other::earlierQuery, LaterTaskEntry::asTask));
        }
        return kinds;
    }

    /** Those that are granted to a worker, and the subtasks of such tasks, which are anybody's who has offered. */
    static List<TaskKind<?>> granted(ChildJava java, String worker) {
        int from = GrantedTaskEntry.JAVA + java.from();
        int to = GrantedTaskEntry.JAVA + java.feature();
        Supplier<Optional<TaskEntry>> admitted =
                () -> java.admission().template().filter(any -> java.isUsable());
        return List.of(
                new TaskKind<>(
                        java,
                        () -> admitted.get()
                                .map(any -> Query.like(GrantedTaskEntry.of(any, null, worker))
                                        .where("java")
                                        .between(from, to)),
                        GrantedTaskEntry::asTask),
                new TaskKind<>(
                        java,
                        () -> admitted.get()
                                .map(any -> Query.like(LaterTaskEntry.of(any, null))
                                        .where("java")
                                        .between(from, to)
                                        .where("depth")
                                        .atLeast(1)),
                        LaterTaskEntry::asTask));
    }
}
