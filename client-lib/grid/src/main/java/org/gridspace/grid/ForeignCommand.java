package org.gridspace.grid;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.gridspace.graph.HiddenField;
import org.gridspace.task.StageTask;
import org.jspecify.annotations.Nullable;

/**
 * What the JDK hands to an executor isn't the program's task, but a command of the JDK's own that would run it and do something about its
 * result, such as completing a future here.
 *
 * <p>An {@code ExecutorCompletionService} has asked the executor for a future just before, in the same thread, and its command only looks after
 * that. The command of a {@code CompletableFuture}, and a {@code FutureTask}, have the function in a field. The function runs on the grid,
 * a {@link KnownOutcome} takes its place, and the command runs here. Confined to one thread at a time.
 */
final class ForeignCommand {
    private static final String FUNCTION = "fn";
    private static final String CALLABLE = "callable";
    private static final Class<?> ADAPTER = Executors.callable(() -> {}).getClass();

    private final Runnable command;
    private final String place;
    private final Callable<?> task;
    private final @Nullable CompletableFuture<?> dependent;

    private ForeignCommand(Runnable command, String place, Callable<?> task, @Nullable CompletableFuture<?> dependent) {
        this.command = command;
        this.place = place;
        this.task = task;
        this.dependent = dependent;
    }

    static boolean isOfCompletionService(Runnable command) {
        return command.getClass().getEnclosingClass() == ExecutorCompletionService.class;
    }

    /** Whether it is one of the JDK's that has its function in a field, or a command in which there is one. */
    static boolean isOfFuture(Runnable command) {
        return command instanceof FutureTask<?>
                || command instanceof CompletableFuture.AsynchronousCompletionTask
                        && command.getClass().getEnclosingClass() == CompletableFuture.class;
    }

    /**
     * Looks into a command that {@link #isOfFuture}.
     *
     * @return null if there's nothing left to be done elsewhere: it has ended, or was cancelled
     * @throws IllegalArgumentException if the JDK has got a new kind of them
     */
    static @Nullable ForeignCommand of(Runnable command) {
        return command instanceof FutureTask<?> ? ofTask(command) : ofStage(command);
    }

    private static @Nullable ForeignCommand ofTask(Runnable command) {
        Object callable = field(command, CALLABLE);
        if (callable == null) {
            return null;
        }
        Object runnable = ADAPTER.isInstance(callable) ? field(callable, "task") : null;
        if (runnable instanceof FutureTask<?> within) {
            return ofTask(within); // which the command runs
        }
        return runnable == null
                ? new ForeignCommand(command, CALLABLE, (Callable<?>) callable, null)
                : new ForeignCommand(command, CALLABLE, new StageTask(runnable, null), null);
    }

    private static @Nullable ForeignCommand ofStage(Runnable command) {
        StageKind kind = StageKind.of(command);
        if (kind == null) {
            throw new IllegalArgumentException("a grid doesn't know what a CompletableFuture of this Java calls "
                    + command.getClass().getSimpleName()
                    + ": attach a stage to what submit returns, or compose with it: thenCompose(value ->"
                    + " pool.submit(() -> …))");
        }
        Object function = field(command, FUNCTION);
        var dependent = (CompletableFuture<?>) field(command, "dep");
        if (function == null || dependent == null) {
            return null;
        }
        Object argument = kind.argument(
                (CompletableFuture<?>) field(command, "src"), (CompletableFuture<?>) field(command, "snd"));
        var task = new StageTask(function, argument);
        Callable<?> whole = StageKind.isComposing(command) ? new StageTask.Composed(task) : task;
        return new ForeignCommand(command, FUNCTION, whole, dependent);
    }

    /** A field of an object or what that extends; null, too, if there's none of that name. */
    private static @Nullable Object field(Object owner, String name) {
        HiddenField found = HiddenField.of(owner.getClass(), name);
        return found == null ? null : found.get(owner);
    }

    /** What is to be run on the grid. */
    Callable<?> task() {
        return task;
    }

    /** It can't be sent. Who waits for the command's end hears of it, as the one who gave the command may be a timer that tells nobody. */
    void refuse(RuntimeException why) {
        if (dependent != null) {
            dependent.completeExceptionally(new CompletionException(why));
        }
    }

    /** Hears of it when the future that waits for the command's end is done, for whatever reason; a {@code FutureTask} tells nobody. */
    void onEnd(Runnable listener) {
        if (dependent != null) {
            dependent.whenComplete((value, failure) -> listener.run());
        }
    }

    /** The task is done: when the command runs now, it goes on as if it had just run it. */
    void learn(Future<?> done) {
        HiddenField held = HiddenField.of(command.getClass(), place);
        Object own = held == null ? null : held.get(command);
        if (held != null && own != null) { // else it was cancelled meanwhile
            held.set(command, known(own, KnownOutcome.of(done)).as(held.type()));
        }
    }

    private KnownOutcome known(Object own, KnownOutcome outcome) {
        if (task instanceof StageTask.Composed) {
            return outcome.asStage();
        }
        return ADAPTER.isInstance(own) && outcome.failure() == null
                ? new KnownOutcome(field(own, "result"), null)
                : outcome;
    }
}
