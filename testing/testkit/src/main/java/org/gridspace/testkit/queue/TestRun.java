package org.gridspace.testkit.queue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.testkit.queue.TestClassResult.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code ./gridspace test} after the build: selects the test classes, runs them in forked JVMs, and reports
 * the results. Thread-safe.
 */
public final class TestRun {
    private static final String REPORTS = "testing/testkit/target/reports";

    /**
     * A file with the seconds, module and name of one class per line. It only determines the order, so it need not be
     * complete or current.
     */
    private static final String DURATIONS = "testing/build/durations.txt";

    /** A file with the simple names of the system tests that run with {@code --ci}, one per line. */
    private static final String CORE_SYSTEM_TESTS = "testing/build/core-system-tests.txt";

    private static final double DEFAULT_SECONDS = 2;
    private static final double DEFAULT_SYSTEM_TEST_SECONDS = 20;

    /** Most tests spend much of their time waiting, so there are more forks than cores. */
    private static final int FORKS =
            Integer.getInteger("forks", Math.min(12, 2 * Runtime.getRuntime().availableProcessors()));

    private final Path checkout;
    private final List<String> jvmOptions;
    private final TestQueue queue;
    private final TestReport report;
    private final PassRecords passes;

    /**
     * The circumstances of a run.
     *
     * @param passes the folder that remembers which slow classes have passed
     * @param buildStart when the build has begun
     * @param isSkipFailure whether a skipped test fails a run with {@code --ci}, {@code --all} or {@code --release}
     */
    public record Setting(Path checkout, Path passes, Instant buildStart, boolean isSkipFailure) {}

    private TestRun(
            Path checkout, List<TestClass> classes, List<String> jvmOptions, PassRecords passes, PrintStream out)
            throws IOException {
        this.checkout = checkout;
        this.jvmOptions = jvmOptions;
        this.passes = passes;
        Map<String, Double> known = durations(checkout.resolve(DURATIONS));
        this.queue = new TestQueue(
                classes,
                test -> known.getOrDefault(
                        test.label(), test.isSystemTest() ? DEFAULT_SYSTEM_TEST_SECONDS : DEFAULT_SECONDS));
        this.report = new TestReport(out, classes.size());
    }

    /**
     * Runs the tests. The arguments are the folder for passes, the start of the build in seconds since 1970, and then
     * those of {@code ./gridspace test}.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        var setting = new Setting(
                SourceCheckout.root(),
                Path.of(arguments[0]),
                Instant.ofEpochSecond(Long.parseLong(arguments[1]) + 1), // rounded up, as Maven needs seconds to start
                "true".equals(System.getenv("CI")));
        System.exit(run(setting, List.of(arguments).subList(2, arguments.length), System.out));
    }

    /**
     * Runs the tests of a checkout that has been built, and returns the exit code.
     *
     * @param arguments {@code --ci}, {@code --all}, {@code --guest} or {@code --release}, system properties for the tests, and
     *     simple class names or module directories
     */
    public static int run(Setting setting, List<String> arguments, PrintStream out)
            throws IOException, InterruptedException, ExecutionException {
        Path checkout = setting.checkout();
        boolean release = arguments.contains("--release");
        boolean all = release || arguments.contains("--all");
        boolean ci = arguments.contains("--ci");
        List<String> core = ci ? coreSystemTests(checkout) : List.of();
        List<String> names = arguments.stream()
                .filter(word -> !word.startsWith("-"))
                .map(name -> name.replaceFirst("/$", ""))
                .toList();
        List<TestClass> found = TestClass.findAll(checkout);
        for (String name : Stream.concat(names.stream(), core.stream()).toList()) {
            if (found.stream()
                    .noneMatch(test ->
                            test.simpleName().equals(name) || test.module().equals(name))) {
                out.println("gridspace test: there is no test class or module " + name);
                return 2;
            }
        }
        List<TestClass> classes = found.stream()
                .filter(test -> names.contains(test.simpleName())
                        || (isInSuite(test, arguments) || core.contains(test.simpleName()))
                                && (names.isEmpty() || names.contains(test.module())))
                .toList();
        List<String> options = Stream.concat(
                        Stream.of("-Dgridspace.test.sample=" + !all),
                        arguments.stream().filter(word -> word.startsWith("-D")))
                .toList();
        var passes = new PassRecords(
                setting.passes(), new SlowTests(checkout).inputsOf(classes, options), setting.buildStart());
        passes.deleteExpired();
        List<TestClass> unchanged = classes.stream()
                .filter(test -> !release && !names.contains(test.simpleName()) && passes.hasPassed(test))
                .toList();
        List<TestClass> due = new ArrayList<>(classes);
        due.removeAll(unchanged);
        if (!unchanged.isEmpty()) {
            out.println("These slow classes have passed with the same inputs, so only --release runs them again: "
                    + unchanged.stream().map(TestClass::simpleName).sorted().collect(Collectors.joining(" ")));
        }
        TestReport report = new TestRun(checkout, due, options, passes, out).runAll();
        out.println("Logs, times and test ids are in " + checkout.resolve(REPORTS));
        report.printOutcomes();
        if ((all || ci) && setting.isSkipFailure() && report.count(Outcome.SKIPPED) > 0) {
            out.println("gridspace test: tests were skipped, which is not allowed with this option when CI=true");
            return 1;
        }
        return report.count(Outcome.FAILED) == 0 && report.count(Outcome.PASSED) > 0 ? 0 : 1;
    }

