package org.gridspace.testkit.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Decides which class a fork runs next. Long classes come first, so that none is left for the end. Among the short ones a fork stays in its module, because
 * another module needs a new JVM. Thread-safe.
 */
public final class TestQueue {
    private static final double LONG_SECONDS = 45;

    private final ToDoubleFunction<TestClass> seconds;
    private final List<TestClass> waiting;
    private final List<TestClass> running = new ArrayList<>();

    /**
     * Queues classes.
     *
     * @param seconds how long a class is expected to take
     */
    public TestQueue(List<TestClass> classes, ToDoubleFunction<TestClass> seconds) {
        this.seconds = seconds;
        this.waiting = new ArrayList<>(classes);
        waiting.sort(Comparator.comparing(TestClass::isAlone)
                .thenComparingDouble(seconds)
                .reversed());
    }

    /**
     * Waits until a class may start, and returns it; empty when none is left.
     *
     * @param module the module for which the caller has a JVM; empty text if it has none
     */
    public synchronized Optional<TestClass> take(String module) throws InterruptedException {
        Optional<TestClass> next = poll(module);
        while (next.isEmpty() && !waiting.isEmpty()) {
            wait();
            next = poll(module);
        }
        return next;
    }

    /** Returns a class that may start now, which then counts as running; empty if there is none. */
    public synchronized Optional<TestClass> poll(String module) {
        if (waiting.isEmpty() || running.stream().anyMatch(TestClass::isAlone)) {
            return Optional.empty();
        }
        TestClass first = waiting.get(0);
        if (first.isAlone() && !running.isEmpty()) {
            return Optional.empty();
        }
        TestClass next = first.isAlone() || seconds.applyAsDouble(first) >= LONG_SECONDS
                ? first
                : longestOf(module).or(() -> longestOf(moduleWithMostWork())).orElse(first);
        waiting.remove(next);
        running.add(next);
        return Optional.of(next);
    }

    /** Records that a class has ended. */
    public synchronized void finished(TestClass test) {
        running.remove(test);
        notifyAll();
    }

    private Optional<TestClass> longestOf(String module) {
        return waiting.stream().filter(test -> test.module().equals(module)).findFirst();
    }

    /** Returns the module with the most waiting work for each fork, if one more fork joins it. */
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
