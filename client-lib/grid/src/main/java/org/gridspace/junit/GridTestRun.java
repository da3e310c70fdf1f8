package org.gridspace.junit;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalGridProvider;
import org.gridspace.grid.state.TestControl;
import org.gridspace.junit.framework.TestApplication;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

/** One run of a {@link GridTest}, which owns a grid and its clock. Confined to the thread of that run. */
final class GridTestRun
        implements TestTemplateInvocationContext,
                ExecutionCondition,
                BeforeEachCallback,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                AfterEachCallback {
    static final String SEED_PROPERTY = "gridspace.fault-seed";
    static final System.Logger LOG = System.getLogger(GridTest.class.getName());

    private final String name;
    private final @Nullable Long seed;
    private final Series series;
    private @Nullable Started started;
    private Runnable detach = () -> {};

    private record Started(Grid grid, TestControl control, GridClock clock) {}

    /**
     * The state that all runs of a test share.
     *
     * @param unrepeated counts down the runs that have repeated no work
     */
    record Series(AtomicBoolean hasFailed, AtomicInteger unrepeated) {}

    /** @param seed null for a run without faults */
    GridTestRun(String name, @Nullable Long seed, Series series) {
        this.name = name;
        this.seed = seed;
        this.series = series;
    }

    @Override
    public String getDisplayName(int invocationIndex) {
        return name;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return series.hasFailed.get()
                ? ConditionEvaluationResult.disabled("another run of this test has failed")
                : ConditionEvaluationResult.enabled("no run of this test has failed");
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Grid grid = LocalGridProvider.find("@GridTest").startForTest(seed);
        var control = (TestControl) grid;
        started = new Started(grid, control, GridClock.start(control));
        TestApplication application = TestApplication.NEXT.get();
        if (application != null) {
            detach = application.attach(grid, started.clock);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return parameter.getDeclaringExecutable() instanceof Method
                && (type == Grid.class || type == TypedSpace.class || type == GridClock.class);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Started run = Objects.requireNonNull(started, "the grid of this test has not started");
        Class<?> type = parameter.getParameter().getType();
        if (type == GridClock.class) {
            return run.clock;
        }
        return type == Grid.class ? run.grid : run.grid.typedSpace();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explained(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explained(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explained(context, failure);
    }

    /** Puts the seed into the message, because the summaries of build tools show nothing else. */
    private Throwable explained(ExtensionContext context, Throwable failure) {
        if (seed == null || started == null || failure instanceof TestAbortedException) {
            return failure;
        }
        String test = context.getRequiredTestClass().getName() + "#"
                + context.getRequiredTestMethod().getName();
        var text = new StringBuilder("With the fault seed " + seed + ": ")
                .append(
                        failure instanceof AssertionError && failure.getMessage() != null
                                ? failure.getMessage()
                                : failure)
                .append("\nTo repeat this run: mvn test -Dtest='" + test + "' -D" + SEED_PROPERTY + "=" + seed);
        List<String> faults = started.control.faults();
        text.append(faults.isEmpty() ? "\nThe run had no faults" : "\nThe faults of this run:");
        faults.forEach(line -> text.append("\n  ").append(line));
        return new AssertionError(text.toString(), failure);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException()
                .filter(failure -> !(failure instanceof TestAbortedException))
                .isPresent()) {
            series.hasFailed.set(true);
        }
        Started run = started;
        started = null;
        if (run != null) {
            try {
                run.grid.close(); // first, because it interrupts the handlers for which the application would wait
            } finally {
                detach.run();
                run.clock.stop();
            }
            if (seed != null && context.getExecutionException().isEmpty()) {
                checkFaults(run.control, context.getRequiredTestMethod().getName());
            }
        }
    }

    private void checkFaults(TestControl control, String test) {
        if (!control.hasMetWork()) {
            series.hasFailed.set(true);
            throw new AssertionError("With the fault seed " + seed + ", the grid of " + test
                    + " had no claim and no task, so its faults prove nothing. Start the consumers and tasks on the grid that the"
                    + " test receives, and wait for them, for example with GridClock.awaitIdle");
        } else if (!control.hasRepeatedWork() && series.unrepeated.decrementAndGet() == 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "No run of {0} has repeated a handler or task, so its faults prove nothing."
                            + " Use more runs or more work; no fault follows an exception",
                    test);
        }
    }
}
