package org.gridspace.grid.executor;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the internal commands of {@code CompletableFuture} by the arguments that they pass to their function.
 * Commands are identified by their class names in the JDK.
 */
enum StageArgumentKind {
    /** No argument. */
    NOTHING("AsyncSupply", "AsyncRun", "UniRun", "BiRun", "OrRun"),
    /** The value of the previous stage. */
    VALUE("UniApply", "UniAccept", "UniCompose"),
    /** The exception of the previous stage. */
    FAILURE("UniExceptionally", "UniComposeExceptionally"),
    /** The value and the exception of the previous stage, one of which is null. */
    OUTCOME("UniHandle", "UniWhenComplete"),
    /** The values of two previous stages. */
    BOTH("BiApply", "BiAccept"),
    /** The value of whichever of two previous stages has completed. */
    EITHER("OrApply", "OrAccept");

    private static final Set<String> COMPOSING = Set.of("UniCompose", "UniComposeExceptionally");

    private final Set<String> commands;

    StageArgumentKind(String... commands) {
        this.commands = Set.of(commands);
    }

    /** Returns the kind of a command, or null if the command was added in a newer JDK. */
    static @Nullable StageArgumentKind of(Runnable command) {
        for (StageArgumentKind kind : values()) {
            if (kind.commands.contains(command.getClass().getSimpleName())) {
                return kind;
            }
        }
        return null;
    }

    /** Returns whether the command's function returns another stage. */
    static boolean isComposing(Runnable command) {
        return COMPOSING.contains(command.getClass().getSimpleName());
    }

    /**
     * Returns the argument in the form expected by {@link org.gridspace.task.StageTask#argument}.
     *
     * @param first the first source stage; all source stages have completed, except that {@link #EITHER} needs only one
     */
    @Nullable
    Object argument(@Nullable CompletableFuture<?> first, @Nullable CompletableFuture<?> second) {
        return switch (this) {
            case NOTHING -> null;
            case VALUE -> value(first);
            case FAILURE -> failure(first);
            case OUTCOME -> new Object[] {value(first), failure(first)};
            case BOTH -> new Object[] {value(first), value(second)};
            case EITHER -> value(first != null && first.isDone() && !first.isCompletedExceptionally() ? first : second);
        };
    }

    private static @Nullable Object value(@Nullable CompletableFuture<?> done) {
        return done == null || done.isCompletedExceptionally() ? null : done.join();
    }

    /** Returns the exception of a completed stage as the future would pass it to a dependent stage, or null. */
    private static @Nullable Throwable failure(@Nullable CompletableFuture<?> done) {
        return done == null
                ? null
                : done.<@Nullable Throwable>handle((value, failure) -> failure).join();
    }
}
