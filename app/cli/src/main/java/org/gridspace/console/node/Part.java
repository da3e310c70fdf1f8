package org.gridspace.console.node;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.console.outcome.Failure;
import org.gridspace.vocabulary.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * One part of a node, started anew when its terms change or it has ended; one that doesn't start is tried again every half minute. Changed by the node's thread
 * alone, and looked at by any.
 *
 * @param <T> what it is when it runs
 */
final class Part<T extends AutoCloseable> implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Part.class.getName());

    private final String name;
    private final Predicate<T> hasEnded;
    private volatile @Nullable T running;
    private volatile String problem = "";
    private @Nullable Object terms;
    private long triedNanos;

    Part(String name, Predicate<T> hasEnded) {
        this.name = name;
        this.hasEnded = hasEnded;
    }

    /** One that never ends by itself. */
    Part(String name) {
        this(name, running -> false);
    }

    /** Sees to it that it runs on these terms; with null, that it doesn't. */
    void keep(@Nullable Object wanted, Callable<T> start) {
        T before = running;
        if (before != null && hasEnded.test(before)) {
            fail("it has ended");
            stop();
        }
        if (!Objects.equals(wanted, terms)) {
            stop();
            terms = wanted;
            problem = "";
        } else if (running != null || System.nanoTime() - triedNanos < Timeout.NODE_RETRY.nanos()) {
            return;
        }
        if (wanted != null) {
            try {
                running = start.call();
                problem = "";
            } catch (Exception e) { // the others go on without it
                Failure failure = Failure.of(e);
                fail(Stream.concat(Stream.of(failure.line()), failure.more().stream())
                        .collect(Collectors.joining("; ")));
            }
            triedNanos = System.nanoTime();
        }
    }

    private void fail(String why) {
        String said = "no " + name + ": " + why;
        if (!said.equals(problem)) {
            LOG.log(Level.ERROR, said + "; it is tried again every 30 s");
        }
        problem = said;
    }

    /** It, if it runs. */
    Optional<T> running() {
        return Optional.ofNullable(running);
    }

    /** Why it doesn't run although it should; else empty. */
    String problem() {
        return problem;
    }

    private void stop() {
        T last = running;
        running = null;
        if (last != null) {
            try {
                last.close();
            } catch (Exception e) { // the others are to end, too
                LOG.log(Level.WARNING, "The " + name + " didn't end well", e);
            }
        }
    }

    @Override
    public void close() {
        stop();
        terms = null;
        problem = "";
    }
}
