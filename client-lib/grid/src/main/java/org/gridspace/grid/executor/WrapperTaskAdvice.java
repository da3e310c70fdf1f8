package org.gridspace.grid.executor;

import java.util.concurrent.Future;
import org.gridspace.code.ProgramClassFinder;
import org.gridspace.graph.CannotTravel;

/**
 * Explains the refusal of a task that a library has wrapped around the program's function, in order to complete a
 * future or to notify a subscriber. The usual advice does not fit such a task, because the program cannot change what
 * the task refers to. Stateless.
 */
public final class WrapperTaskAdvice {
    private WrapperTaskAdvice() {}

    /**
     * Returns an exception with advice for wrapper tasks, or the refusal itself if it is not about such a task.
     *
     * @param function the class of the task, without the JDK's own wrappers
     * @param creator the class that created the executor
     */
    public static IllegalArgumentException adapt(
            IllegalArgumentException refusal, Class<?> function, Class<?> creator) {
        if (!(refusal.getCause() instanceof CannotTravel cause)
                || !cause.isAboutThreads()
                || !(Future.class.isAssignableFrom(function) || ProgramClassFinder.isFromLibrary(function, creator))) {
            return refusal;
        }
        return new IllegalArgumentException(
                "the task cannot be sent to a worker: it was created by "
                        + function.getNestHost().getName()
                        + ", and refers to a future, thread or executor of this program. A wrapper that completes a"
                        + " future or notifies a subscriber works only within one JVM. Pass your function directly to"
                        + " the grid's executor, as in pool.submit(() -> …), and adapt the result, which is a Future and"
                        + " a CompletionStage. For example, use toCompletableFuture(), Mono.fromCompletionStage,"
                        + " Single.fromCompletionStage, JdkFutureAdapters.listenInPoolThread or Kotlin's await()",
                cause);
    }
}
