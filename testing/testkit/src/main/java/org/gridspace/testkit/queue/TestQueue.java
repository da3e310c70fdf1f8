package org.gridspace.testkit.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.gridspace.testkit.queue.TestClass.ConcurrencyRule;

/**
 * Decides which test class a forked JVM runs next. Long-running classes come first, so that none of them delays the end
 * of the run. For short classes, a forked JVM keeps running classes of the same module, because switching modules
 * requires a new JVM. Thread-safe.
 */
public final class TestQueue {
    private static final double LONG_SECONDS = 45;

    private final ToDoubleFunction<TestClass> seconds;
    private final List<TestClass> waiting;
    private final List<TestClass> running = new ArrayList<>();

    /**
     * Creates a queue of the given classes.
     *
     * @param seconds returns the expected duration of a class
     */
    public TestQueue(List<TestClass> classes, ToDoubleFunction<TestClass> seconds) {
        this.seconds = seconds;
        this.waiting = new ArrayList<>(classes);
        waiting.sort(
                Comparator.comparing(TestClass::concurrency).thenComparingDouble(test -> -seconds.applyAsDouble(test)));
    }

    /**
     * Waits until a class may start and returns it, or returns an empty result if no class is left.
     *
     * @param module the module for which the caller has a JVM, or an empty string if it has none
     */
    public synchronized Optional<TestClass> take(String module) throws InterruptedException {
        Optional<TestClass> next = poll(module);
        while (next.isEmpty() && !waiting.isEmpty()) {
            wait();
            next = poll(module);
        }
        return next;
    }

    /** Returns a class that may start now and marks it as running, or returns an empty result if there is none. */
    public synchronized Optional<TestClass> poll(String module) {
        Optional<TestClass> next = choose(module);
        next.ifPresent(test -> {
            waiting.remove(test);
            running.add(test);
            notifyAll(); // a unit test may now start alongside a timed class
        });
        return next;
    }

    /** Tagged classes are first in the queue, so only one unit test can be running when a timed class starts. */
    private Optional<TestClass> choose(String module) {
        if (waiting.isEmpty() || isRunning(ConcurrencyRule.NONE)) {
            return Optional.empty();
        }
        if (isRunning(ConcurrencyRule.ONE_UNIT_TEST)) {
            return running.size() > 1 ? Optional.empty() : unitTest(module);
        }
        TestClass first = waiting.get(0);
        if (first.concurrency() == ConcurrencyRule.NONE && !running.isEmpty()) {
            return Optional.empty();
        }
        if (first.concurrency() != ConcurrencyRule.ANY || seconds.applyAsDouble(first) >= LONG_SECONDS) {
            return Optional.of(first);
        }
        return longestOf(module).or(() -> longestOf(moduleWithMostWork()));
    }

    private boolean isRunning(ConcurrencyRule neighbours) {
        return running.stream().anyMatch(test -> test.concurrency() == neighbours);
    }

    private Optional<TestClass> unitTest(String module) {
        List<TestClass> tests = waiting.stream()
                .filter(test -> !test.isSystemTest() && test.concurrency() == ConcurrencyRule.ANY)
                .toList();
        return tests.stream()
                .filter(test -> test.module().equals(module))
                .findFirst()
                .or(() -> tests.stream().findFirst());
    }

    /** Records that a class has finished. */
    public synchronized void finished(TestClass test) {
        running.remove(test);
        notifyAll();
    }

    private Optional<TestClass> longestOf(String module) {
        return waiting.stream().filter(test -> test.module().equals(module)).findFirst();
    }

    /** Returns the module that has the most queued work per fork, counting the fork that would join it. */
    private String moduleWithMostWork() {
        Map<String, Double> work = new HashMap<>();
        for (TestClass test : waiting) {
            long forks = 1
                    + running.stream()
                            .filter(other -> other.module().equals(test.module()))
                            .count();
            work.merge(test.module(), seconds.applyAsDouble(test) / forks, Double::sum);
        }
        return work.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }
}
