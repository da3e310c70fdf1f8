package org.gridspace.grid;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What a {@code CompletableFuture}'s command gives to its function, by the command's name in the JDK. */
enum StageKind {
    /** Nothing. */
    NOTHING("AsyncSupply", "AsyncRun", "UniRun", "BiRun", "OrRun"),
    /** The value of the stage before. */
    VALUE("UniApply", "UniAccept", "UniCompose"),
    /** What the stage before has failed with. */
    FAILURE("UniExceptionally", "UniComposeExceptionally"),
    /** Both, one of which is null. */
    OUTCOME("UniHandle", "UniWhenComplete"),
    /** The values of two stages. */
    BOTH("BiApply", "BiAccept"),
    /** The value of that of two stages which has one. */
    EITHER("OrApply", "OrAccept");

    private static final Set<String> COMPOSING = Set.of("UniCompose", "UniComposeExceptionally");

    private final Set<String> commands;

    StageKind(String... commands) {
        this.commands = Set.of(commands);
    }

    /** That of a command; null if the JDK has got another one since. */
    static @Nullable StageKind of(Runnable command) {
        for (StageKind kind : values()) {
            if (kind.commands.contains(command.getClass().getSimpleName())) {
                return kind;
            }
        }
        return null;
    }

    /** Whether the function gives another stage. */
    static boolean isComposing(Runnable command) {
        return COMPOSING.contains(command.getClass().getSimpleName());
    }

    /**
     * As {@link org.gridspace.task.StageTask#argument}.
     *
     * @param first done, as is the other one, if there is any and not just one of them is needed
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

    /** As the future itself would hand it on. */
    private static @Nullable Throwable failure(@Nullable CompletableFuture<?> done) {
        return done == null
                ? null
                : done.<@Nullable Throwable>handle((value, failure) -> failure).join();
    }
}
