package org.gridspace.local.programs;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.gridspace.task.SharedObject;

/** A program in which one task stores a lambda in a shared field, and another task and the program call it. */
public final class SharedLambda implements Function<ExecutorService, String> {
    private static final class Rule extends SharedObject {
        private volatile IntUnaryOperator step;
    }

    @Override
    public String apply(ExecutorService threads) {
        var rule = new Rule();
        try {
            threads.submit(() -> define(rule, 6)).get();
            return threads.submit(() -> rule.step.applyAsInt(2)).get() + " " + rule.step.applyAsInt(7);
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void define(Rule rule, int factor) {
        rule.step = n -> factor * n;
    }
}
