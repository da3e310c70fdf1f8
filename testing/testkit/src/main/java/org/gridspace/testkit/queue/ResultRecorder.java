package org.gridspace.testkit.queue;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.testkit.queue.TestClassResult.Outcome;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Collects the outcomes of one class's tests, and writes each with its duration and stack trace to the class's log. Thread-safe. */
final class ResultRecorder implements TestExecutionListener {
    private static final Pattern FRAME = Pattern.compile("\\R\\t+(at |\\.{3} ).*");

    private final String className;
    private final PrintStream log;
    private final List<TestClassResult.Test> tests = new CopyOnWriteArrayList<>();
    private final Map<String, Long> startNanos = new ConcurrentHashMap<>();

    ResultRecorder(String className, PrintStream log) {
        this.className = className;
        this.log = log;
    }

    List<TestClassResult.Test> tests() {
        return List.copyOf(tests);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        startNanos.put(test.getUniqueId(), System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        add(test, title(test), Outcome.SKIPPED, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Outcome outcome = switch (result.getStatus()) {
            case SUCCESSFUL -> Outcome.PASSED;
            case ABORTED -> Outcome.SKIPPED;
            case FAILED -> Outcome.FAILED;
        };
        if (test.isTest() || outcome != Outcome.PASSED) {
            String title = title(test) + result.getThrowable().map(this::line).orElse("");
            add(
                    test,
                    title,
                    outcome,
                    result.getThrowable().map(ResultRecorder::reason).orElse(""));
            result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(log));
        }
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        log.println(entry.getKeyValuePairs());
    }

    /** Returns an exception with its causes and suppressed exceptions, but without the stack frames. */
    private static String reason(Throwable thrown) {
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        String heading = thrown.toString(); // may contain a thread dump, whose frames are kept
        return heading + FRAME.matcher(trace.toString().replace(heading, "")).replaceAll("");
    }

    /** Names the outermost line of the test class in a stack trace, because a CI service may not keep the logs. */
    private String line(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().equals(className))
                .map(frame -> " (line " + frame.getLineNumber() + ")")
                .reduce("", (inner, outer) -> outer);
    }

    private void add(TestIdentifier test, String title, Outcome outcome, String reason) {
        long now = System.nanoTime();
        long millis = TimeUnit.NANOSECONDS.toMillis(now - startNanos.getOrDefault(test.getUniqueId(), now));
        tests.add(new TestClassResult.Test(test.getUniqueId(), title, outcome, reason));
        log.println("=== " + outcome + " in " + millis + " ms: " + title);
    }

    private String title(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            boolean isInvocation = !test.getDisplayName().startsWith(method.getMethodName());
            return className + "." + method.getMethodName() + (isInvocation ? " " + test.getDisplayName() : "");
        }
        return className;
    }
}