    /** Returns whether the options select a class, apart from the core system tests. */
    static boolean isInSuite(TestClass test, List<String> arguments) {
        if (arguments.contains("--release")) {
            return true;
        }
        if (test.needsGuest() || arguments.contains("--guest")) {
            return test.needsGuest() && arguments.contains("--guest");
        }
        return !test.isSystemTest() || arguments.contains("--all");
    }

    private static List<String> coreSystemTests(Path checkout) throws IOException {
        return Files.readAllLines(checkout.resolve(CORE_SYSTEM_TESTS)).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    private static Map<String, Double> durations(Path file) throws IOException {
        Map<String, Double> seconds = new HashMap<>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] parts = line.split(" ", 2);
            seconds.put(parts[1], Double.valueOf(parts[0]));
        }
        return seconds;
    }

    private TestReport runAll() throws IOException, InterruptedException, ExecutionException {
        long start = System.nanoTime();
        MachineCpuTime before = MachineCpuTime.now();
        ExecutorService threads = Executors.newFixedThreadPool(FORKS);
        try {
            for (Future<Boolean> each :
                    threads.invokeAll(Collections.nCopies(FORKS, (Callable<Boolean>) () -> new Slot().work()))) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
        report.save(Files.createDirectories(checkout.resolve(REPORTS)));
        report.printTimes(
                Duration.ofNanos(System.nanoTime() - start),
                MachineCpuTime.now().idleShareSince(before));
        return report;
    }

    /**
     * Runs classes from the queue until none is left, reusing its forked JVM while the classes belong to the same
     * module. Confined to one thread.
     */
    private final class Slot {
        private String module = "";
        private @Nullable ForkedTestJvm fork;

        boolean work() throws InterruptedException {
            try {
                for (Optional<TestClass> next = queue.take(module); next.isPresent(); next = queue.take(module)) {
                    try {
                        TestClassResult result = run(next.get());
                        report.add(next.get(), result);
                        passes.update(next.get(), result);
                    } finally {
                        queue.finished(next.get());
                    }
                }
                return true;
            } finally {
                closeFork();
            }
        }

        private TestClassResult run(TestClass test) {
            long start = System.nanoTime();
            Path logs = checkout.resolve(REPORTS).resolve(test.module());
            try {
                ForkedTestJvm current = fork;
                if (current == null || !module.equals(test.module())) {
                    closeFork();
                    current = ForkedTestJvm.start(
                            checkout.resolve(test.module()), Files.createDirectories(logs), jvmOptions);
                    fork = current;
                    module = test.module();
                }
                return current.run(test);
            } catch (IOException e) {
                closeFork();
                String reason = "the test JVM exited before the class finished (" + e
                        + "); see the log of the class and jvm.log in " + logs;
                var failure = new TestClassResult.Test(test.name(), test.name(), Outcome.FAILED, reason);
                return new TestClassResult(
                        List.of(failure), Duration.ofNanos(System.nanoTime() - start), Duration.ZERO);
            }
        }

        private void closeFork() {
            if (fork != null) {
                fork.close();
            }
            fork = null;
            module = "";
        }
    }
}
