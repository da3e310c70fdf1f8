package org.gridspace.grid.executor;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.gridspace.task.StageTask;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the program's task from a wrapper command that the JDK passes to an executor, so that the task can run on
 * the grid. Such a command would normally run the task and then handle its result, for example by completing a local
 * future.
 *
 * <p>An {@code ExecutorCompletionService} requests a future from the executor just before it passes its command, on the
 * same thread. Its command only tracks that future. A {@code FutureTask} and the command of a {@code CompletableFuture}
 * hold the function in a field. The function runs on the grid, a {@link PrecomputedOutcome} replaces it in the field,
 * and the command then runs locally. Confined to one thread at a time.
 */
public final class JdkFutureCommand {
    private static final String FUNCTION = "fn";
    private static final String CALLABLE = "callable";
    private static final Class<?> ADAPTER = Executors.callable(() -> {}).getClass();

    private final Runnable command;
    private final String functionField;
    private final Callable<?> task;
    private final @Nullable CompletableFuture<?> dependent;

    private JdkFutureCommand(
            Runnable command, String functionField, Callable<?> task, @Nullable CompletableFuture<?> dependent) {
        this.command = command;
        this.functionField = functionField;
        this.task = task;
        this.dependent = dependent;
    }

    public static boolean isOfCompletionService(Runnable command) {
        return command.getClass().getEnclosingClass() == ExecutorCompletionService.class;
    }

    /**
     * Returns whether the command is a {@code FutureTask} or a command of {@code CompletableFuture}, which hold their
     * function in a field, possibly nested.
     */
    public static boolean isOfFuture(Runnable command) {
        return command instanceof FutureTask<?>
                || command instanceof CompletableFuture.AsynchronousCompletionTask
                        && command.getClass().getEnclosingClass() == CompletableFuture.class;
    }

    /**
     * Extracts the task from a command for which {@link #isOfFuture} is true.
     *
     * @return null if there is nothing to run remotely because the command has completed or was cancelled
     * @throws IllegalArgumentException if the command is of a kind that was added in a newer JDK
     */
    public static @Nullable JdkFutureCommand of(Runnable command) {
        return command instanceof FutureTask<?> ? ofTask(command) : ofStage(command);
    }

    private static @Nullable JdkFutureCommand ofTask(Runnable command) {
        Object callable = field(command, CALLABLE);
        if (callable == null) {
            return null;
        }
        Object runnable = ADAPTER.isInstance(callable) ? field(callable, "task") : null;
        if (runnable instanceof FutureTask<?> within) {
            return ofTask(within); // the command runs this nested task
        }
        return runnable == null
                ? new JdkFutureCommand(command, CALLABLE, (Callable<?>) callable, null)
                : new JdkFutureCommand(command, CALLABLE, new StageTask(runnable, null), null);
    }

    private static @Nullable JdkFutureCommand ofStage(Runnable command) {
        StageArgumentKind kind = StageArgumentKind.of(command);
        if (kind == null) {
            throw new IllegalArgumentException("the grid does not support the CompletableFuture command "
                    + command.getClass().getSimpleName()
                    + " of this Java version; attach a stage to the future that submit returns,"
                    + " or use thenCompose(value -> pool.submit(() -> …))");
        }
        Object function = field(command, FUNCTION);
        var dependent = (CompletableFuture<?>) field(command, "dep");
        if (function == null || dependent == null) {
            return null;
        }
        if (function instanceof FutureTask<?> within) {
            return ofTask(within); // the command runs this nested task
        }
        Object argument = kind.argument(
                (CompletableFuture<?>) field(command, "src"), (CompletableFuture<?>) field(command, "snd"));
        var task = new StageTask(function, argument);
        Callable<?> whole = StageArgumentKind.isComposing(command) ? new StageTask.Composed(task) : task;
        return new JdkFutureCommand(command, FUNCTION, whole, dependent);
    }

    /** Returns the value of a declared or inherited field, or null if there is no field with that name. */
    private static @Nullable Object field(Object owner, String name) {
        UnsafeFieldAccessor found = UnsafeFieldAccessor.of(owner.getClass(), name);
        return found == null ? null : found.get(owner);
    }

    /** Returns the task to run on the grid. */
    public Callable<?> task() {
        return task;
    }

    /**
     * Fails the dependent future because the task cannot be sent. Throwing is not enough, since the caller may be a
     * timer that discards exceptions.
     */
    public void failDependent(RuntimeException why) {
        if (dependent != null) {
            dependent.completeExceptionally(new CompletionException(why));
        }
    }

    /**
     * Runs the listener when the dependent future completes for any reason. Does nothing for a {@code FutureTask},
     * which has no such future.
     */
    public void onCompletion(Runnable listener) {
        if (dependent != null) {
            dependent.whenComplete((value, failure) -> listener.run());
        }
    }

    /**
     * Replaces the command's function with the outcome of the completed task. When the command runs afterwards, it
     * behaves as if it had called the function itself.
     */
    public void injectOutcome(Future<?> done) {
        UnsafeFieldAccessor held = UnsafeFieldAccessor.of(command.getClass(), functionField);
        Object own = held == null ? null : held.get(command);
        if (held != null && own != null) { // otherwise it was cancelled meanwhile
            held.set(command, known(own, PrecomputedOutcome.of(done)).asFunction(held.type()));
        }
    }

    private PrecomputedOutcome known(Object own, PrecomputedOutcome outcome) {
        if (task instanceof StageTask.Composed) {
            return outcome.asStage();
        }
        return ADAPTER.isInstance(own) && outcome.failure() == null
                ? new PrecomputedOutcome(field(own, "result"), null)
                : outcome;
    }
}
